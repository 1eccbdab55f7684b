import { base64urlnopad } from '@scure/base';
import { deflateSync, strFromU8, strToU8 } from 'fflate';
import type { Design } from '#core/model/design.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { inflateWithin } from '../inflateWithin.ts';
import { sha256 } from '../sha256.ts';
import { LINK_PREFIX, normalizeFragment } from './linkPrefix.ts';

/** The version of the link format that is written. This version and all earlier ones can be read. */
const FORM = 1;
const CHECK_DIGITS = 8;

/** The longest share link that is made or read, in characters; a design of 500 elements stays below a tenth of it. */
export const MAX_LINK_LENGTH = 200_000;
/** The largest design that a share link may hold, in bytes of JSON. */
export const MAX_LINKED_BYTES = 2_000_000;
/** The most elements that a share link may hold. Opening one must not block the page for many seconds. */
export const MAX_LINKED_ELEMENTS = 4_000;

/** Why a link cannot be read, and what the user can do about it. */
export interface LinkError {
  readonly what: 'damaged' | 'newer' | 'too large';
  readonly message: string;
}

const DAMAGED: LinkError = {
  what: 'damaged',
  message: 'The link is damaged or truncated. Copy the complete link again, or ask for the design file.',
};
const TOO_LARGE: LinkError = {
  what: 'too large',
  message: 'The link exceeds the size limit for a design and was not opened. Ask for the design file instead.',
};

/**
 * Encodes a design as a URL fragment: the format version, an eight-digit checksum (SHA-256 of the text) and the deflated JSON.
 * The result is deterministic. Browsers do not send the fragment to the server (RFC 9110, 7.1).
 */
export function printDesignLink(design: Design): string {
  return packLink(JSON.stringify(JSON.parse(printDesign(design))));
}

/** Encodes any text as a link fragment, without validating it. */
export function packLink(text: string): string {
  const bytes = strToU8(text);
  return `${LINK_PREFIX}${FORM}.${checkOf(bytes)}.${base64urlnopad.encode(deflateSync(bytes, { level: 9 }))}`;
}

/**
 * Decodes the design text in a URL fragment, without parsing it. Typical damage by mail programs is repaired, and the checksum
 * detects any other.
 */
export function readDesignLink(fragment: string): Result<string, LinkError> {
  if (fragment.length > MAX_LINK_LENGTH) return fail(TOO_LARGE);
  const plain = normalizeFragment(fragment);
  const [form = '', check = '', packed = '', ...more] = plain.slice(LINK_PREFIX.length).split('.');
  if (!plain.startsWith(LINK_PREFIX) || !/^[1-9]\d{0,3}$/.test(form)) return fail(DAMAGED);
  if (Number(form) > FORM) {
    return fail({
      what: 'newer',
      message:
        'The link was created with a newer version of Quorate. Update Quorate to open it, or ask for the design file.',
    });
  }
  const deflated = more.length === 0 && packed !== '' ? fromBase64url(packed) : undefined;
  if (!deflated) return fail(DAMAGED);
  const bytes = inflateWithin(deflated, MAX_LINKED_BYTES);
  if (bytes === 'too large') return fail(TOO_LARGE);
  if (bytes === 'damaged' || checkOf(bytes) !== check) return fail(DAMAGED);
  return succeed(strFromU8(bytes));
}

function fromBase64url(text: string): Uint8Array | undefined {
  try {
    return base64urlnopad.decode(text);
  } catch {
    return undefined;
  }
}

function checkOf(bytes: Uint8Array): string {
  return sha256(bytes).slice(0, CHECK_DIGITS);
}

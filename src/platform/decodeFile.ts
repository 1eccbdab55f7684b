import { analyse } from 'chardet';
import { positionOf } from '#core/model/jsonError.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { extractDesignFromPng } from '#diagram/image/extractDesignFromPng.ts';
import { isPng } from '#formats/pngText.ts';
import { FILE_TOO_LARGE, MAX_FILE_BYTES } from '#import/limits.ts';

/** The text of a file, and how the file stores it. `png` is the design embedded in an exported image. */
export interface DecodedFile {
  readonly text: string;
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'png';
  readonly hasByteOrderMark: boolean;
}

/** The unsupported file formats, identified by their first bytes. */
const REFUSED: readonly (readonly [string, string])[] = [
  [
    'PK\x03\x04',
    'The file is a ZIP archive or an office document. If it is a bundle, extract it and open design.quorate.json.',
  ],
  [
    '\xd0\xcf\x11\xe0',
    'The file is an old or encrypted Office document. Save a list of hosts as .xlsx or CSV, without a password.',
  ],
  ['\x1f\x8b', 'The file is compressed with gzip. Decompress it first.'],
  ['%PDF-', 'The file is a PDF document. Open the design file, or an SVG or PNG image exported by Quorate.'],
  ['\xff\xd8\xff', 'The file is a JPEG image, which has no embedded design. Open the design file instead.'],
];

/** A file that cannot be decoded. `legible` is its text with U+FFFD for the invalid bytes, and empty if it is not text. */
export interface UndecodedFile {
  readonly error: string;
  readonly legible: string;
}

/** Turns the bytes of a file into text for `readInput`: UTF-8, UTF-16, or the design in an exported PNG. */
export function decodeFile(bytes: Uint8Array): Result<DecodedFile, string> {
  const file = decodeBytes(bytes);
  return 'error' in file ? fail(file.error) : succeed(file);
}

/** Like `decodeFile`, for readers that can use a text with invalid bytes. */
export function decodeBytes(bytes: Uint8Array): DecodedFile | UndecodedFile {
  const refuse = (error: string, legible = ''): UndecodedFile => ({ error, legible });
  if (bytes.length > MAX_FILE_BYTES) return refuse(FILE_TOO_LARGE);
  if (isPng(bytes)) {
    const text = extractDesignFromPng(bytes);
    if (text !== undefined) return { text, encoding: 'png', hasByteOrderMark: false };
    return refuse(
      'The PNG image has no embedded design. It was exported without “Embed design” or --embed, or another program has saved it.',
    );
  }
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  const refused = REFUSED.find(([signature]) => start.startsWith(signature));
  if (refused) return refuse(refused[1]);
  // Only the forms of Unicode are taken from chardet. Its guess of a code page is often wrong for text that is mostly ASCII.
  const form = analyse(bytes.subarray(0, 32)).find(
    ({ name, confidence }) => /^UTF-(16|32)/.test(name) && confidence >= 50,
  );
  if (form?.name.startsWith('UTF-32')) return refuse('The file is UTF-32 text. Save it as UTF-8.');
  const decoder = new TextDecoder(form?.name, { fatal: true, ignoreBOM: true });
  try {
    const text = decoder.decode(bytes);
    const hasByteOrderMark = text.startsWith('\ufeff');
    return {
      text: hasByteOrderMark ? text.slice(1) : text,
      encoding: decoder.encoding as DecodedFile['encoding'],
      hasByteOrderMark,
    };
  } catch {
    const legible = new TextDecoder(decoder.encoding).decode(bytes);
    if (legible.slice(0, 8_000).includes('\0')) return refuse('The file is binary data, not UTF-8 or UTF-16 text.');
    const { line, column } = positionOf(legible, legible.indexOf('\ufffd'));
    return refuse(
      `The file is not UTF-8 or UTF-16 text: see line ${line}, column ${column}. Save it as UTF-8.`,
      legible,
    );
  }
}

/** Decodes a file that was chosen or dropped in the browser. An oversized file is rejected without being read. */
export async function decodeBlob(file: Blob): Promise<Result<DecodedFile, string>> {
  if (file.size > MAX_FILE_BYTES) return fail(FILE_TOO_LARGE);
  try {
    return decodeFile(new Uint8Array(await file.arrayBuffer()));
  } catch (error) {
    if (error instanceof DOMException)
      return fail('The file cannot be read. It is a folder, or it was moved or changed.');
    throw error;
  }
}

/** Encodes new text for a file with the encoding, byte order mark and line ends that the file had. */
export function encodeLike(original: DecodedFile, text: string): Uint8Array {
  const lines = original.text.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
  const marked = original.hasByteOrderMark ? `\ufeff${lines}` : lines;
  if (!original.encoding.startsWith('utf-16')) return new TextEncoder().encode(marked);
  const view = new DataView(new ArrayBuffer(marked.length * 2));
  for (let at = 0; at < marked.length; at += 1) {
    view.setUint16(at * 2, marked.charCodeAt(at), original.encoding === 'utf-16le');
  }
  return new Uint8Array(view.buffer);
}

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
  ['\xff\xfe\x00\x00', 'The file is UTF-32 text. Save it as UTF-8.'],
  ['\x00\x00\xfe\xff', 'The file is UTF-32 text. Save it as UTF-8.'],
];

/** Turns the bytes of a file into text for `readInput`: UTF-8, UTF-16, or the design in an exported PNG. */
export function decodeFile(bytes: Uint8Array): Result<DecodedFile, string> {
  if (bytes.length > MAX_FILE_BYTES) return fail(FILE_TOO_LARGE);
  if (isPng(bytes)) {
    const text = extractDesignFromPng(bytes);
    if (text !== undefined) return succeed({ text, encoding: 'png', hasByteOrderMark: false });
    return fail(
      'The PNG image has no embedded design. It was exported without “Embed design” or --embed, or another program has saved it.',
    );
  }
  const start = String.fromCharCode(...bytes.subarray(0, 8));
  const refused = REFUSED.find(([signature]) => start.startsWith(signature));
  if (refused) return fail(refused[1]);
  const encoding = encodingOf(start);
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return succeed({ text, encoding, hasByteOrderMark: /^(?:\xff\xfe|\xfe\xff|\xef\xbb\xbf)/.test(start) });
  } catch {
    const lossy = new TextDecoder(encoding).decode(bytes);
    if (/[\0-\x08\x7f]/.test(lossy.slice(0, 1000))) return fail('The file is binary data, not UTF-8 or UTF-16 text.');
    const { line, column } = positionOf(lossy, lossy.indexOf('\ufffd'));
    return fail(`The file is not UTF-8 or UTF-16 text: see line ${line}, column ${column}. Save it as UTF-8.`);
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

/** Detects the encoding from the first bytes. Without a byte order mark, UTF-16 is recognized by the zero bytes of ASCII characters. */
function encodingOf(start: string): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (/^(?:\xff\xfe|(?:[\t-~]\0){2})/.test(start)) return 'utf-16le';
  return /^(?:\xfe\xff|(?:\0[\t-~]){2})/.test(start) ? 'utf-16be' : 'utf-8';
}

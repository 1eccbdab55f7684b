import { strFromU8, strToU8, zlibSync } from 'fflate';
import { inflateWithin } from './inflateWithin.ts';

const SIGNATURE = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
/** The bytes of length, type and checksum around the data of each chunk (PNG, 5.3). */
const FRAME_BYTES = 12;
/** The header is always the first chunk and has 13 bytes (PNG, 11.2.1). */
const AFTER_HEADER = SIGNATURE.length + FRAME_BYTES + 13;
/** The iTXt header for zlib compression, with no language and no translated keyword (PNG, 11.3.3.4). */
const COMPRESSED = [0, 1, 0, 0, 0];
const ZLIB_HEADER_BYTES = 2;

/** True if the bytes start with the PNG signature. */
export function isPng(bytes: Uint8Array): boolean {
  return SIGNATURE.every((value, at) => bytes[at] === value);
}

/**
 * Adds text to a PNG as a compressed `iTXt` chunk with a Latin keyword. Image viewers ignore it. Data that is not a PNG is
 * returned unchanged.
 */
export function putPngText(png: Uint8Array, keyword: string, text: string): Uint8Array {
  const body = [strToU8(keyword), Uint8Array.from(COMPRESSED), zlibSync(strToU8(text), { level: 9 })];
  return withChunk(png, 'iTXt', body);
}

/** States how wide a PNG is in print, as a `pHYs` chunk with its pixels per meter. */
export function putPngWidth(png: Uint8Array, millimeters: number): Uint8Array {
  const pixels = new DataView(png.buffer, png.byteOffset).getUint32(SIGNATURE.length + 8);
  const density = fourBytes(Math.round((1_000 * pixels) / millimeters));
  return withChunk(png, 'pHYs', [density, density, Uint8Array.of(1)]);
}

function withChunk(png: Uint8Array, name: string, body: readonly Uint8Array[]): Uint8Array {
  if (!isPng(png)) return png;
  const type = strToU8(name);
  const data = joined([type, ...body]);
  const chunk = joined([fourBytes(data.length - type.length), data, fourBytes(crc32(data))]);
  return joined([png.subarray(0, AFTER_HEADER), chunk, png.subarray(AFTER_HEADER)]);
}

/** The text stored under a keyword in a PNG. Undefined if it is missing, damaged or larger than `most` bytes when inflated. */
export function readPngText(png: Uint8Array, keyword: string, most: number): string | undefined {
  if (!isPng(png)) return undefined;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  const head = joined([strToU8(`iTXt${keyword}`), Uint8Array.from(COMPRESSED)]);
  let at = SIGNATURE.length;
  while (at + FRAME_BYTES <= png.length) {
    const length = view.getUint32(at);
    const end = at + FRAME_BYTES + length;
    if (end > png.length) return undefined;
    const data = png.subarray(at + 4, end - 4);
    if (head.every((value, place) => data[place] === value)) {
      const isWhole = view.getUint32(end - 4) === crc32(data);
      return isWhole ? unpacked(data.subarray(head.length + ZLIB_HEADER_BYTES), most) : undefined;
    }
    at = end;
  }
  return undefined;
}

function unpacked(deflated: Uint8Array, most: number): string | undefined {
  const bytes = inflateWithin(deflated, most);
  return typeof bytes === 'string' ? undefined : strFromU8(bytes);
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

function fourBytes(value: number): Uint8Array {
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);
}

/** The checksum of chunks (PNG, annex D). */
function crc32(bytes: Uint8Array): number {
  let sum = 0xffffffff;
  for (const byte of bytes) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit += 1) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  return ~sum >>> 0;
}

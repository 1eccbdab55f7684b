import { strToU8 } from 'fflate';
import { toBase64url } from './base64url.ts';
import { oneLine } from './plainText.ts';
import { quoteXml } from './xml.ts';

/** An HTML `img` element that holds an SVG image, and so needs no other file. */
export function imageTag(svg: string, width: number, height: number, description: string): string {
  const digits = toBase64url(strToU8(svg)).replaceAll('-', '+').replaceAll('_', '/');
  const source = `data:image/svg+xml;base64,${digits.padEnd(4 * Math.ceil(digits.length / 4), '=')}`;
  return `<img src="${source}" width="${Math.round(width)}" height="${Math.round(height)}" alt="${quoteXml(oneLine(description))}">`;
}

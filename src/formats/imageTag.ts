import { base64 } from '@scure/base';
import { strToU8 } from 'fflate';
import { oneLine } from './plainText.ts';
import { quoteXml } from './xml.ts';

/** An HTML `img` element that holds an SVG image, and so needs no other file. */
export function imageTag(svg: string, width: number, height: number, description: string): string {
  const source = `data:image/svg+xml;base64,${base64.encode(strToU8(svg))}`;
  return `<img src="${source}" width="${Math.round(width)}" height="${Math.round(height)}" alt="${quoteXml(oneLine(description))}">`;
}

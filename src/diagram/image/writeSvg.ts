import { cleanText } from '#formats/dot/dotText.ts';
import { quoteXml } from '#formats/xml.ts';
import type { DrawingItem, Shape } from '../drawing/drawing.ts';
import { roundCoordinate } from '../layout/geometry.ts';
import type { PublishedDrawing } from './publishDrawing.ts';

/** The options of an SVG file. */
export interface SvgExtras {
  /** The text for `<metadata>`: the design, so that the image can be opened again. */
  readonly metadata?: string;
  /** The displayed size of the image as a multiple of its natural size. Default: 1. */
  readonly scale?: number;
  /** The theme's background color (default), or transparent. */
  readonly background?: Background;
}

export type Background = 'theme' | 'transparent';

/**
 * The drawing as a standalone SVG file: presentation attributes only, no style, no script, no link, well-formed XML for
 * any text. Browser and command line share it.
 */
export function writeSvg(
  drawing: PublishedDrawing,
  { metadata, scale = 1, background = 'theme' }: SvgExtras = {},
): string {
  const { x, y, width, height } = drawing.view;
  const size = [x, y, width, height].map(roundCoordinate).join(' ');
  return [
    '<?xml version="1.0" encoding="UTF-8"?>\n',
    `<svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox="${size}" width="${roundCoordinate(width * scale)}" height="${roundCoordinate(height * scale)}" `,
    `font-family="${drawing.font.family}">\n`,
    `<title>${escapeXml(drawing.title)}</title>\n<desc>${escapeXml(drawing.description)}</desc>\n`,
    metadata === undefined ? '' : `<metadata>${escapeXml(metadata)}</metadata>\n`,
    background === 'transparent'
      ? ''
      : `<rect x="${roundCoordinate(x)}" y="${roundCoordinate(y)}" width="${roundCoordinate(width)}" height="${roundCoordinate(height)}" fill="${drawing.paper}"/>\n`,
    ...drawing.items.map(writeItem),
    ...(drawing.around ?? []).map((shape) => `${writeShape(shape)}\n`),
    '</svg>\n',
  ].join('');
}

function writeItem(item: DrawingItem): string {
  const shapes = item.shapes.map(writeShape).join('\n');
  const title = item.isCaption ? '' : `<title>${escapeXml(item.label)}</title>\n`;
  return `<g id="${escapeXml(item.key.replace(/ /g, '-'))}">\n${title}${shapes}\n</g>\n`;
}

function writeShape(shape: Shape): string {
  const { tag, ...attributes } = shape;
  const text = 'text' in attributes ? attributes.text : undefined;
  const printed = Object.entries(attributes)
    .filter(([name]) => name !== 'text')
    .map(([name, value]) => ` ${attributeName(name)}="${escapeXml(String(value))}"`)
    .join('');
  return text === undefined ? `<${tag}${printed}/>` : `<${tag}${printed}>${escapeXml(text)}</${tag}>`;
}

/** Converts React's attribute names to SVG's: `strokeWidth` becomes `stroke-width`. */
function attributeName(name: string): string {
  if (name === 'textLength' || name === 'lengthAdjust') return name;
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/** Escapes text for SVG content or attributes, and drops the characters that drawings do not show. */
export function escapeXml(text: string): string {
  return quoteXml(cleanText(text));
}

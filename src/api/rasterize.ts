import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { checkPngSize } from '#diagram/image/pngSize.ts';
import type { SvgImage } from '#diagram/image/printImage.ts';
import { measureText } from '#formats/measureText.ts';
import { QuorateError } from './errors.ts';
import { loadResvg } from './loadResvg.ts';
import { invalidOption } from './options.ts';
import type { RenderOptions } from './types.ts';

const require = createRequire(import.meta.url);

/** Arimo has the metrics of Helvetica, with which the diagram was laid out. */
const FONT = 'Arimo';

/** The fonts whose widths Arimo or Tinos has. */
const SUBSTITUTED = /^(Helvetica|Arial|Arimo|Liberation S|Times|Tinos)/i;

/** The arrows, mathematical signs, lines, shapes and check marks that are taken from DejaVu Sans. */
const SYMBOLS = /([\u2190-\u22ff\u2500-\u269c\u26a0\u26a1\u2713-\u2718\u2794\u27a1])/g;

/** One of the files that the font is split into, by script. */
interface Subset {
  readonly name: string;
  readonly covers: RegExp;
}

/** Paints an SVG as a PNG. It uses no system font, so a design gives the same image on every machine. */
export async function rasterize(
  svgImage: Pick<SvgImage, 'text' | 'width' | 'height'>,
  { scale = 2, fonts = [], onWarning }: Pick<RenderOptions, 'scale' | 'fonts' | 'onWarning'>,
): Promise<Uint8Array> {
  if (!(scale >= 0.1 && scale <= 8)) throw invalidOption('scale', 'expected a number from 0.1 to 8.');
  const tooLarge = checkPngSize(svgImage, scale);
  if (tooLarge !== undefined) throw new QuorateError('cannot-generate', [{ place: '', message: tooLarge }]);
  const subsets = fontSubsets(require('@fontsource/arimo/unicode.json'));
  const characters = new Set(
    [...svgImage.text.matchAll(/>([^<]*)<\/text>/g)].flatMap(([, text = '']) => [...text.replace(SYMBOLS, '')]),
  );
  const missing = [...characters].filter((character) => !subsets.some(({ covers }) => covers.test(character)));
  if (missing.length > 0 && fonts.length === 0) {
    onWarning?.(
      `The built-in font lacks these characters: ${missing.slice(0, 20).join(' ')}. Supply a font, or use SVG.`,
    );
  }
  const family = /font-family="([^"]*)"/.exec(svgImage.text)?.[1]?.replaceAll("'", '').split(',') ?? [];
  const [name = FONT, isSerif] = [family[0], family.at(-1) === 'serif'];
  if (!SUBSTITUTED.test(name) && fonts.length === 0)
    onWarning?.(
      `The font ${name} is not built in, so the PNG has ${isSerif ? 'Tinos' : FONT}. Supply its file, or use SVG.`,
    );
  const svg = svgImage.text.replace(/<text ([^>]*)>([^<]*)<\/text>/g, withSymbolsApart);
  const files = [
    ...filesOf('arimo', subsets),
    ...(isSerif ? filesOf('tinos', fontSubsets(require('@fontsource/tinos/unicode.json'))) : []),
    ...(svg === svgImage.text
      ? []
      : [require.resolve('@fontsource/dejavu-sans/files/dejavu-sans-latin-400-normal.woff2')]),
  ];
  const builtIn = await Promise.all(files.map((file) => readFile(file)));
  const resvg = await loadResvg();
  const renderer = new resvg.Resvg(
    svg.replace(/font-family="[^"]*"/, `font-family="'${name}',${isSerif ? 'Tinos' : FONT}"`),
    {
      fitTo: { mode: 'zoom', value: scale },
      font: {
        fontBuffers: [...builtIn, ...fonts],
        defaultFontFamily: FONT,
        sansSerifFamily: FONT,
      },
    },
  );
  const image = renderer.render();
  try {
    return image.asPng();
  } finally {
    image.free();
    renderer.free();
  }
}

function filesOf(font: string, subsets: readonly Subset[]): string[] {
  return subsets.flatMap(({ name }) =>
    [400, 700].map((weight) => require.resolve(`@fontsource/${font}/files/${font}-${name}-${weight}-normal.woff2`)),
  );
}

/** resvg sets a whole line in the fallback font, which is wider. So each symbol and each run between them gets a position of its own. */
function withSymbolsApart(element: string, attributes: string, text: string): string {
  const runs = text.split(SYMBOLS);
  if (runs.length === 1) return element;
  const valueOf = (name: string): string => new RegExp(`\\b${name}="([^"]*)"`).exec(attributes)?.[1] ?? '';
  const weight = valueOf('font-weight') === 'bold' ? 'bold' : 'normal';
  const widthOf = (part: string): number =>
    measureText(part.replace(/&[#\w]+;/g, '<'), Number(valueOf('font-size')), weight);
  let x = Number(valueOf('x')) - widthOf(text) * ({ middle: 0.5, end: 1 }[valueOf('text-anchor')] ?? 0);
  const spans = runs.map((run, at) => {
    const span = `<tspan x="${x}" text-anchor="start"${at % 2 === 1 ? ' font-family="DejaVu Sans"' : ''}>${run}</tspan>`;
    x += widthOf(run);
    return span;
  });
  return `<text xml:space="preserve" ${attributes}>${spans.join('')}</text>`;
}

/** Latin comes first: the first file is the main font, and the others are fallbacks. */
function fontSubsets(ranges: unknown): Subset[] {
  const classOf = (list: string): string => list.replace(/(?:U\+)?([\dA-F]+),?/g, '\\u{$1}');
  return Object.entries(ranges as Record<string, string>)
    .map(([name, list]) => ({ name, covers: new RegExp(`[${classOf(list)}]`, 'u') }))
    .toSorted((a, b) => Number(b.name === 'latin') - Number(a.name === 'latin'));
}

import { viewStem } from '#core/model/views.ts';
import type { Document, FigureBlock } from '../document.ts';
import { figuresOf } from './parts.ts';
import { printHtml } from './printHtml.ts';
import { printMarkdown } from './printMarkdown.ts';
import { printRest } from './printRest.ts';

export const DOCUMENT_FORMATS = ['docx', 'html', 'md', 'rst'] as const;
export type DocumentFormat = (typeof DOCUMENT_FORMATS)[number];

export interface PrintOptions {
  /** The name of the main file, without its extension. */
  readonly stem: string;
  /** Paints a figure as a PNG, with `scale` pixels for each CSS pixel. Only Word needs it. */
  readonly rasterize: (figure: FigureBlock, scale: number) => Promise<Uint8Array>;
}

export interface DocumentFile {
  readonly path: string;
  readonly content: string | Uint8Array;
}

/** 192 dots per inch. */
export const PNG_SCALE = 2;

/** The files of a document: the main file, and for Markdown and reST the figures beside it. */
export async function printDocument(
  document: Document,
  format: DocumentFormat,
  { stem, rasterize }: PrintOptions,
): Promise<[DocumentFile, ...DocumentFile[]]> {
  const path = `${stem}.${format}`;
  const figures = figuresOf(document);
  if (format === 'html') return [{ path, content: printHtml(document) }];
  if (format === 'docx') {
    const { printDocx } = await import('./printDocx.ts');
    const pngs: Uint8Array[] = [];
    for (const figure of figures) pngs.push(await rasterize(figure, PNG_SCALE));
    return [{ path, content: await printDocx(document, pngs) }];
  }
  const fileOf = (figure: number): string => `${viewStem(stem)}-figure-${figure}.svg`;
  return [
    { path, content: (format === 'md' ? printMarkdown : printRest)(document, fileOf) },
    ...figures.map(({ svg }, at) => ({ path: fileOf(at + 1), content: svg })),
  ];
}

import { strFromU8 } from 'fflate';
import { shownTitle, type Design } from '#core/model/design.ts';
import { viewName, viewsOf, viewStem } from '#core/model/views.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { Engine } from '#engine/addRules.ts';
import { figureOf, type Figure, type FigureOptions } from './figure.ts';
import { printGraphvizPage, printMarkdownPage, printRestPage } from './printPages.ts';

export const PAGE_FORMATS = ['md', 'rst', 'rst-svg'] as const;
type PageFormat = (typeof PAGE_FORMATS)[number];

export interface FigureFile {
  /** A plain file name. */
  readonly path: string;
  readonly content: string | Uint8Array;
}

/** Which files to write, and how to write one. */
export interface FigureSet<Format extends string> extends Pick<FigureOptions, 'style' | 'hasBadges'> {
  /** The extensions of the figures. */
  readonly formats: readonly Format[];
  /** The pages that include the figures. Each adds the format that it needs. */
  readonly pages: readonly PageFormat[];
  print(figure: Figure, format: Format | 'svg' | 'dot' | 'placed.dot'): Promise<Result<string | Uint8Array, string>>;
}

const PAGES = {
  md: { path: 'figures.md', formats: ['svg'], print: printMarkdownPage },
  rst: { path: 'figures.rst', formats: ['dot', 'placed.dot'], print: printGraphvizPage },
  'rst-svg': { path: 'figures-svg.rst', formats: ['svg'], print: printRestPage },
} as const;

/** The files of all views of a design. The same design gives the same names and bytes. */
export async function printFigures<Format extends string>(
  engine: Engine,
  design: Design,
  set: FigureSet<Format>,
): Promise<Result<FigureFile[], string>> {
  const pages = [...new Set(set.pages)];
  const formats = new Set([...set.formats, ...pages.flatMap((page) => PAGES[page].formats)]);
  const figures = viewsOf(design).map((view) => figureOf(engine, design, view, set));
  const files: FigureFile[] = [];
  for (const figure of figures) {
    const name = viewName(figure.view);
    for (const format of formats) {
      // The page includes the DOT of such a view as it is.
      if (format === 'placed.dot' && figure.style === 'docs') continue;
      const content = await set.print(figure, format);
      if (!content.ok) return fail(`View “${name}”: ${content.error}`);
      files.push({ path: `${viewStem(name)}.${format}`, content: content.value });
    }
  }
  const title = shownTitle(design);
  return succeed([
    ...files,
    ...pages.map((page) => ({ path: PAGES[page].path, content: PAGES[page].print(title, figures) })),
  ]);
}

/** A file of a folder that does not match the design. */
export interface OutdatedFile {
  readonly path: string;
  readonly problem: 'missing' | 'stale';
}

/** Compares the files with those in a folder. Text may have CRLF line endings, as it does after a checkout on Windows. */
export function findOutdated(
  files: readonly FigureFile[],
  existing: (path: string) => string | Uint8Array | undefined,
): OutdatedFile[] {
  return files.flatMap(({ path, content }): OutdatedFile[] => {
    const found = existing(path);
    if (found === undefined) return [{ path, problem: 'missing' }];
    const isText = typeof content === 'string';
    const isSame = isText ? asText(found).replaceAll('\r\n', '\n') === content : asBinary(found) === asBinary(content);
    return isSame ? [] : [{ path, problem: 'stale' }];
  });
}

function asText(content: string | Uint8Array): string {
  return typeof content === 'string' ? content : strFromU8(content);
}

function asBinary(content: string | Uint8Array): string {
  return typeof content === 'string' ? content : strFromU8(content, true);
}

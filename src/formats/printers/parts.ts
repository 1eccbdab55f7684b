import type {
  Block,
  Cover,
  Document,
  FigureBlock,
  ListBlock,
  Passage,
  Section,
  Span,
  StackedBar,
} from '../document.ts';
import { linesOf, oneLine } from '../plainText.ts';

export const CONTENTS = 'Contents';

/** A block with its number among the figures, or among the tables that have a caption. */
export type NumberedBlock = Block & { readonly number: number };

export interface NumberedSection extends Section {
  readonly blocks: readonly NumberedBlock[];
}

/** The sections as they are printed: with numbered blocks, and on a new page after a cover. */
export function numberedSections(sections: readonly Section[], hasCover = false): NumberedSection[] {
  let [figures, tables] = [0, 0];
  const numberOf = (block: Block): number => {
    if (block.type === 'figure') return ++figures;
    return block.type === 'table' && block.caption !== undefined ? ++tables : 0;
  };
  return sections.map(({ title, blocks, startsPage = false }, at) => ({
    title,
    startsPage: at === 0 ? hasCover : startsPage,
    blocks: blocks.map((block) => ({ ...block, number: numberOf(block) })),
  }));
}

export function captionLabel({ type }: Pick<Block, 'type'>): string {
  return type === 'figure' ? 'Figure' : 'Table';
}

/** The caption with its number, such as "Figure 1: Overview". */
export function captionOf(block: NumberedBlock & { readonly caption?: string }): string {
  return oneLine(`${captionLabel(block)} ${block.number}: ${block.caption ?? ''}`);
}

export function figuresOf({ sections }: Document): FigureBlock[] {
  return sections.flatMap(({ blocks }) => blocks.filter((block) => block.type === 'figure'));
}

/** The facts of a cover that are not empty. */
export function factsOf({ customer, author, revision, date }: Cover): Passage[] {
  return Object.entries({ Customer: customer, Author: author, Revision: revision, Date: date })
    .map(([label, text = '']) => ({ lead: `${label}:`, text: oneLine(text) }))
    .filter(({ text }) => text !== '');
}

/** A bar as a list, for the formats that do not draw it. */
export function asList(block: ListBlock | StackedBar): ListBlock {
  return block.type === 'list' ? block : { type: 'list', items: block.parts.map(({ label }) => ({ text: label })) };
}

/** The lines of a passage, with its lead in bold. */
export function linesOfSpans({ lead = '', text, spans }: Passage): Span[][] {
  const bold = oneLine(lead);
  const lines: Span[][] = [
    bold === '' ? [] : [{ type: 'strong', spans: [bold] }, ...(oneLine(text) === '' ? [] : ' ')],
  ];
  for (const span of spans ?? linesOf(text).flatMap((line, at) => (at === 0 ? line : ['\n', line])))
    if (span === '\n') lines.push([]);
    else lines.at(-1)?.push(span);
  return lines;
}

/** True for a short paragraph that introduces a list, a table or a bar. It stays on their page. */
export function isIntroduction(blocks: readonly Block[], at: number): boolean {
  const [block, next] = [blocks[at], blocks[at + 1]];
  const isFollowed =
    next?.type === 'list' || next?.type === 'bar' || (next?.type === 'table' && (!next.caption || at === 0));
  return block?.type === 'paragraph' && block.text.length < 400 && isFollowed;
}

/** Puts `marker` before the first line, and indents the others to match. */
export function hang(marker: string, text: string): string {
  return `${marker}${text.replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`)}`.trimEnd();
}

import type { PaperSize } from '#core/model/documentSettings.ts';
import { textOf, type Document, type ListBlock, type Passage, type Span } from '../document.ts';
import { escapeRest, guardRestLine, printFigureDirective, printRestHeading } from '../restructuredText.ts';
import { columnWidths } from './columnWidths.ts';
import {
  asList,
  captionOf,
  CONTENTS,
  factsOf,
  hang,
  linesOfSpans,
  numberedSections,
  type NumberedBlock,
} from './parts.ts';

/** A document in reStructuredText, for Sphinx. `fileOf` gives the plain file name of the figure with a number. */
export function printRest(document: Document, fileOf: (figure: number) => string): string {
  const { title, cover, paper } = document;
  const front = cover && [
    passageAsRest({ text: cover.subtitle }),
    listAsRest({ items: factsOf(cover) }),
    `.. contents:: ${CONTENTS}\n   :local:\n   :depth: 1\n   :backlinks: none`,
  ];
  const body = numberedSections(document.sections).flatMap((section) => [
    printRestHeading(section.title, '-'),
    ...section.blocks.map((block) => blockAsRest(block, paper, fileOf)),
  ]);
  return `${[printRestHeading(title, '='), ...(front ?? []), ...body].filter(Boolean).join('\n\n')}\n`;
}

function blockAsRest(block: NumberedBlock, paper: PaperSize, fileOf: (figure: number) => string): string {
  switch (block.type) {
    case 'heading':
      return printRestHeading(block.text, '~');
    case 'paragraph':
      return passageAsRest(block);
    case 'list':
    case 'bar':
      return listAsRest(asList(block));
    case 'figure':
      return printFigureDirective({ file: fileOf(block.number), alt: block.description, caption: captionOf(block) });
    case 'table':
      return [
        `.. list-table::${block.caption === undefined ? '' : ` ${escapeRest(captionOf(block))}`}`,
        `   :header-rows: ${block.rows.length > 1 ? 1 : 0}`,
        `   :widths: ${columnWidths(block.rows, { paper }).map(Math.ceil).join(' ')}`,
        '',
        ...block.rows.map((row) => hang('   * ', listAsRest({ items: row.map((text) => ({ text })) }))),
      ].join('\n');
  }
}

function listAsRest({ items, start }: Omit<ListBlock, 'type'>): string {
  return items
    .map(({ lists = [], ...item }, at) => {
      const text = [passageAsRest(item), ...lists.map(listAsRest)].join('\n\n');
      return `${hang(start === undefined ? '- ' : `${start + at}. `, text)}${lists.length > 0 ? '\n' : ''}`;
    })
    .join('\n')
    .trimEnd();
}

/** Several lines become a line block. */
function passageAsRest(passage: Passage): string {
  const lines = linesOfSpans(passage).map((line) => {
    const text = line.flatMap(withoutNesting).map(spanAsRest).join('');
    return typeof line[0] === 'string' ? guardRestLine(text) : text;
  });
  return lines.length === 1 ? lines.join() : lines.map((line) => `| ${line}`).join('\n');
}

/** reST does not nest markup. A link is kept, and else the outer markup. */
function withoutNesting(span: Span): Span[] {
  if (typeof span === 'string' || span.type === 'link') return [span];
  const inner = span.spans.flatMap(withoutNesting);
  const isLink = (one: Span): boolean => typeof one !== 'string' && one.type === 'link';
  if (!inner.some(isLink)) return [span];
  return inner.flatMap((one) => {
    const [, before = '', text = '', after = ''] = /^(\s*)(.*?)(\s*)$/.exec(textOf([one])) ?? [];
    return isLink(one) ? one : [before, text && { type: span.type, spans: [text] }, after].filter(Boolean);
  });
}

/** Markup needs a space on each side. An escaped space is not shown. */
function spanAsRest(span: Span, at: number, line: readonly Span[]): string {
  if (typeof span === 'string') return escapeRest(span);
  const text = escapeRest(textOf(span.spans));
  const mark = span.type === 'strong' ? '**' : '*';
  const [before, after] = [line[at - 1] ?? ' ', line[at + 1] ?? ' '];
  return [
    typeof before === 'string' && before.endsWith(' ') ? '' : '\\ ',
    span.type === 'link'
      ? `\`${text.replaceAll('<', '\\<')} <${span.url.replace(/_$/, '\\_')}>\`__`
      : `${mark}${text}${mark}`,
    typeof after !== 'string' || /^[ .,;]/.test(after) ? '' : '\\ ',
  ].join('');
}

import type { PaperSize } from '#core/model/documentSettings.ts';
import type { Document, Passage } from '../document.ts';
import { linesOf, oneLine } from '../plainText.ts';
import { escapeRest, escapeRestLine, printFigureDirective, printRestHeading } from '../restructuredText.ts';
import { columnWidths } from './columnWidths.ts';
import { captionOf, CONTENTS, factsOf, itemsOf, numberedSections, type NumberedBlock } from './parts.ts';

/** A document in reStructuredText, for Sphinx. `fileOf` gives the plain file name of the figure with a number. */
export function printRest(document: Document, fileOf: (figure: number) => string): string {
  const { title, cover, paper } = document;
  const front = cover && [
    passageAsRest({ text: cover.subtitle }),
    listAsRest(factsOf(cover)),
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
      return listAsRest(itemsOf(block));
    case 'figure':
      return printFigureDirective({ file: fileOf(block.number), alt: block.description, caption: captionOf(block) });
    case 'table':
      return [
        `.. list-table::${block.caption === undefined ? '' : ` ${escapeRest(captionOf(block))}`}`,
        `   :header-rows: ${block.rows.length > 1 ? 1 : 0}`,
        `   :widths: ${columnWidths(block.rows, { paper }).map(Math.ceil).join(' ')}`,
        '',
        ...block.rows.map((row) => hang('   * ', listAsRest(row.map((text) => ({ text }))))),
      ].join('\n');
  }
}

function listAsRest(items: readonly Passage[]): string {
  return items.map((item) => hang('- ', passageAsRest(item))).join('\n');
}

/** Several lines become a line block. */
function passageAsRest({ lead = '', text }: Passage): string {
  const [first = '', ...others] = linesOf(text);
  const bold = escapeRest(oneLine(lead));
  const start = bold === '' ? first && escapeRestLine(first) : `**${bold}** ${escapeRest(first)}`.trimEnd();
  return others.length === 0 ? start : [start, ...others.map(escapeRestLine)].map((line) => `| ${line}`).join('\n');
}

/** Puts `marker` before the first line, and indents the others to match. */
function hang(marker: string, text: string): string {
  return `${marker}${text.replaceAll('\n', `\n${' '.repeat(marker.length)}`)}`.trimEnd();
}

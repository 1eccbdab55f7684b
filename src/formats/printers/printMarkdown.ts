import type { Document, Passage } from '../document.ts';
import { escapeMarkdown, escapeMarkdownLines, printMarkdownImage, withEntities } from '../markdown.ts';
import { linesOf, oneLine } from '../plainText.ts';
import { captionOf, CONTENTS, factsOf, itemsOf, numberedSections, type NumberedBlock } from './parts.ts';

/** A document in GitHub Flavored Markdown. `fileOf` gives the plain file name of the figure with a number. */
export function printMarkdown(document: Document, fileOf: (figure: number) => string): string {
  const { title, cover, sections } = document;
  const front = cover && [
    passageAsMarkdown({ text: cover.subtitle }),
    listAsMarkdown(factsOf(cover)),
    `**${CONTENTS}**`,
    sections.map((section) => `- [${escapeLine(section.title)}](#${anchorOf(section.title)})`).join('\n'),
  ];
  const body = numberedSections(sections).flatMap((section) => [
    `## ${escapeLine(section.title)}`,
    // Only a comment ends a list that another list follows.
    ...section.blocks.flatMap((block, at) => [
      isList(block) && isList(section.blocks[at - 1]) ? '<!-- -->' : '',
      blockAsMarkdown(block, fileOf),
    ]),
  ]);
  return withEntities(`${[`# ${escapeLine(title)}`, ...(front ?? []), ...body].filter(Boolean).join('\n\n')}\n`);
}

function blockAsMarkdown(block: NumberedBlock, fileOf: (figure: number) => string): string {
  switch (block.type) {
    case 'heading':
      return `### ${escapeLine(block.text)}`;
    case 'paragraph':
      return passageAsMarkdown(block);
    case 'list':
    case 'bar':
      return listAsMarkdown(itemsOf(block));
    case 'figure':
      return `${printMarkdownImage(fileOf(block.number), block.description)}\n*${escapeLine(captionOf(block))}*`;
    case 'table': {
      const cell = (text: string): string => linesOf(text).map(escapeLine).join('<br>');
      const [header = [], ...body] = block.rows.map((row) => row.map(cell));
      const rows = [header, header.map(() => '---'), ...body].map((row) => `| ${row.join(' | ')} |`);
      return [...(block.caption === undefined ? [] : [`*${escapeLine(captionOf(block))}*\n`]), ...rows].join('\n');
    }
  }
}

function isList(block: NumberedBlock | undefined): boolean {
  return block?.type === 'list' || block?.type === 'bar';
}

function listAsMarkdown(items: readonly Passage[]): string {
  return items.map((item) => `- ${passageAsMarkdown(item, '  ')}`).join('\n');
}

function passageAsMarkdown({ lead = '', text }: Passage, indent = ''): string {
  const bold = escapeLine(lead);
  return `${bold && `**${bold}** `}${escapeMarkdownLines(linesOf(text).join('\n'), indent)}`.trimEnd();
}

function escapeLine(text: string): string {
  return escapeMarkdown(oneLine(text));
}

/** The id that GitHub, GitLab and MkDocs give to a heading. */
function anchorOf(title: string): string {
  return oneLine(title)
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

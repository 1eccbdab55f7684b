import type { Document, ListBlock, Passage, Span } from '../document.ts';
import { escapeLineStart, escapeMarkdown, printMarkdownImage, withEntities } from '../markdown.ts';
import { linesOf, oneLine } from '../plainText.ts';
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

/** A document in GitHub Flavored Markdown. `fileOf` gives the plain file name of the figure with a number. */
export function printMarkdown(document: Document, fileOf: (figure: number) => string): string {
  const { title, cover, sections } = document;
  const anchors = sections.map((section) => anchorOf(section.title));
  const linkTo = (at: number): string => {
    const { length } = [anchorOf(title), ...anchors.slice(0, at)].filter((anchor) => anchor === anchors[at]);
    return `${anchors[at]}${length === 0 ? '' : `-${length}`}`;
  };
  const front = cover && [
    passageAsMarkdown({ text: cover.subtitle }),
    listAsMarkdown({ type: 'list', items: factsOf(cover) }),
    `**${CONTENTS}**`,
    sections.map((section, at) => `- [${escapeLine(section.title)}](#${linkTo(at)})`).join('\n'),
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
      return listAsMarkdown(asList(block));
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

function listAsMarkdown({ items, start }: ListBlock): string {
  return items
    .map((item, at) => {
      const marker = start === undefined ? '- ' : `${start + at}. `;
      // Python-Markdown nests a list only under four spaces. In CommonMark, only a list from 1 can follow text directly.
      const indent = ' '.repeat(Math.max(4 - marker.length, 0));
      const lists = (item.lists ?? []).map(
        (one) => `${(one.start ?? 1) === 1 ? '' : '\n'}${listAsMarkdown(one).replace(/^/gm, indent)}`,
      );
      return hang(marker, [passageAsMarkdown(item), ...lists].join('\n'));
    })
    .join('\n');
}

function passageAsMarkdown(passage: Passage): string {
  return linesOfSpans(passage)
    .map((line) => escapeLineStart(spansAsMarkdown(line)))
    .join('\\\n');
}

function spansAsMarkdown(spans: readonly Span[]): string {
  return spans.reduce((before: string, span) => {
    if (typeof span === 'string') return before + escapeMarkdown(span);
    const inner = spansAsMarkdown(span.spans);
    // After an exclamation mark, a link would be an image.
    if (span.type === 'link') return `${before.replace(/!$/, '\\!')}[${inner}](${span.url})`;
    const mark = span.type === 'strong' ? '**' : '*';
    return `${before}${mark}${inner}${mark}`;
  }, '');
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

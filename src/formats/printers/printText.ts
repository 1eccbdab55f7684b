import { stripBidiControls } from '#core/model/stripBidiControls.ts';
import type { Block, Passage, Section } from '../document.ts';

export function printDocumentText(title: string, sections: readonly Section[]): string {
  const underlined = (text: string, mark: string): string => `${oneLine(text)}\n${mark.repeat(oneLine(text).length)}`;
  const parts = sections.flatMap((section) => [underlined(section.title, '-'), ...section.blocks.map(blockAsText)]);
  return `${[underlined(title, '='), ...parts].join('\n\n')}\n`;
}

function blockAsText(block: Block): string {
  if (block.type === 'bar') return block.parts.map(({ label }) => `  ${oneLine(label)}`).join('\n');
  if (block.type === 'figure') return oneLine(block.caption);
  if (block.type === 'list') return block.items.map((item) => `- ${passageAsText(item)}`).join('\n');
  if (block.type !== 'table') return block.type === 'heading' ? `${oneLine(block.text)}:` : passageAsText(block);
  const rows = block.rows.map((row) => row.map(oneLine));
  const widths = (rows[0] ?? []).map((_, at) => rows.reduce((width, row) => Math.max(width, row[at]?.length ?? 0), 0));
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

function passageAsText({ lead, text }: Passage): string {
  return oneLine(lead ? `${lead} ${text}` : text);
}

/** Removes control characters, so that names from a file cannot control the terminal. */
function oneLine(text: string): string {
  return stripBidiControls(text).replace(/\p{Cc}+/gu, ' ');
}

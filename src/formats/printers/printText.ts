import type { Block, Passage, Section } from '../document.ts';
import { withoutControls } from '../plainText.ts';

export function printDocumentText(title: string, sections: readonly Section[]): string {
  const underlined = (text: string, mark: string): string =>
    `${withoutControls(text)}\n${mark.repeat(withoutControls(text).length)}`;
  const parts = sections.flatMap((section) => [underlined(section.title, '-'), ...section.blocks.map(blockAsText)]);
  return `${[underlined(title, '='), ...parts].join('\n\n')}\n`;
}

function blockAsText(block: Block): string {
  if (block.type === 'bar') return block.parts.map(({ label }) => `  ${withoutControls(label)}`).join('\n');
  if (block.type === 'figure') return withoutControls(block.caption);
  if (block.type === 'list') return block.items.map((item) => `- ${passageAsText(item)}`).join('\n');
  if (block.type !== 'table')
    return block.type === 'heading' ? `${withoutControls(block.text)}:` : passageAsText(block);
  const rows = block.rows.map((row) => row.map(withoutControls));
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
  return withoutControls(lead ? `${lead} ${text}` : text);
}

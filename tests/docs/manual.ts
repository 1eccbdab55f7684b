// Checks the figures and generated parts of the manual, and leaves its wording free.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';

const DOCS = join(import.meta.dirname, '../../docs');
const GENERATED = /(<!-- Generated\b.*-->\n)[^]*?(<!-- End of the generated part\. -->)/;

/** Compares the part of a page between its two marker comments with `text`. `npm run docs` rewrites that part. */
export async function expectGeneratedPart(page: string, text: string): Promise<void> {
  const current = readFileSync(join(DOCS, page), 'utf8');
  expect(current).toMatch(GENERATED);
  const updated = current.replace(GENERATED, (_, start: string, end: string) => `${start}\n${text.trim()}\n\n${end}`);
  await expect(updated).toMatchFileSnapshot(join(DOCS, page));
}

/** The numeric cells in each row of the table that follows the comment `<!-- Checked by TEST. -->`. */
export function checkedFigures(page: string, test: string, position = 0): number[][] {
  const rest = readFileSync(join(DOCS, page), 'utf8').split(`<!-- Checked by ${test}. -->`)[position + 1];
  if (rest === undefined) throw new Error(`docs/${page} has no table that is checked by ${test}.`);
  const [table = ''] = rest.trim().split('\n\n');
  return table
    .split('\n')
    .slice(2)
    .map((row) =>
      row.split('|').flatMap((cell) => (/^ *[\d,]+ *$/.test(cell) ? Number(cell.replaceAll(',', '')) : [])),
    );
}

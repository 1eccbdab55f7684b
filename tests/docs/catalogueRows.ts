import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from '../../src/core/schema.ts';

/** Where the answers to the rows stand, one file for each chapter. */
export const ROWS = join(import.meta.dirname, '../../docs/reference/rules/rows');

const sentence = z.string().regex(/\S.*\.$/s, 'a sentence that ends with a full stop');
const answer = z.union([
  z.strictObject({ rule: z.union([z.string(), z.array(z.string()).min(1)]) }),
  z.strictObject({ merged: z.union([z.string(), z.array(z.string()).min(1)]), because: sentence }),
  z.strictObject({ written: sentence, test: z.string(), imported: z.string().optional() }),
  z.strictObject({ preflight: sentence, because: sentence }),
]);

/** How a known mistake is covered: by a rule, by part of one, by the generated files, or by a manual check. */
export type Answer = z.output<typeof answer>;

/** A known mistake and how it is covered. */
export interface Row {
  readonly id: string;
  /** The file that the answer stands in, without its ending. */
  readonly chapter: string;
  readonly answer: Answer;
}

/** All rows with their answers, by chapter and in the order of the files. */
export function readRows(): Row[] {
  const files = readdirSync(ROWS)
    .filter((file) => file.endsWith('.json'))
    .sort();
  return files.flatMap((file) => {
    const rows = z.record(z.string(), answer).parse(JSON.parse(readFileSync(join(ROWS, file), 'utf8')));
    return Object.entries(rows).map(([id, found]): Row => ({
      id,
      chapter: file.replace(/\.json$/, ''),
      answer: found,
    }));
  });
}

/** The rule that detects the mistake in imported files, if a design cannot contain it. */
export function fileRuleOf(found: Answer): string | undefined {
  return 'written' in found ? found.imported : undefined;
}

/** The rules that an answer names. */
export function rulesOf(found: Answer): readonly string[] {
  const named = 'rule' in found ? found.rule : 'merged' in found ? found.merged : [];
  return typeof named === 'string' ? [named] : named;
}

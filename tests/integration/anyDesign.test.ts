import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { soundDesign } from '../arbitraries/nearDesign.ts';
import { isFull, isInSlice, sampleRuns } from '../support/full.ts';
import { hasTools } from './hasTools.ts';
import { fastValidators, offlineValidators } from './offline/index.ts';
import { bundleFiles, validateFiles } from './offline/validateBundle.ts';

/** Designs without errors that are drawn; `npm run test:random -- --runs N` draws as many as one has time for. */
const RUNS = Number(process.env['QUORATE_RUNS'] ?? sampleRuns(1_000, 2));

/** Every nth design also goes to the slow tools; with 0, none does. */
const SLOW_EVERY = Number(process.env['QUORATE_SLOW_EVERY'] ?? (isFull ? 1 : 0));

const tools = [...new Set(offlineValidators.flatMap((judge) => judge.tools))];

describe.skipIf(!hasTools(...tools))('any design', () => {
  test('without errors is accepted by every applicable validator', { timeout: RUNS * 30_000 }, async () => {
    const judged = new Map(offlineValidators.map(({ id }) => [id, 0]));
    let drawn = 0;
    let hasFailed = false;
    // Designs with the same title have many files in common, which a slice validates only once.
    const titles: string[] = [];
    await fc.assert(
      fc.asyncProperty(soundDesign, async (design) => {
        const judges = SLOW_EVERY > 0 && drawn % SLOW_EVERY === 0 ? offlineValidators : fastValidators;
        drawn += 1;
        const files = bundleFiles(design);
        for (const { id, appliesTo } of judges) if (appliesTo(files)) judged.set(id, (judged.get(id) ?? 0) + 1);
        if (!titles.includes(design.title)) titles.push(design.title);
        // After a failure, fast-check shrinks the design, and each attempt has to be validated.
        if (!hasFailed && !isInSlice(design, titles.indexOf(design.title))) return;
        const complaints = await validateFiles(files, judges);
        hasFailed ||= complaints.length > 0;
        expect(complaints).toEqual([]);
      }),
      { numRuns: RUNS, endOnFailure: process.env['QUORATE_RUNS'] !== undefined },
    );
    const counts = [...judged].map(([id, count]) => `  ${String(count).padStart(6)}  ${id}`);
    console.log(`${drawn} designs without errors had files for\n${counts.join('\n')}`);
    // A handful of designs cannot reach every tool.
    const unused = [...judged].filter(([, count]) => count === 0);
    if (RUNS >= 50) expect(unused.length).toBeLessThan(isFull ? 1 : 4);
  });
});

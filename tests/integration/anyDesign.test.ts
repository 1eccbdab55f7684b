import { mkdirSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { printDesign } from '#core/model/printDesign.ts';
import { soundDesign } from '../arbitraries/nearDesign.ts';
import { isFull, isInSlice, sampleRuns } from '../support/full.ts';
import { hasTools } from './hasTools.ts';
import { fastValidators, offlineValidators } from './offline/index.ts';
import { bundleFiles, validateFiles } from './offline/validateBundle.ts';
import { generate } from '../support/generate.ts';

/** Designs without errors that are drawn; `npm run test:random -- --runs N` draws as many as one has time for. */
const RUNS = Number(process.env['QUORATE_RUNS'] ?? sampleRuns(1_000, 2));

/** Every nth design also goes to the slow tools; with 0, none does. */
const SLOW_EVERY = Number(process.env['QUORATE_SLOW_EVERY'] ?? (isFull ? 1 : 0));

const tools = [...new Set(offlineValidators.flatMap((judge) => judge.tools))];

describe.skipIf(!hasTools(...tools))('any design', () => {
  test('without errors is accepted by every applicable validator', { timeout: RUNS * 30_000 }, async () => {
    const judged = new Map(offlineValidators.map(({ id }) => [id, 0]));
    const { seed = Date.now() } = fc.readConfigureGlobal();
    const designs = generate(soundDesign, RUNS, seed);
    // Designs with the same title have many files in common, which a slice validates only once.
    const titles = [...new Set(designs.map(({ title }) => title))];
    for (const [at, design] of designs.entries()) {
      const judges = SLOW_EVERY > 0 && at % SLOW_EVERY === 0 ? offlineValidators : fastValidators;
      const files = bundleFiles(design);
      for (const { id, appliesTo } of judges) if (appliesTo(files)) judged.set(id, (judged.get(id) ?? 0) + 1);
      if (!isInSlice(design, titles.indexOf(design.title))) continue;
      // A run takes long, so it reports every rejected design, and does not shrink them.
      const complaints = await validateFiles(files, judges);
      const path = `test-results/rejected-${seed}-${at}.quorate.json`;
      if (complaints.length > 0) {
        mkdirSync('test-results', { recursive: true });
        writeFileSync(path, printDesign(design));
        console.error(path, complaints);
      }
      expect.soft(complaints, path).toEqual([]);
    }
    const counts = [...judged].map(([id, count]) => `  ${String(count).padStart(6)}  ${id}`);
    console.log(`${RUNS} designs without errors had files for\n${counts.join('\n')}`);
    // A handful of designs cannot reach every tool.
    const unused = [...judged].filter(([, count]) => count === 0);
    if (RUNS >= 50) expect(unused.length).toBeLessThan(isFull ? 1 : 4);
  });
});

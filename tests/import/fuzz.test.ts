import { expect, test } from 'vitest';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { findDifferences } from '../../src/engine/findDifferences.ts';
import { isFull, sampleRuns } from '../support/full.ts';
import { drbdsetupShow, FORMAT_SAMPLES, RUNNING_CLUSTER } from './formatSamples.ts';
import { tryImport } from './runningCluster.ts';

/** For each format. `QUORATE_FUZZ_RUNS` overrides it. */
const RUNS = Number(process.env['QUORATE_FUZZ_RUNS'] ?? sampleRuns(5_000, 50));
const SYNTAX = [
  '{',
  '}',
  ';',
  '"',
  "'",
  '\\',
  '\n',
  '#',
  ':',
  '=',
  '(',
  ')',
  '[',
  ']',
  '<',
  '>',
  '/',
  ',',
  ' ',
  '-1',
  '0',
  '9'.repeat(30),
  '__proto__',
  'constructor',
  '\0',
  'x'.repeat(400),
];
const WORDS = [...new Set(Object.values(FORMAT_SAMPLES).join(' ').split(/\s+/))];

/** A linear congruential generator, so that every run has the same inputs. */
function createRandom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Deletes, repeats, inserts or replaces characters, words or lines. */
function mutate(text: string, random: (below: number) => number): string {
  const parts = text.split([/(?:)/, /(?<=\W)|(?=\W)/, /(?<=\s)/, /(?<=\n)/][random(4)]!);
  const pool = [SYNTAX, WORDS, parts][random(3)]!;
  parts.splice(random(parts.length), random(3), ...Array.from({ length: random(3) }, () => pool[random(pool.length)]!));
  return parts.join('');
}

const INPUTS = {
  ...FORMAT_SAMPLES,
  'drbdsetup show': drbdsetupShow(0),
  'a quoted message': `It is like this:\n${Object.values(RUNNING_CLUSTER).join('').replace(/^/gm, '> ')}\nWhat is wrong here?\n`,
};

test.each(Object.entries(INPUTS))(
  'mutations of %s give a valid design or an error with a cause',
  (_, sample) => {
    const random = createRandom(20_261_226);
    let imported = 0;
    for (let run = 0; run < RUNS; run += 1) {
      let input = sample;
      for (let count = 1 + random(4); count > 0; count -= 1) input = mutate(input, random);
      // Some inputs are merged with other files, and their design is checked and compared. That takes far longer.
      const isDeep = run % (isFull && run < 5_000 ? 10 : 200) === 0;
      try {
        const result = tryImport(isDeep ? { 'oak/input': input, ...RUNNING_CLUSTER } : { input });
        if (!result.ok) {
          if (!result.error[0]?.message.endsWith('.')) throw new Error(JSON.stringify(result.error));
          continue;
        }
        imported += 1;
        const { design } = result.value;
        const loaded = engine.load(printDesign(design));
        if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
        if (isDeep) {
          expect(engine.analyze(design).findings.length).toBeGreaterThan(0);
          findDifferences({ design, isConfig: false }, { design: loaded.value, isConfig: true });
        }
      } catch (error) {
        throw new Error(`Run ${run} failed on ${JSON.stringify(input)}`, { cause: error });
      }
    }
    expect(imported).toBeGreaterThan(0);
  },
  600_000 + RUNS * 200,
);

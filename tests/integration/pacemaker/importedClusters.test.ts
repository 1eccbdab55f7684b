import { describe, expect, test } from 'vitest';
import { checkedFigures } from '../../docs/manual.ts';
import { readCorpus } from '../../import/corpus.ts';
import { importFiles } from '../../import/runningCluster.ts';
import { sharedSuite } from '../../support/shared.ts';
import { hasTools } from '../hasTools.ts';
import { compareWithPacemaker, type Outcome } from './importedClusters.ts';
import { randomCib } from './randomCib.ts';
import { everyNth, isFull, sample, sampleRuns } from '../../support/full.ts';

const SEEDS = Array.from({ length: sampleRuns(100, 7) }, (_, seed) => seed);

const compare = (name: string, cib: string) =>
  compareWithPacemaker(cib, importFiles({ [name]: cib }).design).map((outcome) => ({ ...outcome, name }));

function rowOf(clusters: number, outcomes: readonly Outcome[]): number[] {
  const count = (verdict: string, withCaveat = false) =>
    outcomes.filter((one) => one.verdict === verdict && (!withCaveat || one.caveats.length > 0)).length;
  return [
    clusters,
    outcomes.length,
    count('tie'),
    count('agrees'),
    count('agrees', true),
    count('disagrees'),
    count('disagrees', true),
  ];
}

/** `QUORATE_SEEDS=2000-2299` compares that range of random clusters as well. */
const [FIRST, LAST = FIRST] = process.env.QUORATE_SEEDS?.split('-').map(Number) ?? [];

if (FIRST !== undefined) {
  test('a range of seeds', { timeout: 3_600_000 }, () => {
    const seeds = Array.from({ length: LAST! - FIRST + 1 }, (_, at) => FIRST + at);
    const outcomes = seeds.flatMap((seed) => compare(`seed-${seed}.xml`, randomCib(seed)));
    const [, events, ties, agree, agreeWithCaveat, disagree, disagreeWithCaveat] = rowOf(seeds.length, outcomes);
    process.stdout.write(`${JSON.stringify({ events, ties, agree, agreeWithCaveat, disagree, disagreeWithCaveat })}\n`);
    expect(outcomes.filter(({ verdict, caveats }) => verdict === 'disagrees' && caveats.length === 0)).toEqual([]);
    expect(agreeWithCaveat).toBeLessThanOrEqual(agree! / 5);
  });
}

const suite = sharedSuite('imported clusters against crm_simulate', ['corpora']);

describe.skipIf(suite.isSkipped || !hasTools('crm_simulate'))(suite.title, () => {
  const all: Outcome[] = [];
  const rows: number[][] = [];

  test('every disagreement on a storage cluster of the corpus has a caveat', () => {
    const clusters = readCorpus().filter(
      ({ kind, verdict, text }) =>
        kind === 'cib' && verdict === 'yes' && /type="(Filesystem|drbd|LVM|LVM-activate)"/.test(text),
    );
    const files = sample(clusters, everyNth(12));
    const outcomes = files.flatMap(({ file, text }) => compare(file, text));
    all.push(...outcomes);
    rows.push(rowOf(files.length, outcomes));
    expect(outcomes.length).toBeGreaterThan(isFull ? 100 : files.length);
    expect(outcomes.filter(({ verdict, caveats }) => verdict === 'disagrees' && caveats.length === 0)).toEqual([]);
  });

  test('at least 95 % of the events in random clusters agree, and the others have a caveat', () => {
    const outcomes = SEEDS.flatMap((seed) => compare(`seed-${seed}.xml`, randomCib(seed)));
    all.push(...outcomes);
    rows.push(rowOf(SEEDS.length, outcomes));
    const decided = outcomes.filter(({ verdict }) => verdict !== 'tie');
    expect(decided.length).toBeGreaterThan(3 * SEEDS.length);
    expect(decided.filter(({ verdict }) => verdict === 'agrees').length / decided.length).toBeGreaterThanOrEqual(0.95);
    expect(outcomes.filter(({ verdict, caveats }) => verdict === 'disagrees' && caveats.length === 0)).toEqual([]);
  });

  test('a leftover constraint allows a node in an opt-in cluster', () => {
    expect(randomCib(197)).toMatch(/cli-prefer-g2" rsc="g2" node="ash"/);
    expect(compare('opt-in.xml', randomCib(197)).filter(({ verdict }) => verdict === 'disagrees')).toEqual([]);
  });

  if (isFull)
    test('95 % of all events agree, at most a fifth of those have a caveat, and the manual has the figures', () => {
      const agreeing = all.filter(({ verdict }) => verdict === 'agrees');
      expect(agreeing.length / all.filter(({ verdict }) => verdict !== 'tie').length).toBeGreaterThanOrEqual(0.95);
      expect(agreeing.filter(({ caveats }) => caveats.length > 0).length).toBeLessThanOrEqual(agreeing.length / 5);
      expect(checkedFigures('reference/import.md', 'tests/integration/pacemaker/importedClusters.test.ts')).toEqual(
        rows,
      );
    });
});

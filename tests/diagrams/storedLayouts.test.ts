import { expect, test } from 'vitest';
import { partsOf } from '../../src/diagram/drawing/parts.ts';
import { engine } from '../../src/engine/engine.ts';
import { readRankings, serializeRankings } from '../../src/platform/layout/storedLayouts.ts';
import { TEMPLATES } from './drawingOf.ts';
import { rankingsFor } from './tiledDrawingOf.ts';

const rankings = await rankingsFor(TEMPLATES.flatMap(([, design]) => partsOf(engine.draw(engine.analyze(design), []))));
const text = serializeRankings(rankings);

test('the app includes the current rankings of every template', async () => {
  expect(rankings.size).toBeGreaterThan(2);
  expect(readRankings(text)).toEqual(rankings);
  await expect(text).toMatchFileSnapshot('../../src/platform/layout/templateLayouts.json');
});

test.each([
  ['truncated', text.slice(0, -20)],
  ['of another shape', '{"dot":1}'],
  ['missing a rank', text.replaceAll(/,\[[\d,]*\]\]\]/g, ']]')],
])('stored rankings that are %s are ignored', (_what, damaged) => {
  expect(readRankings(damaged).size).toBe(0);
});

test('the stored text is limited in size', () => {
  const [[dot, ranking]] = rankings;
  const limited = serializeRankings(new Map(Array.from({ length: 2000 }, (_, at) => [`${dot}// ${at}`, ranking])));
  expect(limited.length).toBeLessThan(101_000);
  expect(readRankings(limited).get(`${dot}// 0`)).toEqual(ranking);
});

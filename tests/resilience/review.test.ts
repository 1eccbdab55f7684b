import { expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { reviewOf } from '../../src/document/review.ts';
import type { Section } from '../../src/formats/document.ts';
import { printDocumentText } from '../../src/formats/printers/printText.ts';
import { cutSetRows } from '../../src/formats/resilience/cutSetRows.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { designOf } from '../support/designOf.ts';

function review(design: Design, order: 1 | 2 = 2) {
  const analysis = engine.analyze(design);
  return reviewOf(engine, analysis, analyzeResilience(analysis, order), '2026-01-02');
}

const rowsOf = (sections: readonly Section[], title: string) =>
  sections
    .find((section) => section.title === title)!
    .blocks.flatMap((block) => (block.type === 'table' ? block.rows.slice(1) : []));

test('the first page has the verdict, the figures and three risks with their remedies', () => {
  const { subtitle, verdict, summary } = review({ ...designOf('drbd-two-sites'), goal: { maxDowntimeMinutes: 30 } });
  expect(subtitle).toContain('2026-01-02');
  expect(printDocumentText('', verdict)).toMatch(
    /The goal is not met: at most 30 min[^]*99\.98\d%[^]*no errors and no warnings/,
  );
  expect(rowsOf(summary, 'Availability and recovery')).toHaveLength(1);
  expect(rowsOf(summary, 'Largest risks')).toEqual([
    [
      'client network (single point of failure)',
      '53 min',
      'Connect the network through two switches, and each server to both with a bond.',
    ],
    ['client link of alice (single point of failure)', '11 min', 'Connect the server with a bond of two ports.'],
    ['alice', expect.any(String), expect.stringContaining('failover')],
  ]);
});

test('the verdict is qualified if pairs were not searched, or if the design has an error', () => {
  const design = { ...designOf('postgresql-drbd'), goal: { maxDowntimeMinutes: 100 } };
  const verdictOf = (...args: Parameters<typeof review>) => printDocumentText('', review(...args).verdict);
  expect(verdictOf(design)).toContain('The goal is met:');
  expect(verdictOf(design, 1)).toContain('met for single failures');
  expect(verdictOf(patchElement(design, elementsOf(design, 'cluster')[0].id, { fencing: 'off' }))).toContain('not met');
});

test('the details have the hosts with their sites, the bill of materials, and the cut sets last', () => {
  const { details } = review(designOf('drbd-two-sites'));
  expect(
    rowsOf(details, 'Hosts')
      .slice(0, 3)
      .map((row) => row.slice(0, 2)),
  ).toEqual([
    ['alice', 'North'],
    ['bob', 'South'],
    ['witness', 'East'],
  ]);
  expect(rowsOf(details, 'Bill of materials')).toEqual(
    expect.arrayContaining([
      ['Server', '3', 'alice, bob and witness'],
      ['Site', '3', 'East, North and South'],
      ['Network port', '8', 'alice, bob and witness'],
    ]),
  );
  expect(details.at(-1)).toMatchObject({ title: 'Appendix: minimal cut sets', startsPage: true });
});

test('each cut set is listed once, under the component that is in the most sets', () => {
  const cutSets = ['n', 'ab', 'ca', 'ad', 'bc'].map((ids) => ({
    elementIds: ids.split(''),
    status: ids === 'ad' ? ('split-brain' as const) : ('unavailable' as const),
    dependsOnOrder: ids === 'ca',
  }));
  expect(cutSetRows(cutSets, (id) => id)).toEqual([
    ['n', 'by itself', 'unavailable'],
    ['a', 'b; c*', 'unavailable'],
    ['a', 'd', 'split brain'],
    ['b', 'c', 'unavailable'],
  ]);
});

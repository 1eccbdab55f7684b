import { expect, test, vi } from 'vitest';
import { designOfPairs } from '../../bench/designs.ts';
import { claimsOn } from '../../src/core/claims/allocate.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { withElements } from '../../src/core/model/changedElements.ts';
import { engine } from '../../src/engine/engine.ts';
import { planEntry } from '../../src/hosts/planEntry.ts';
import { Server } from '../../src/kinds/common/index.ts';

vi.mock('../../src/core/claims/allocate.ts', { spy: true });
vi.mock('../../src/core/model/changedElements.ts', { spy: true });

function copiesToAddHosts(count: number): number {
  const design = designOfPairs(2);
  const rows = Array.from({ length: count }, (_, at) => `spare${at},10.0.1.${at + 1},/dev/sdb,1 TB,Rack 1,Spare`);
  const text = ['Hostname,Client IP,Data disk,Size,Rack,Notes', ...rows].join('\n');
  vi.clearAllMocks();
  const plan = planEntry(engine, design, [{ text }], sequentialIds(design.elements));
  expect(plan.problems).toEqual([]);
  expect(engine.analyze(plan.design).index.all(Server)).toHaveLength(count + 2);
  return vi.mocked(withElements).mock.calls.length;
}

test('a list of hosts copies the design no more often if it has more rows', () => {
  // The first list also builds the templates, to learn their example values.
  copiesToAddHosts(1);
  expect(copiesToAddHosts(100)).toBe(copiesToAddHosts(10));
});

function lookupsToPasteAll(servers: number): number {
  const design = designOfPairs(servers);
  const ids = Object.keys(design.elements).filter((id) => engine.nesting(design).node(id));
  const part = engine.copy(design, ids);
  vi.clearAllMocks();
  expect(engine.pasteVerdict(design, part, { into: undefined }).ok).toBe(true);
  return vi.mocked(claimsOn).mock.calls.length;
}

test('pasting ten times as much tries about ten times as many values', () => {
  expect(lookupsToPasteAll(100)).toBeLessThan(12 * lookupsToPasteAll(10));
});

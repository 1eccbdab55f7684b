import { expect, test } from 'vitest';
import type { Design } from '#core/model/design.ts';
import { viewsOf } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { hostTable } from '#hosts/hostTable.ts';
import { planHostChanges } from '#hosts/planHostChanges.ts';
import { templateNamed } from '#tests/diagrams/drawingOf.ts';
import { applied } from '#tests/support/offeredGestures.ts';

const template = templateNamed('drbd-single-primary');
const START: Design = { ...template, views: [{ ...template.view, name: 'Second' }] };
const titlesOf = (design: Design): string[] => viewsOf(design).map(({ titles }) => titles);

const cell = hostTable(engine, START).cells.find(
  ({ elementId, field }) => elementId === 'server-bob' && field === 'hostName',
);

test.each([
  ['Rename', { edit: engine.rename('server-bob', 'db2') }],
  ['the inspector', engine.fieldVerdict(START, 'server-bob', 'hostName', 'db2')],
  ['the host table', planHostChanges(engine, START, new Map([[cell.key, 'db2']]))],
])('after %s has named a server, all views title servers by name', (_way, verdict) => {
  const after = applied(START, verdict);
  expect(titlesOf(after)).toEqual(['names', 'names']);
  expect(engine.draw(engine.analyze(after), []).groups.map(({ label }) => label)).toEqual(['alice', 'db2']);
});

test('other edits keep the roles as titles', () => {
  const disk = Object.values(START.elements).find(({ type }) => type === 'disk');
  for (const verdict of [{ edit: engine.rename(disk.id, 'Mail') }, engine.dropVerdict(START, { new: 'server' })])
    expect(titlesOf(applied(START, verdict))).toEqual(['roles', 'roles']);
});

import { describe, expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { engine } from '#engine/engine.ts';
import type { Design } from '../model/design.ts';
import { diffDesigns } from './diffDesigns.ts';
import { patchElement, putElement } from './edit.ts';
import { orderSiblings } from './reorder.ts';
import { waiveFinding } from './waive.ts';

const base = change('drbd-single-primary', {})();
const newId = (type: string): string => type;

function diff(after: Design, before: Design = base) {
  return diffDesigns(engine.analyze(before).index, engine.analyze(after).index);
}

/** One line for each field that differs. */
function lines(after: Design, before: Design = base): string[] {
  return diff(after, before).flatMap(({ kind, name, fields }) =>
    fields.length === 0
      ? [`${kind} ${name}`]
      : fields.map(({ label, before: was = '-', after: is = '-' }) => `${kind} ${name}: ${label}: ${was} > ${is}`),
  );
}

describe('a changed field is formatted as the inspector shows it', () => {
  test.each([
    ['an option in words', 'drbd-kolab', { protocol: 'A' }, 'kolab: Protocol: C (synchronous) > A (asynchronous)'],
    ['a number as it is', 'drbd-kolab', { port: 7799 }, 'kolab: TCP port: 7788 > 7799'],
    ['a size with its unit', 'disk-alice-kolab', { size: 1024 ** 4 }, 'Data Disk of alice: Size: 500 GiB > 1 TiB'],
    ['the name', 'drbd-kolab', { name: 'mail' }, 'mail: Name: kolab > mail'],
    ['a field that is cleared', 'server-alice', { memory: undefined }, undefined],
  ])('%s', (_what, id, fields, expected) => {
    expect(base.elements[id]).toBeDefined();
    const after = patchElement(base, id, fields);
    expect(lines(after)).toEqual(expected === undefined ? [] : [`changed ${expected}`]);
  });

  test('a reference by the name and the place of what it points to', () => {
    const replica = Object.values(base.elements).find(({ id }) => id === 'drbd-kolab-alice');
    const after = patchElement(base, 'drbd-kolab-alice', { serverId: 'server-bob' });
    expect(replica).toBeDefined();
    expect(lines(after).join()).toMatch(/Server: .*alice.* > .*bob/i);
  });

  test('rows with their columns', () => {
    const after = patchElement(base, 'drbd-kolab-alice', { disks: [] });
    expect(lines(after)).toEqual([expect.stringMatching(/: .*Volume .*, .*Disk.* in .* > none$/)]);
  });
});

test('the same values written in another order are no change', () => {
  const element = base.elements['drbd-kolab-alice'];
  const turned = Object.fromEntries(Object.entries(element ?? {}).reverse()) as unknown as NonNullable<typeof element>;
  expect(diff(putElement(base, turned))).toEqual([]);
});

test('added elements come with what is set in them, removed ones by name alone', () => {
  const added = diff(base, engine.remove(base, ['disk-alice-kolab'])).filter(({ kind }) => kind === 'added');
  expect(added.find(({ elementId }) => elementId === 'disk-alice-kolab')).toMatchObject({
    typeLabel: 'Disk',
    fields: expect.arrayContaining([{ label: 'Size', before: undefined, after: '500 GiB' }]) as unknown,
  });
  expect(added.flatMap(({ fields }) => fields).every(({ after }) => after !== undefined)).toBe(true);
  const removed = diff(engine.remove(base, ['disk-alice-kolab'])).filter(({ kind }) => kind === 'removed');
  expect(removed.map(({ elementId }) => elementId)).toContain('disk-alice-kolab');
  expect(removed.every(({ fields }) => fields.length === 0)).toBe(true);
});

test('waivers are listed with their element', () => {
  const waived = waiveFinding({ ruleId: 'drbd/x', elementId: 'drbd-kolab' }, 'a lab')(base, newId);
  expect(lines(waived)).toEqual(['changed kolab: Waiver of drbd/x: - > a lab']);
  expect(lines(base, waived)).toEqual(['changed kolab: Waiver of drbd/x: a lab > -']);
});

test('the settings of the design come first', () => {
  const after = { ...patchElement(base, 'drbd-kolab', { port: 7799 }), profile: 'lab' as const };
  expect(lines(after)).toEqual(['changed Design: Profile: Production > Lab', 'changed kolab: TCP port: 7788 > 7799']);
});

test('a design does not differ from itself', () => {
  expect(diff(base)).toEqual([]);
});

test('a reordering lists only the moved elements, even if ranks have gaps', () => {
  const ids = ['a', 'b', 'c', 'd'];
  const four = ids.reduce<Design>(
    (design, id, at) =>
      putElement(design, { id, type: 'network', name: id, order: 100 + 3 * at, cidr: '', purpose: 'client' } as never),
    base,
  );
  const after = orderSiblings(['d', 'a', 'b', 'c'])(four, newId);
  expect(lines(after, four)).toEqual([expect.stringMatching(/^changed d: Order: \d+ > \d+$/)]);
});

test('the diagram view is a setting of the design', () => {
  const view = {
    ...base.view,
    direction: 'TB',
    lines: 'angular',
    hiddenLayers: [...base.view.hiddenLayers.slice(1), 'new-layer'],
  } as const;
  expect(lines({ ...base, view })).toEqual([
    'changed Design: Direction: Left to right > Top to bottom',
    'changed Design: Line style: Curved > Angular',
    'changed Design: Hidden layers: - > new layer',
    expect.stringMatching(/^changed Design: Restored layers: - > \w+/),
  ]);
});

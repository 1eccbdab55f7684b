import { describe, expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';
import { hiding } from './importedDot.ts';

const SWITCHES = ['switch-1', 'switch-2'];

function withSwitches(template: string, networkId: string): Design {
  const design = hiding(templateNamed(template), []);
  let count = 0;
  const action = engine.actions(design, networkId).find(({ id }) => id === 'add-switches')!;
  return action.edit(design, () => `switch-${(count += 1)}`);
}

describe.each([
  ['inside a cluster', 'drbd-single-primary', 'network-replication'],
  ['between tiers', 'nas', 'network-storage'],
])('the switches of a network %s', (_where, template, networkId) => {
  const design = withSwitches(template, networkId);

  test('are side by side on its line in the workbench style', async () => {
    const { items } = await drawingOf(design);
    const network = items.find(({ elementId, bus }) => elementId === networkId && bus)!;
    const [[, y], [end]] = network.bus!;
    let right = network.frame!.x + network.frame!.width;
    for (const id of SWITCHES) {
      const [only, ...others] = items.filter(({ elementId }) => elementId === id);
      const frame = only!.frame!;
      expect(others).toEqual([]);
      expect(frame.x).toBeGreaterThan(right);
      expect(Math.abs(frame.y + frame.height / 2 - y)).toBeLessThanOrEqual(frame.height / 2 + 3);
      right = frame.x + frame.width;
    }
    expect(right).toBeLessThan(end);
  });

  test('have a line to it in the docs style', async () => {
    const { items } = await drawingOf(design, [], 'docs');
    const lines = items.filter(({ connector }) => connector?.toKey === `box ${networkId}`);
    expect(lines.map(({ connector }) => connector?.fromKey)).toEqual(SWITCHES.map((id) => `box ${id}`));
  });

  test('show a failure, and are named in DOT', async () => {
    const { items } = await drawingOf(design, ['switch-1']);
    const labels = SWITCHES.map((id) => items.find(({ elementId }) => elementId === id)?.label);
    expect(labels.map((label) => label?.includes('failed'))).toEqual([true, false]);
  });

  test('name it while networks are hidden', async () => {
    const { items } = await drawingOf(hiding(design, ['networks']));
    const texts = items.filter(({ elementId }) => elementId === 'switch-1').flatMap(({ shapes }) => shapes);
    expect(JSON.stringify(texts)).toContain(`on ${design.elements[networkId]!.name}`);
  });
});

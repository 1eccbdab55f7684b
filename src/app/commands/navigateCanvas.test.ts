import { expect, test } from 'vitest';
import { engine } from '../../engine/engine.ts';
import { navigateCanvas } from './navigateCanvas.ts';

const tree = engine.canvas(engine.fromTemplate('drbd-single-primary') ?? engine.newDesign('x'));

test.each([
  ['ArrowRight', 'cluster-kolab', 'server-alice'],
  ['ArrowLeft', 'disk-alice-os', 'server-alice'],
  ['ArrowLeft', 'server-alice', 'cluster-kolab'],
  ['ArrowDown', 'server-alice', 'disk-alice-os'],
  ['ArrowUp', 'disk-alice-os', 'server-alice'],
  ['Home', 'disk-alice-os', tree.roots[0]?.id],
  ['End', 'disk-alice-os', tree.roots.at(-1)?.id],
  ['x', 'disk-alice-os', undefined],
])('%s leads from %s to %s', (key, from, expected) => {
  expect(navigateCanvas(tree, from, key)).toBe(expected);
});

test('from nowhere it begins at the first box', () => {
  expect(navigateCanvas(tree, undefined, 'ArrowDown')).toBe(tree.roots[0]?.id);
});

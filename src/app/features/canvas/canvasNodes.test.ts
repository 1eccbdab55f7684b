import { expect, test } from 'vitest';
import { layoutCanvas } from '../../../diagram/canvas/layoutCanvas.ts';
import { engine } from '../../../engine/engine.ts';
import { boxNodes } from './canvasNodes.ts';

test('a mount that has moved to another server is away from where it is drawn', () => {
  const design = engine.fromTemplate('drbd-cross-link') ?? engine.newDesign('no template');
  const { boxes } = layoutCanvas(engine.canvas(design));
  const awayAfter = (events: Parameters<typeof engine.analyze>[1]): string[] =>
    boxNodes(engine.analyze(design, events), boxes)
      .filter(({ data }) => data.isAway)
      .map(({ data }) => data.element.name);
  expect(awayAfter([])).toEqual([]);
  expect(awayAfter([{ type: 'fail', elementId: 'server-alice' }])).toContain('/srv/ldap');
});

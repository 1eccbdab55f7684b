import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { partsOf } from '../../src/diagram/drawing/parts.ts';
import { engine } from '../../src/engine/engine.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';

test.each([
  ['workbench', 'TB', 'y', 'height'],
  ['workbench', 'LR', 'x', 'width'],
  ['docs', 'TB', 'y', 'height'],
])('in the %s style, a chain of dependencies runs %s', async (style, direction, axis, size) => {
  const design = patchView(templateNamed('web-application'), {
    direction,
    workbenchDirection: direction,
    autoDirection: undefined,
    pageWidth: undefined,
  });
  const { items } = await drawingOf(design, [], style);
  const frames = ['box-users', 'box-firewall', 'server-lb1', 'server-web1', 'filer', 'box-backup'].map(
    (id) => items.find(({ elementId, frame }) => frame && elementId === id).frame,
  );
  frames.slice(1).forEach((frame, at) => expect(frame[axis]).toBeGreaterThan(frames[at][axis] + frames[at][size]));
});

describe('changes that move nothing', () => {
  const graphsOf = (design, events) => partsOf(engine.draw(engine.analyze(design, events))).map(({ graph }) => graph);

  test('a failover in a diagram without services keeps every size', () => {
    const nodesOf = (events) => graphsOf(templateNamed('drbd-single-primary'), events).map(({ nodes }) => nodes);
    expect(nodesOf([{ type: 'fail', elementId: 'server-alice' }])).toEqual(nodesOf());
  });

  test.each([
    ['drbd-dual-primary', 'disk-alice-data', 'Mail store'],
    ['web-application', 'box-users', 'People'],
  ])('in %s, a new name of about the same length needs no new layout', (template, id, name) => {
    const design = templateNamed(template);
    expect(graphsOf(patchElement(design, id, { name }))).toEqual(graphsOf(design));
  });
});

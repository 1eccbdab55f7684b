import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { partsOf } from '../../src/diagram/drawing/parts.ts';
import { engine } from '../../src/engine/engine.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';

/** The rows of a figure's ellipses, each with its frame and fill. */
async function rowsOf(id) {
  const { items } = await drawingOf(templateNamed(id), [], 'docs');
  const textOf = (item) => item?.shapes.find(({ tag }) => tag === 'text').text;
  const colors = { '#3ddc55': 'green', '#ff5c5c': 'red' };
  const boxes = items
    .filter(({ kind }) => kind === 'box')
    .sort((a, b) => a.frame.y - b.frame.y || a.frame.x - b.frame.x);
  for (const { connector } of items.filter(({ kind }) => kind === 'arrow')) {
    const [[x, y], ...rest] = connector.points;
    expect(
      rest.map((end) => end[0] === x || end[1] === y),
      'one straight line',
    ).toEqual([true]);
  }
  return [...new Set(boxes.map(({ frame }) => frame.y))].map((y) =>
    boxes
      .filter(({ frame }) => frame.y === y)
      .map((box) =>
        [textOf(items.find(({ key }) => key === box.parentKey)), textOf(box), colors[box.shapes[0].fill]]
          .filter(Boolean)
          .join(' '),
      ),
  );
}

test.each([
  [
    'drbd-single-primary',
    [
      ['Master OS Disk green', 'Slave OS Disk green'],
      ['Master Data Disk green', 'Slave Data Disk red'],
    ],
  ],
  [
    'drbd-cross-link',
    [
      ['Master OS Disk green', 'Slave OS Disk green'],
      ['Master Data Disk red', 'Slave Data Disk green', 'IMAP?'],
      ['LDAP?', 'Master Data Disk green', 'Slave Data Disk red'],
    ],
  ],
  [
    'glusterfs',
    [
      ['Kolab Server 1 OS Disk', 'Kolab Server 2 OS Disk'],
      ['Kolab Server 1 GFS Mount', 'Kolab Server 2 GFS Mount'],
      ['GlusterFS Node 1 OS Disk', 'GlusterFS Node 2 OS Disk'],
      ['GlusterFS Node 1 Data Disk', 'GlusterFS Node 2 Data Disk'],
    ],
  ],
])('the Kolab figure %s keeps its rows, colors and straight lines', async (id, rows) => {
  expect(await rowsOf(id)).toEqual(rows);
});

describe.each(['workbench', 'docs'])('in the %s style', (style) => {
  test.each([
    ['TB', 'y', 'height'],
    ['LR', 'x', 'width'],
  ])('a chain of dependencies runs %s', async (direction, axis, size) => {
    const design = patchView(templateNamed('web-application'), {
      direction,
      workbenchDirection: direction,
      autoDirection: undefined,
    });
    const { items } = await drawingOf(design, [], style);
    const frames = ['box-users', 'box-firewall', 'server-lb1', 'server-web1', 'filer', 'box-backup'].map(
      (id) => items.find(({ elementId, frame }) => frame && elementId === id).frame,
    );
    frames.slice(1).forEach((frame, at) => expect(frame[axis]).toBeGreaterThan(frames[at][axis] + frames[at][size]));
  });
});

describe('changes that move nothing', () => {
  const graphsOf = (design, events) =>
    partsOf(engine.draw(engine.analyze(design, events)), 'workbench').map(({ graph }) => graph);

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

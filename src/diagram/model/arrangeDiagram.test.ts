import { expect, test } from 'vitest';
import { engine } from '../../engine/engine.ts';
import type { Template } from '../../templates/template.ts';
import { groupware } from '../../templates/production/groupware.ts';
import { HIDDEN_LAYERS } from '../../templates/production/layers.ts';
import { arrangeDiagram } from './arrangeDiagram.ts';
import type { Diagram } from './diagram.ts';

function diagramOf(id: string): Diagram {
  const template = engine.templates.find((candidate) => candidate.id === id);
  if (!template) throw new Error(`no template ${id}`);
  return diagramFrom(template);
}

function diagramFrom(template: Template): Diagram {
  return engine.draw(engine.analyze(engine.startFrom(template)));
}

test('the docs style keeps services beside their servers, as the Kolab documentation draws them', () => {
  const diagram = diagramOf('drbd-dual-primary');
  expect(arrangeDiagram(diagram, 'docs')).toBe(diagram);
});

test('the workbench style stacks a server: a service above its mount, and that above its disk', () => {
  const { columns, boxes } = arrangeDiagram(diagramOf('drbd-dual-primary'), 'workbench');
  expect(columns?.map(({ elementIds }) => elementIds)).toEqual([
    ['disk-alice-os', 'service-ldap', 'mount-alice-srv-data', 'disk-alice-data'],
    ['disk-bob-os', 'service-imap', 'mount-bob-srv-data', 'disk-bob-data'],
  ]);
  expect(boxes.every(({ parentId }) => parentId !== undefined)).toBe(true);
});

test('servers that replicate to each other begin at one height', () => {
  const { levels } = arrangeDiagram(diagramOf('drbd-cross-link'), 'workbench');
  expect(levels).toEqual([['disk-alice-os', 'disk-bob-os']]);
});

test('several services of one mount stand in a column beside it, and lines to others pass them', () => {
  const {
    columns = [],
    arrows,
    boxes,
  } = arrangeDiagram(diagramFrom({ ...groupware, view: { hiddenLayers: HIDDEN_LAYERS } }), 'workbench');
  const labels = new Map(boxes.map((box) => [box.elementId, box.label]));
  const named = columns.map(({ elementIds }) => elementIds.map((id) => labels.get(id)));
  expect(named).toContainEqual(['IMAP', 'SMTP']);
  expect(named).toContainEqual(['Database', 'LDAP']);
  const archives = arrows.filter(({ from, meaning }) => labels.get(from) === 'Archive' && meaning === 'use');
  expect(new Set(archives.map(({ reach }) => reach))).toEqual(new Set([2, undefined]));
});

test('from top to bottom copies stand side by side', () => {
  const diagram = diagramOf('drbd-single-primary');
  const { arrows } = arrangeDiagram({ ...diagram, direction: 'TB' }, 'workbench');
  expect(arrows.map(({ sideBySide }) => sideBySide)).toEqual([true]);
});

test('a pool stands below the servers that use it, each above one of its own', () => {
  const { arrows } = arrangeDiagram(diagramOf('glusterfs'), 'workbench');
  const uses = arrows.filter(({ isAbove }) => isAbove);
  expect(uses.map(({ to }) => to)).toEqual(['disk-gluster1-os', 'disk-gluster2-os']);
});

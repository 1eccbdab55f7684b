import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { plainMeaning } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { DrawingItem } from '../../src/diagram/drawing/drawing.ts';
import type { DrawingStyle } from '../../src/diagram/model/theme.ts';
import { engine } from '../../src/engine/engine.ts';
import { everyNth, sample } from '../support/full.ts';
import { templateNamed } from './drawingOf.ts';
import { exportDot, hiding, importedDot } from './importedDot.ts';
import { tiledDrawingOf } from './tiledDrawingOf.ts';

const LAYERS = engine.kinds.flatMap((kind) => kind.layers.map(({ id }) => id));
const EMPTY = hiding(engine.newDesign('Empty'), LAYERS);
let count = 0;

interface Addition {
  readonly design: Design;
  readonly ids: readonly string[];
}

function drop(design: Design, item: string, targetId?: string): Addition | undefined {
  const verdict = engine.dropVerdict(design, { new: item }, targetId);
  if (!verdict.ok) return undefined;
  const after = (plainMeaning(verdict) ?? verdict).edit(design, (type) => `${type}-new-${(count += 1)}`);
  return { design: after, ids: Object.keys(after.elements).filter((id) => !Object.hasOwn(design.elements, id)) };
}

async function itemsOf(
  design: Design,
  ids: readonly string[],
  style: DrawingStyle,
): Promise<(DrawingItem | undefined)[]> {
  const drawing = await tiledDrawingOf(engine.drawSections(engine.analyze(design)), [], style);
  return ids.map((id) => drawing.locate(id)?.item);
}

const STARTS = [
  EMPTY,
  ...['drbd-single-primary', 'glusterfs', 'san', 'nas'].map((id) => hiding(templateNamed(id), LAYERS)),
];

/** The item dropped onto the background, and onto one element of each type that accepts it. */
function additionsOf(item: string): Addition[] {
  const byTarget = new Map<string | undefined, Addition>();
  for (const start of [...STARTS, drop(EMPTY, 'site')!.design, drop(STARTS[1]!, 'disk-data', 'server-alice')!.design]) {
    for (const target of [undefined, ...Object.values(start.elements)]) {
      const addition = byTarget.has(target?.type) ? undefined : drop(start, item, target?.id);
      if (addition) byTarget.set(target?.type, addition);
    }
  }
  return [...byTarget.values()];
}

/** These have no box. They are shown by a line, or by the element that they belong to. */
const WITHOUT_BOX = /^(address|filesystem|.*member|.*peer|.*brick|drbd-.*|san-(path|initiator))$/;

describe.each<DrawingStyle>(['workbench', 'docs'])('in the %s style', (style) => {
  test.each(engine.palette.map(({ id }) => id))('a new %s is drawn once it is revealed', async (item) => {
    const additions = additionsOf(item);
    expect(additions).not.toEqual([]);
    for (const { design, ids } of sample(additions, everyNth(6))) {
      for (const id of ids) {
        const [drawn] = await itemsOf(engine.reveal(design, [id]), [id], style);
        expect(drawn?.frame ?? drawn?.connector, id).toBeDefined();
        if (WITHOUT_BOX.test(design.elements[id]!.type)) continue;
        // In the docs style, a GlusterFS volume is a box only until a client mounts it.
        const isMounted = Object.values(design.elements).some(({ sourceId }) => sourceId === id);
        if (style === 'docs' && design.elements[id]!.type === 'gluster-volume' && isMounted) continue;
        expect([drawn?.elementId, ...(drawn?.alsoIds ?? [])]).toContain(id);
        expect(drawn?.frame, id).toBeDefined();
      }
    }
  });

  test('a cluster over two sites has a frame, even if other servers share the sites', async () => {
    const start = templateNamed('drbd-two-sites');
    const { index } = engine.analyze(start);
    const clusterId = index.elements.find(({ type }) => type === 'cluster')!.id;
    const shared = index.elements
      .filter(({ type }) => type === 'site')
      .reduce((design, { id }) => drop(design, 'server', id)!.design, start);
    for (const design of [start, shared]) {
      const [drawn] = await itemsOf(hiding(design, []), [clusterId], style);
      expect(drawn).toMatchObject({ elementId: clusterId, frame: expect.anything() });
    }
  });

  test('a DOT export with empty containers can be imported', async () => {
    const design = ['site', 'cluster', 'gluster-volume', 'network'].reduce(
      (before, item) => drop(before, item)!.design,
      templateNamed('drbd-single-primary'),
    );
    const imported = await importedDot(exportDot(hiding(design, []), style));
    const types = Object.values(imported.design.elements).map(({ type }) => type);
    expect(types.filter((type) => type === 'server' || type === 'service')).toEqual(
      Object.values(
        (await importedDot(exportDot(hiding(templateNamed('drbd-single-primary'), []), style))).design.elements,
      )
        .map(({ type }) => type)
        .filter((type) => type === 'server' || type === 'service'),
    );
  });
});

test.each<[string, readonly string[]]>([
  ['server', []],
  ['drbd-resource', []],
  ['cluster', ['clusters']],
  ['mount', ['details', 'mounts']],
  ['fence-device', ['fence-devices']],
  ['floating-address', ['floating-addresses']],
  ['network', ['networks']],
  ['address', ['networks', 'addresses']],
])('revealing a %s shows only the layers %j', (type, layers) => {
  const design = STARTS[1]!;
  const { id } = Object.values(design.elements).find((element) => element.type === type)!;
  const revealed = engine.reveal(design, [id]);
  expect(LAYERS.filter((layer) => !revealed.view.hiddenLayers.includes(layer))).toEqual(layers);
  expect(engine.reveal(revealed, [id, 'unknown'])).toBe(revealed);
});

test('a disk is revealed by the layer of its purpose', () => {
  const design = STARTS[1]!;
  const { id } = Object.values(design.elements).find((one) => 'purpose' in one && one.purpose === 'os')!;
  expect(engine.reveal(design, [id]).view.hiddenLayers).not.toContain('os-disks');
  const data = patchElement(design, id, { purpose: 'data' });
  expect(engine.reveal(data, [id]).view.hiddenLayers).toEqual(LAYERS.filter((layer) => layer !== 'details'));
});

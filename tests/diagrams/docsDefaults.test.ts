import { describe, expect, test } from 'vitest';
import { patchView } from '../../src/core/edits/patchView.ts';
import { FIXED_VIEW, type Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { Diagram } from '../../src/diagram/model/diagram.ts';
import { setLayersShown, withHiddenLayers } from '../../src/diagram/model/setLayers.ts';
import { engine } from '../../src/engine/engine.ts';
import { DRAWN } from './drawnDesigns.ts';
import { exportDot, importedDot, topologyOf } from './importedDot.ts';

const draw = (design: Design): Diagram => engine.draw(engine.analyze(design), []);
const shapesOf = (design: Design): string[] => [...new Set(draw(design).boxes.map(({ shape }) => shape))].sort();
const idOf = (design: Design, type: string): string =>
  Object.values(design.elements).find((one) => one.type === type)!.id;

describe('a design without diagram settings', () => {
  test.each([
    ['pair', ['disk'], ['disk']],
    ['cross-link', ['disk', 'mount', 'service'], ['disk', 'service']],
    ['gluster', ['disk', 'mount', 'volume'], ['disk', 'mount']],
    ['iscsi', ['controller', 'lun', 'mount', 'switch'], ['controller', 'disk', 'lun', 'mount', 'switch']],
    ['nas', ['export', 'mount', 'service'], ['disk', 'export', 'mount', 'service']],
  ] as const)('%s runs from top to bottom, and shows %j, or %j in the Kolab look', (id, modern, kolab) => {
    const [design, brief] = [DRAWN[id], { ...DRAWN[id], look: 'kolab' } as const];
    expect([draw(design).direction, shapesOf(design), shapesOf(brief)]).toEqual(['TB', modern, kolab]);
  });

  test('has the frames of the GlusterFS figure', () => {
    const { groups } = draw(DRAWN.gluster);
    expect(groups.map(({ shape }) => shape)).toEqual(['pool', 'server', 'server', 'cluster', 'server', 'server']);
  });

  test('shows everything in the workbench style', () => {
    expect(engine.hiddenLayers(DRAWN.gluster, 'workbench')).toEqual([]);
    expect(draw(DRAWN.gluster).cards.cards.map(({ role }) => role)).toContain('network');
  });

  test('keeps the defaults in a file', () => {
    expect(engine.load(printDesign(DRAWN.gluster))).toMatchObject({ value: { view: DRAWN.gluster.view } });
  });

  test('shows a GlusterFS volume without clients in the Kolab look too, and imports it from DOT', async () => {
    const mounts = Object.values(DRAWN.gluster.elements).filter(({ type }) => type === 'mount');
    const unmounted = engine.remove(
      { ...DRAWN.gluster, look: 'kolab' },
      mounts.map(({ id }) => id),
    );
    expect(shapesOf(unmounted)).toEqual(['disk', 'volume']);
    const { design, problems } = await importedDot(exportDot(unmounted, 'docs'));
    expect(topologyOf(design).gluster).toEqual(topologyOf(unmounted).gluster);
    expect(problems.filter((problem) => problem.includes('gv0'))).toEqual([]);
  });
});

describe('stored settings', () => {
  const design = { ...DRAWN['cross-link'], look: 'kolab' } as const;

  test('apply in full to a file without the optional fields', () => {
    const stored = { ...DRAWN.gluster, view: FIXED_VIEW };
    expect([draw(stored).direction, engine.hiddenLayers(stored, 'docs')]).toEqual(['LR', []]);
  });

  test('override one default at a time', () => {
    expect(shapesOf(setLayersShown(design, ['fence-devices'], true))).toEqual(['disk', 'fence', 'service']);
    expect(shapesOf(setLayersShown(design, ['service-ldap', 'service-imap'], false))).toEqual(['disk']);
    const turned = patchView(design, { direction: 'LR', autoDirection: undefined });
    expect([draw(turned).direction, shapesOf(turned)]).toEqual(['LR', shapesOf(design)]);
  });

  test('override all default layers with a preset view', () => {
    expect(engine.hiddenLayers(withHiddenLayers(design, []), 'docs')).toEqual([]);
  });

  test('are changed by revealing an element only in the docs style', () => {
    const id = idOf(design, 'fence-device');
    expect(engine.reveal(design, [id], 'workbench')).toBe(design);
    expect(shapesOf(engine.reveal(design, [id], 'docs'))).toEqual(['disk', 'fence', 'service']);
  });
});

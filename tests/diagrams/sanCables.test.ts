import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { SanController, SanPath } from '../../src/kinds/san/index.ts';
import { sanCluster } from '../../src/templates/wizards/sanCluster.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';
import { DRAWN } from './drawnDesigns.ts';
import { fromWizard } from './generatedDesigns.ts';

const DESIGNS = Object.entries({
  san: templateNamed('san'),
  'san-fabrics': templateNamed('san-fabrics'),
  'drawn iSCSI': DRAWN.iscsi,
  'drawn Fibre Channel': DRAWN['fibre-channel'],
});

test.each(
  DESIGNS.flatMap(([id, design]) => (['workbench', 'docs'] as const).map((style) => [id, style, design] as const)),
)(
  '%s in the %s style has a line from each server to both switches, and from there to the controllers',
  async (_id, style, design) => {
    const { items } = await drawingOf(design, [], style);
    const idOf = (key: string) => items.find((item) => item.key === key)?.elementId;
    const lines = items.flatMap(({ connector }) =>
      connector ? [[idOf(connector.fromKey), idOf(connector.toKey)]] : [],
    );
    const { index } = engine.analyze(design);
    const paths = index.all(SanPath);
    expect(new Set(paths.map(({ switchId }) => switchId)).size).toBe(2);
    for (const { serverId, switchId, controllerId } of paths) {
      // In the Graphviz style, the line that all servers of a cluster have starts at its frame.
      const { parentKey } = items.find(({ key }) => key === `group ${serverId}`)!;
      expect(lines).toContainEqual([style === 'docs' ? idOf(parentKey!) : serverId, switchId]);
      // On a card, the controllers are rows in the color of their switch.
      expect(lines).toContainEqual([
        switchId,
        style === 'docs' ? controllerId : index.find(SanController, controllerId)!.arrayId,
      ]);
    }
  },
);

test.each([
  [6, 12],
  [7, 2],
])('a cluster of %i servers has %i lines to its switches in the workbench style', async (servers, count) => {
  const { items } = await drawingOf(fromWizard(sanCluster, { servers, luns: 1 }));
  expect(items.filter(({ kind, label }) => kind === 'arrow' && / to Switch [AB]$/.test(label))).toHaveLength(count);
});

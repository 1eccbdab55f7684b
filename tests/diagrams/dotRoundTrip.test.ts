import { describe, expect, test } from 'vitest';
import { setAppearance } from '../../src/core/edits/setAppearance.ts';
import { isRelation } from '../../src/diagram/model/cardDiagram.ts';
import type { Design } from '../../src/core/model/design.ts';
import { layersHiddenIn, PRESET_NAMES } from '../../src/diagram/model/layerPresets.ts';
import { engine } from '../../src/engine/engine.ts';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import { readDot } from '../../src/platform/layout/readDot.ts';
import { crosswiseNfs, kernelNfsOnLun } from '../support/nfsDesigns.ts';
import { reactorCrossLinkDesign, reactorThreeReplicaDesign } from '../support/reactorDesigns.ts';
import { SHARED_VOLUME_DESIGNS } from '../support/sharedVolumeDesigns.ts';
import { canonicalGraph } from './canonicalGraph.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { generatedDesigns } from './generatedDesigns.ts';
import { exportDot, hiding, importedDot, topologyOf } from './importedDot.ts';
import { everyNth, sample } from '../support/full.ts';

const NOT_IMPORTED = ['fence-devices', 'failure-domains'];

/** Everything that an export shows, without ids and layout. It does not use the code of the import. */
async function shownBy(design: Design): Promise<unknown> {
  // Invisible nodes are named after the id of their server.
  const graph = await readDot(
    exportDot(design).replace(/"filler-([^"]+)"/g, (_, id: string) => `"below ${design.elements[id]?.name}"`),
  );
  if (!graph.ok) throw new Error(graph.error);
  return canonicalGraph(graph.value);
}

function errorsOf(design: Design): string[] {
  return engine.analyze(design).findings.flatMap(({ severity, ruleId }) => (severity === 'error' ? [ruleId] : []));
}

describe.each(TEMPLATES.map(([id]) => id))('%s', (id) => {
  const template = templateNamed(id);

  test('is imported the same with colors on everything and labels on its lines', async () => {
    const { arrows, cards } = engine.draw(engine.analyze(template));
    const lineIds = [...arrows, ...cards.links].filter((line) => !isRelation(line)).map((line) => line.id);
    const colored = setAppearance(template, Object.keys(template.elements), { color: '#8a55c4' });
    const [plain, tidied] = await Promise.all(
      [template, setAppearance(colored, lineIds, { label: 'Own text' })].map((one) => importedDot(exportDot(one))),
    );
    expect([topologyOf(tidied.design), tidied.problems]).toEqual([topologyOf(plain.design), plain.problems]);
  });

  test('is drawn the same after export and import', async () => {
    const { design } = await importedDot(exportDot(template));
    expect(await shownBy(design)).toEqual(await shownBy(template));
  });

  test('imports without new errors, and without skipping anything', async () => {
    const { design, problems } = await importedDot(exportDot(template));
    expect(errorsOf(design).filter((rule) => !errorsOf(template).includes(rule))).toEqual([]);
    expect(problems.filter((problem) => /not imported|not recognized|was used|class=/i.test(problem))).toEqual([]);
  });

  test('keeps its topology with all layers shown', async () => {
    const { design, problems } = await importedDot(exportDot(hiding(template, [])));
    expect(topologyOf(design)).toEqual(topologyOf(template));
    const hasFencing = engine.analyze(template).index.all(FenceDevice).length > 0;
    expect(problems.some((problem) => problem.includes('Fence devices are not imported'))).toBe(hasFencing);
  });

  test('keeps its networks and addresses', async () => {
    const shown = hiding(template, NOT_IMPORTED);
    const { design } = await importedDot(exportDot(shown));
    const addresses = (one: Design): string[] =>
      Object.values(one.elements).flatMap((element) =>
        element.type.endsWith('address') && 'ip' in element ? [String(element.ip)] : [],
      );
    expect(addresses(design)).toEqual(expect.arrayContaining(addresses(template)));
  });

  test.each(sample(PRESET_NAMES, everyNth(PRESET_NAMES.length, id.length)))(
    'keeps its servers and replication in the view "%s"',
    async (view) => {
      const layers = engine.kinds.flatMap((kind) => kind.layers);
      const { design } = await importedDot(exportDot(hiding(template, layersHiddenIn(view, layers))));
      const { servers, drbd, gluster, luns, exports } = topologyOf(template);
      expect(topologyOf(design)).toMatchObject({ servers, drbd, gluster, luns, exports });
    },
  );
});

const OTHER_DESIGNS: readonly (readonly [string, Design])[] = [
  ...Object.entries({
    ...SHARED_VOLUME_DESIGNS,
    crosswiseNfs,
    kernelNfsOnLun,
    reactorCrossLinkDesign,
    reactorThreeReplicaDesign,
  }).map(([name, make]) => [name, make()] as const),
  ...generatedDesigns(30, 1).map((design, at) => [`generated design ${at}`, design] as const),
];

test.each(sample(OTHER_DESIGNS, everyNth(3)))('%s keeps its topology', async (_name, original) => {
  const { view } = hiding(original, []);
  const { design } = await importedDot(exportDot({ ...original, view: { ...view, clients: 'separate' } }));
  expect(topologyOf(design)).toEqual(topologyOf(original));
});

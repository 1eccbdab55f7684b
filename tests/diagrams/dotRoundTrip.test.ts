import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { putElements } from '../../src/core/edits/edit.ts';
import { setAppearance } from '../../src/core/edits/setAppearance.ts';
import { isRelation } from '../../src/diagram/model/cardDiagram.ts';
import type { Design } from '../../src/core/model/design.ts';
import { LOOK_NAMES, lookChoiceOf } from '../../src/core/model/look.ts';
import { LOOKS } from '../../src/diagram/model/docsLook.ts';
import { layersHiddenIn, PRESET_NAMES } from '../../src/diagram/model/layerPresets.ts';
import { engine } from '../../src/engine/engine.ts';
import { FenceDevice } from '../../src/kinds/cluster/index.ts';
import { Mount } from '../../src/kinds/common/index.ts';
import { readDot } from '../../src/platform/layout/readDot.ts';
import { GlusterVolume } from '../../src/kinds/gluster/index.ts';
import { loadValid } from '../support/annotatedDesign.ts';
import { trialDesign } from '../support/caseDesigns.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';
import { crosswiseNfs, kernelNfsOnLun } from '../support/nfsDesigns.ts';
import { reactorCrossLinkDesign, reactorThreeReplicaDesign } from '../support/reactorDesigns.ts';
import { SHARED_VOLUME_DESIGNS } from '../support/sharedVolumeDesigns.ts';
import { canonicalGraph } from './canonicalGraph.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { generatedDesigns } from './generatedDesigns.ts';
import { exportDot, hiding, importedDot, topologyOf } from './importedDot.ts';
import { ORDINARY } from './ordinaryDesigns.ts';
import { everyNth, sample } from '../support/full.ts';

const SERIES = LOOKS.modern.light.series;
const NOT_IMPORTED = ['fence-devices', 'failure-domains'];

/** Everything that an export shows, without ids and layout. It does not use the code of the import. */
async function shownBy(design: Design): Promise<unknown> {
  // The color of a fabric depends on the number of hidden networks before it, so only its place among the drawn ones counts.
  const dot = exportDot(design);
  const series = [...new Set(dot.match(/#[\da-f]{6}/g))].filter((color) => SERIES.includes(color));
  const graph = await readDot(dot.replace(/#[\da-f]{6}/g, (color) => SERIES[series.indexOf(color)] ?? color));
  if (!graph.ok) throw new Error(graph.error);
  return canonicalGraph(graph.value);
}

function errorsOf(design: Design): string[] {
  return engine.analyze(design).findings.flatMap(({ severity, ruleId }) => (severity === 'error' ? [ruleId] : []));
}

/** The sample has every third template in the Kolab look. */
const CASES = [
  ...TEMPLATES.map(([id]) => [id, 'modern'] as const),
  ...sample(TEMPLATES, everyNth(3)).map(([id]) => [id, 'kolab'] as const),
];

describe.each(CASES)('%s in the %s look', (id, look) => {
  const template: Design = { ...templateNamed(id), look };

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
    expect(lookChoiceOf(design)).toBe(look);
    expect(await shownBy(design)).toEqual(await shownBy(template));
  });

  test('imports without new errors, and without skipping anything', async () => {
    const { design, problems } = await importedDot(exportDot(template));
    expect(errorsOf(design).filter((rule) => !errorsOf(template).includes(rule))).toEqual(
      // A diagram shows neither the allowed initiators of a target nor the client quorum of a volume.
      Object.values(template.elements).flatMap(({ role, type, setSize }) =>
        role === 'iscsi'
          ? 'common/iscsi-initiators-missing'
          : type === 'gluster-volume' && setSize === 2
            ? 'gluster/replica-2-without-arbiter'
            : [],
      ),
    );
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
    aClusterInTwoFrames: () => trialDesign('moodle'),
    crosswiseNfs,
    kernelNfsOnLun,
    reactorCrossLinkDesign,
    reactorThreeReplicaDesign,
  }).map(([name, make]) => [name, make()] as const),
  ...generatedDesigns(30, 1).map((design, at) => [`generated design ${at}`, design] as const),
];

const OTHER_CASES = OTHER_DESIGNS.flatMap(([name, design]) => LOOK_NAMES.map((look) => [name, look, design] as const));

test.each(sample(OTHER_CASES, everyNth(5)))('%s keeps its topology in the %s look', async (_name, look, original) => {
  const { view } = hiding(original, []);
  const { design } = await importedDot(exportDot({ ...original, look, view: { ...view, clients: 'separate' } }));
  expect(topologyOf(design)).toEqual(topologyOf(original));
});

/** What each server may do with the data, as the picture says it. */
function accessIn(design: Design): string[] {
  return [...exportDot(design).matchAll(/class="(?:mount|disk|service) [a-z-]+"/g)].map(([words]) => words).sort();
}

test.each(
  sample([...TEMPLATES.map(([id, design]) => [id, () => design] as const), ...Object.entries(ORDINARY)], everyNth(5)),
)('%s keeps who may write, also with a read-only mount', async (_name, designOf) => {
  const design: Design = { ...designOf(), look: 'modern', view: engine.newDesign('').view };
  const mounts = engine.analyze(design).index.all(Mount).slice(-1);
  for (const one of [
    design,
    putElements(
      design,
      mounts.map((mount) => ({ ...mount, options: ['ro'] })),
    ),
  ])
    expect(accessIn((await importedDot(exportDot(one))).design)).toEqual(accessIn(one));
});

test.each(sample(TEMPLATES, everyNth(3, 1)))(
  '%s imports whole and working from the default layers',
  async (_id, template) => {
    const shown = { ...template, view: engine.newDesign('').view };
    const { design, problems } = await importedDot(exportDot(shown));
    expect(accessIn(design)).toEqual(accessIn(shown));
    expect(problems.filter((problem) => /not imported/i.test(problem))).toEqual([]);
  },
);

const GIVEN = 'cases/figures/designs';

describeShared('the given designs', [GIVEN], () => {
  test.each(LOOK_NAMES)('keep their topology and the types of their volumes in the %s look', async (look) => {
    const typesOf = (design: Design) =>
      engine
        .analyze(design)
        .index.all(GlusterVolume)
        .map(({ form, setSize }) => `${form} ${setSize}`);
    for (const name of readdirSync(sharedPath(GIVEN))) {
      const original = hiding({ ...loadValid(readFileSync(sharedPath(GIVEN, name), 'utf8')), look }, NOT_IMPORTED);
      const { design, problems } = await importedDot(exportDot(original));
      // The import adds a cluster for DRBD where there is none.
      const { clusters, ...storage } = topologyOf(original);
      expect.soft(topologyOf(design), name).toMatchObject({ ...storage, ...(clusters.length > 0 && { clusters }) });
      expect.soft(typesOf(design), name).toEqual(typesOf(original));
      expect
        .soft(
          problems.filter((problem) => /^(?:node|edge|subgraph)/.test(problem)),
          name,
        )
        .toEqual([]);
    }
  });
});

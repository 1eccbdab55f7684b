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
import { generatedDesigns, withGlusterClients } from './generatedDesigns.ts';
import { exportDot, hiding, importedDot, topologyOf, type Style } from './importedDot.ts';
import { everyNth, sample } from '../support/full.ts';

const STYLES = ['docs', 'workbench'] as const;
const CASES = TEMPLATES.flatMap(([id]) => STYLES.map((style) => [id, style] as const));
const NOT_IMPORTED = ['fence-devices', 'failure-domains'];

/** Everything that an export shows, without ids and layout. It does not use the code of the import. */
async function shownBy(design: Design, style: Style): Promise<unknown> {
  if (style === 'docs') {
    // Invisible nodes are named after the id of their server.
    const graph = await readDot(
      exportDot(design, style).replace(/"filler-([^"]+)"/g, (_, id: string) => `"below ${design.elements[id]?.name}"`),
    );
    if (!graph.ok) throw new Error(graph.error);
    return canonicalGraph(graph.value);
  }
  const { cards, frames, links } = engine.draw(engine.analyze(design)).cards;
  const titles = new Map([...cards, ...frames].map(({ elementId, title }) => [elementId, title]));
  const sorted = (items: readonly unknown[]): string[] => items.map((item) => JSON.stringify(item)).sort();
  return {
    cards: sorted(
      cards.map(({ title, subtitles, enclosureIds }) => [title, subtitles, enclosureIds.map((id) => titles.get(id))]),
    ),
    rows: sorted(
      cards.flatMap(({ title, rows }) => rows.map((row) => [title, row.label, row.details, row.state.word])),
    ),
    frames: sorted(
      frames
        .filter((frame) => !frame.isHidden)
        .map(({ title, memberIds }) => [title, sorted(memberIds.map((id) => titles.get(id)))]),
    ),
    links: sorted(
      links.map(({ from, to, heads, label }) => [titles.get(from.cardId), titles.get(to.cardId), heads, label]),
    ),
  };
}

function errorsOf(design: Design): string[] {
  return engine.analyze(design).findings.flatMap(({ severity, ruleId }) => (severity === 'error' ? [ruleId] : []));
}

describe.each(CASES)('%s in the %s style', (id, style) => {
  const template = templateNamed(id);

  test('is imported the same with colors on everything and labels on its lines', async () => {
    const { arrows, cards } = engine.draw(engine.analyze(template));
    const lineIds = [...arrows, ...cards.links].filter((line) => !isRelation(line)).map((line) => line.id);
    const colored = setAppearance(template, Object.keys(template.elements), { color: '#8a55c4' });
    const [plain, tidied] = await Promise.all(
      [template, setAppearance(colored, lineIds, { label: 'Own text' })].map((one) =>
        importedDot(exportDot(one, style)),
      ),
    );
    expect([topologyOf(tidied.design), tidied.problems]).toEqual([topologyOf(plain.design), plain.problems]);
  });

  test('is drawn the same after export and import', async () => {
    const { design } = await importedDot(exportDot(template, style));
    expect(await shownBy(design, style)).toEqual(await shownBy(template, style));
  });

  test('imports without new errors, and without skipping anything', async () => {
    const { design, problems } = await importedDot(exportDot(template, style));
    expect(errorsOf(design).filter((rule) => !errorsOf(template).includes(rule))).toEqual([]);
    expect(problems.filter((problem) => /not imported|not recognized|was used|class=/i.test(problem))).toEqual([]);
  });

  test('keeps its topology with all layers shown', async () => {
    const { design, problems } = await importedDot(exportDot(hiding(template, []), style));
    expect(topologyOf(design)).toEqual(topologyOf(template));
    const hasFencing = engine.analyze(template).index.all(FenceDevice).length > 0;
    expect(problems.some((problem) => problem.includes('Fence devices are not imported'))).toBe(hasFencing);
  });

  test('keeps its networks and addresses', async () => {
    const shown = hiding(template, NOT_IMPORTED);
    const { design } = await importedDot(exportDot(shown, style));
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
      const { design, problems } = await importedDot(exportDot(hiding(template, layersHiddenIn(view, layers)), style));
      const { servers, drbd, gluster, luns, exports } = topologyOf(template);
      // The compact cards of the overview show no storage, which the import reports.
      const isCompact = style === 'workbench' && view === 'overview';
      expect(problems.some((problem) => problem.includes('no storage was imported'))).toBe(isCompact);
      expect(topologyOf(design)).toMatchObject(isCompact ? { servers } : { servers, drbd, gluster, luns, exports });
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

test.each(
  sample(
    OTHER_DESIGNS.flatMap(([name, design]) => STYLES.map((style) => [name, style, design] as const)),
    everyNth(3),
  ),
)('%s keeps its topology in the %s style', async (_name, style, original) => {
  const { view } = hiding(original, []);
  const { design } = await importedDot(exportDot({ ...original, view: { ...view, clients: 'separate' } }, style));
  expect(topologyOf(design)).toEqual(topologyOf(original));
});

test('collapsed clients are imported one by one', async () => {
  const original = withGlusterClients(templateNamed('glusterfs'), 12);
  const dot = exportDot(hiding(original, []), 'workbench');
  expect(dot).toContain('identical clients');
  const hosts = (design: Design): string[] =>
    Object.values(design.elements)
      .flatMap((element) => ('hostName' in element ? [String(element.hostName)] : []))
      .sort();
  const { design } = await importedDot(dot);
  expect(hosts(design)).toEqual(hosts(original));
  expect(topologyOf(design).mounts).toHaveLength(topologyOf(original).mounts.length);
});

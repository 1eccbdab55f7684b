import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { changeStorage } from '../../src/convert/changeStorage.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { allow, type Allowed } from '../../src/core/edits/verdict.ts';
import { ownerOf } from '../../src/core/model/appearance.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { remediesOf } from '../../src/improve/remediesOf.ts';
import { storageTypes, wizards } from '../../src/templates/wizards/index.ts';
import { wizardVerdict } from '../../src/templates/wizards/wizard.ts';
import { describeShared } from '../support/describeShared.ts';
import { addsFeature, everyNth, sample, sampleRuns } from '../support/full.ts';
import { applied, offeredGestures } from '../support/offeredGestures.ts';
import { sharedPath } from '../support/shared.ts';
import { TEMPLATES, templateNamed } from './drawingOf.ts';
import { DRAWN } from './drawnDesigns.ts';
import { generatedDesigns } from './generatedDesigns.ts';

const LAYERS = engine.kinds.flatMap((kind) => kind.layers.map(({ id }) => id));
const DETAILS = ['os-disks', 'networks', 'addresses', 'fence-devices'];
const PLACE = { style: 'docs', at: 0 } as const;

const hiding = (design: Design, hiddenLayers: readonly string[]): Design =>
  patchView(design, { hiddenLayers, shownLayers: undefined, selection: undefined, appearance: undefined });
const draw = (design: Design) => engine.draw(engine.analyze(design), []);
const ofType = (design: Design, type: string) => Object.values(design.elements).filter((one) => one.type === type);

function storageChanges(design: Design): Allowed[] {
  const [mount] = ofType(design, 'mount');
  return (mount ? storageTypes : []).map((type) =>
    allow(`Change storage to ${type.title}`, (current, newId) => {
      const result = changeStorage(engine, current, { elementId: mount!.id, type }, newId);
      return result.ok ? result.value : current;
    }),
  );
}

function insertions(design: Design): Allowed[] {
  return wizards.map((wizard) => wizardVerdict(engine, design, { wizard, values: {} })).filter((one) => one.ok);
}

function editsOf(design: Design, offset: number): readonly Allowed[] {
  const gestures = (['drop', 'move', 'link', 'action', 'fix', 'paste'] as const).flatMap((sort) =>
    offeredGestures(design, sort, sampleRuns(20, 2)),
  );
  const remedies = remediesOf(design).map(({ id, edit }) => allow(id, edit));
  return [...gestures, ...sample([...storageChanges(design), ...insertions(design), ...remedies], everyNth(5, offset))];
}

/** What the picture with all layers has gained through an edit, and the picture of the view lacks. Details do not count. */
function missingAfter(before: Design, edit: Allowed): string[] {
  const after = engine.revealEdit(before, applied(before, edit), PLACE);
  const [old, full, shown] = [draw(hiding(before, [])), draw(hiding(after, [])), draw(after)];
  const isNew = (id: string): boolean => !(id in before.elements);
  const isEdited = (id: string): boolean => before.elements[id] !== after.elements[id];
  const counts = ({ layer = '' }): boolean => !DETAILS.includes(layer);
  const parents = new Map([...full.groups, ...full.boxes].map(({ elementId, parentId }) => [elementId, parentId]));
  // The line of a service may represent its mount, if it ends in the server of that mount.
  const isRepresented = (id: string): boolean =>
    after.elements[id]?.type === 'mount' &&
    full.arrows.some(({ from, to }) => to === id && shown.arrows.some((one) => one.from === from)) &&
    full.arrows.every(({ from, to }) => from !== id || parents.get(to) === parents.get(id));
  const drawn = new Set([...shown.groups, ...shown.boxes].map(({ elementId }) => elementId));
  const lines = new Set(shown.arrows.flatMap(({ elementId, alsoIds = [] }) => [elementId, ...alsoIds]));
  const boxes = [...full.groups, ...full.boxes].filter(
    (box) => counts(box) && isNew(box.of ?? box.elementId) && !drawn.has(box.elementId),
  );
  const arrows = full.arrows.filter(
    (arrow) =>
      counts(arrow) &&
      // These lines replace a frame only while locations are shown.
      !arrow.isSplitMember &&
      // The picture draws no line from a standby copy.
      !full.boxes.some(({ elementId, isStandby }) => isStandby && elementId === arrow.from) &&
      isEdited(arrow.elementId) &&
      !lines.has(arrow.elementId) &&
      // A mount or service that only moves to another server has the same line there.
      (isNew(arrow.elementId) ||
        isNew(ownerOf(arrow.to)) ||
        !old.arrows.some(({ elementId }) => elementId === arrow.elementId)),
  );
  return [...boxes, ...arrows]
    .filter((part) => !isRepresented(part.of ?? part.elementId))
    .map(({ part, elementId }) => `${edit.label}: ${part} ${elementId}`);
}

function checkAll(designs: readonly (readonly [string, Design])[]): void {
  test.each(designs.map(([name, design], at) => [name, design, at] as const))('%s', (_name, design, at) => {
    const starts = sample([hiding(design, LAYERS), patchView(design, { selection: undefined })], everyNth(2, at));
    expect(starts.flatMap((start) => editsOf(start, at).flatMap((edit) => missingAfter(start, edit)))).toEqual([]);
  });
}

describe('what an edit adds or connects is visible afterward, with its lines', () => {
  checkAll([
    ['an empty design', engine.newDesign('Empty')],
    ...sample(TEMPLATES, everyNth(4)),
    ...generatedDesigns(sampleRuns(8, 2), 122).map((design, at) => [`generated design ${at}`, design] as const),
  ]);
});

const GIVEN = 'cases/figures/designs';

describeShared('what an edit of a given design adds or connects is visible afterward', [GIVEN], () => {
  test('with its lines', () => {
    for (const [at, name] of sample([...readdirSync(sharedPath(GIVEN)).entries()], everyNth(6))) {
      const loaded = engine.load(readFileSync(sharedPath(GIVEN, name), 'utf8'));
      if (!loaded.ok) throw new Error(name);
      const start = hiding(loaded.value, LAYERS);
      expect(
        editsOf(start, at).flatMap((edit) => missingAfter(start, edit)),
        name,
      ).toEqual([]);
    }
  });
});

describe('in the first template', () => {
  const start = templateNamed('drbd-single-primary');
  const edits = [...storageChanges(start), ...insertions(start)];

  test.each(edits)('$label shows its lines, and no details', (edit) => {
    expect(missingAfter(start, edit)).toEqual([]);
    const hidden = engine.hiddenLayers(engine.revealEdit(start, applied(start, edit), PLACE), 'docs');
    expect(hidden).toEqual(expect.arrayContaining(start.view.hiddenLayers.filter((id) => DETAILS.includes(id))));
  });

  test('each switch of a remedy has a line to its network', () => {
    const afters = remediesOf(start).map((remedy) => engine.revealEdit(start, applied(start, remedy), PLACE));
    const switches = afters.flatMap((after) =>
      ofType(after, 'failure-domain').map(({ id }) => draw(after).arrows.some(({ from }) => from === id)),
    );
    expect(new Set(switches)).toEqual(new Set([true]));
  });

  test('a deletion, a new name and a new server leave the layers as they are', () => {
    const verdicts = [
      ...offeredGestures(start, 'delete'),
      allow('Rename', engine.rename('server-alice', 'db1')),
      engine.dropVerdict(start, { new: 'server' }, undefined) as Allowed,
    ];
    for (const verdict of verdicts) {
      const { view } = engine.revealEdit(start, applied(start, verdict), PLACE);
      expect(view.hiddenLayers, verdict.label).toEqual(start.view.hiddenLayers);
    }
  });
});

test('a virtual IP address that is dropped into a new design is drawn, wherever it is dropped', () => {
  const item = engine.palette.find(({ label }) => /virtual IP/i.test(label))!.id;
  const drops = Object.values(DRAWN).flatMap((design) =>
    [undefined, ...Object.keys(design.elements)].flatMap((targetId) => {
      const verdict = engine.dropVerdict(design, { new: item }, targetId);
      return verdict.ok ? [{ design, verdict }] : [];
    }),
  );
  expect(drops).not.toEqual([]);
  for (const { design, verdict } of sample(
    drops,
    addsFeature(({ verdict }) => [verdict.label]),
  )) {
    const after = engine.revealEdit(design, applied(design, verdict), { ...PLACE, item });
    const drawn = draw(after).boxes.flatMap(({ elementId }) => elementId);
    expect(drawn, verdict.label).toContain(ofType(after, 'floating-address').at(-1)!.id);
    expect(engine.hiddenLayers(after, 'docs')).toContain('networks');
  }
});

test('an insertion joins the selection of the view that is shown, and changes no other view', () => {
  const template = templateNamed('drbd-single-primary');
  const start = { ...template, views: [{ ...template.view, name: 'Part', selection: ['server-alice'] }] };
  const after = engine.revealEdit(start, applied(start, insertions(start).at(-1)!), { ...PLACE, at: 1 });
  expect(after.view).toBe(start.view);
  expect(after.views![0]!.selection).toContain(ofType(after, 'filer')[0]!.id);
  expect(after.views![0]!.hiddenLayers).not.toContain('mounts');
});

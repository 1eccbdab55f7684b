import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ElementBase } from '../../src/core/model/element.ts';
import { drawContext } from '../../src/engine/drawDiagram.ts';
import { engine } from '../../src/engine/engine.ts';
import { presetOf } from '../../src/kinds/common/index.ts';
import { TEMPLATES } from '../diagrams/drawingOf.ts';
import { addsFeature, sample } from '../support/full.ts';

interface Line {
  readonly owner: ElementBase;
  readonly key: string | undefined;
  readonly meaning: string;
  readonly from: ElementBase;
  readonly to: ElementBase;
}

/** The lines that the kinds draw with all layers shown. */
function linesOf(design: Design): Line[] {
  const context = drawContext(engine.analyze(design).view, { ...design.view, hiddenLayers: [] }, new Map());
  const elementOf = (end: string): ElementBase => design.elements[end.split('~')[0]!]!;
  return engine.kinds
    .flatMap((kind) => kind.diagram(context))
    .filter((part) => part.part === 'link')
    .map(({ elementId, key, meaning, from, to }) => ({
      key,
      owner: elementOf(elementId),
      meaning,
      from: elementOf(from),
      to: elementOf(to),
    }))
    .filter((line) => !isContainment(line));
}

/** These lines only show where an element is: a service on its server, a LUN behind the controllers of its array. They cannot be removed. */
function isContainment({ from, to }: Line): boolean {
  return (from.type === 'service' && to.type === 'server') || (from.type === 'san-controller' && to.type === 'lun');
}

/** The element on which a user ends the link. A row that disappears with the relation leaves the card of its server. */
function endOf(element: ElementBase): string {
  if (element['type'] === 'filesystem') return element['backingId'];
  return ['drbd-replica', 'quorum-device', 'brick'].includes(element['type']) ? element['serverId'] : element['id'];
}

function nameOf({ meaning, from, to }: Line): string {
  return `${meaning} ${from.type === 'subnet' ? from.name : endOf(from)} ${endOf(to)}`;
}

/** Deletes what a line stands for. */
function without(design: Design, { owner, key, meaning, from, to }: Line): Design {
  const all = (type: string): ElementBase[] => Object.values(design.elements).filter((one) => one.type === type);
  const remove = (elements: ElementBase[]): Design => {
    const ids = elements.map(({ id }) => id);
    const verdict = engine.removeVerdict(design, ids);
    if (!verdict.ok) throw new Error(verdict.why);
    return verdict.edit(design, sequentialIds(design.elements));
  };
  const patch = (fields: object): Design => patchElement(design, owner['id'], fields);
  if (meaning === 'dependency') return patch({ callsIds: owner['callsIds'].filter((id) => id !== to['id']) });
  switch (owner['type']) {
    case 'arrow':
    case 'subnet':
    case 'drbd-remote-copy':
    case 'address':
    case 'quorum-device':
    case 'brick':
      return remove([owner]);
    case 'filer':
      return patch({ networkId: undefined });
    case 'mount':
      return patch({ sourceId: undefined });
    case 'service':
      return to['type'] === 'mount'
        ? patch({ dataPath: presetOf(owner as never).dataPath.local, standbyIds: [] })
        : patch({ rawVolumes: owner['rawVolumes'].filter(({ storageId }) => storageId !== to['id']) });
    case 'drbd-resource':
    case 'drbd-volume':
    case 'drbd-replica': {
      const isOn = (replica: ElementBase): boolean => replica['disks'].some(({ backingId }) => backingId === to['id']);
      return remove(to['type'] === 'drbd-replica' ? [to] : all('drbd-replica').filter(isOn));
    }
    case 'gluster-volume':
      if (meaning === 'vote') return patch({ thinArbiterId: undefined });
      return remove([design.elements[key ?? '']!]);
    case 'san-path':
    case 'san-switch':
    case 'san-controller': {
      const ends = [from['id'], to['id']];
      return remove(all('san-path').filter((path) => ends.every((id) => Object.values(path).includes(id))));
    }
    default:
      throw new Error(`The test cannot remove a line of a ${owner['type']}.`);
  }
}

function errorsOf(design: Design): string[] {
  return engine
    .analyze(design)
    .findings.flatMap(({ severity, ruleId, waived }) => (severity === 'error' && waived === undefined ? ruleId : []));
}

const drawn = (design: Design): string[] => [...new Set(linesOf(design).map(nameOf))].sort();

describe('one link restores', () => {
  const lines = TEMPLATES.flatMap(([id, design]) =>
    linesOf(design).map((line) => [nameOf(line), id, design, line] as const),
  );
  const isNewSort = addsFeature(([, id, , { owner, meaning, from, to }]) => [
    [id, owner.type, meaning, from.type, to.type, owner['callsIds']?.length].join(),
  ]);
  test.each(sample(lines, isNewSort))('%s in %s', (_name, _id, design, line) => {
    const cut = without(design, line);
    expect(cut.elements).not.toEqual(design.elements);
    const ends = [line.owner.type === 'subnet' ? line.owner['locationId'] : endOf(line.from), endOf(line.to)] as const;
    const hasDirection = line.meaning === 'dependency' || line.meaning === 'plain';
    for (const [fromId, toId] of hasDirection ? [ends] : [ends, ends.toReversed()]) {
      const verdict = engine.connectVerdict(cut, fromId!, toId!);
      if (!verdict.ok) throw new Error(verdict.why);
      const results = (verdict.choices ?? [verdict]).map(({ edit }) => edit(cut, sequentialIds(design.elements)));
      const restored = results.find((one) => drawn(one).join() === drawn(design).join()) ?? results[0]!;
      expect(drawn(restored)).toEqual(drawn(design));
      expect(errorsOf(restored)).toEqual(errorsOf(design));
    }
  });
});

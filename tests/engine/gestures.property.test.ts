import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Allowed, Verdict } from '../../src/core/edits/verdict.ts';
import type { Design } from '../../src/core/model/design.ts';
import { checkIntegrity } from '../../src/core/model/integrity.ts';
import { fixesOf } from '../../src/core/rules/fixDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { sampleRuns } from '../support/full.ts';

type Kind = 'add' | 'link' | 'move' | 'delete' | 'duplicate';

/** Servers and disks are listed several times, because everything else needs them. */
const ITEMS = [
  ...engine.palette.map(({ id }) => id),
  ...Array.from({ length: 6 }, () => ['server', 'disk-data']).flat(),
  ...'cluster cluster mount lun export'.split(' '),
];

/** An accepted gesture of a kind. `which` picks the element or palette item, and `where` the first target to try and the menu entry. */
function gestureOf(design: Design, [kind, which, where]: readonly [Kind, number, number]) {
  const tree = engine.nesting(design);
  const ids = Object.keys(design.elements);
  const boxIds = ids.filter((id) => tree.node(id));
  const pick = <T>(list: readonly T[], at: number): T => list[at % list.length]!;
  const subjectId = kind === 'add' ? undefined : pick(kind === 'delete' ? ids : boxIds, which);
  if (kind !== 'add' && subjectId === undefined) return undefined;
  const verdictAt = (targetId: string | undefined): Verdict =>
    ({
      add: () => engine.dropVerdict(design, { new: pick(ITEMS, which) }, targetId),
      link: () => engine.connectVerdict(design, subjectId!, targetId ?? ''),
      move: () => engine.dropVerdict(design, { move: subjectId! }, targetId),
      delete: () => engine.removeVerdict(design, [subjectId!]),
      duplicate: () => engine.duplicateVerdict(design, [subjectId!], 'beside'),
    })[kind]();
  const targetIds = kind === 'delete' || kind === 'duplicate' ? [undefined] : [undefined, ...boxIds];
  for (const at of targetIds.keys()) {
    const verdict = verdictAt(pick(targetIds, where + at));
    if (verdict.ok) return { ...pick(verdict.choices ?? [verdict], where), subjectId };
  }
  return undefined;
}

/** The deleted elements that neither the label nor the notice names or counts. Memberships are implied by their members. */
function unnamedDeletions(before: Design, after: Design, gesture: Allowed, subjectId?: string): string[] {
  const text = `${gesture.label} ${engine.describeEdit(before, after, gesture).text}`;
  const deleted = Object.values(before.elements).filter(({ id }) => !after.elements[id]);
  return deleted
    .filter(({ type, name }) => {
      const { namedAfter, label: noun } = engine.catalog.get(type)!;
      const count = deleted.filter((one) => one.type === type && one.id !== subjectId).length;
      return (
        !namedAfter &&
        !text.includes(name) &&
        !text.toLowerCase().includes(`${count} ${noun.toLowerCase().split(' or ')[0]}`)
      );
    })
    .map(({ name }) => name);
}

/** The boxes that a link has moved. A server that gets a brick is drawn in its pool from then on, which is not a move. The same holds for a tier. */
function movedBoxes(before: Design, after: Design): string[] {
  const [was, is] = [engine.nesting(before), engine.nesting(after)];
  return Object.values(before.elements)
    .filter(({ id, type }) => was.node(id) && type !== 'gluster-pool' && was.containerOf(id) !== is.containerOf(id))
    .filter(({ id }) => after.elements[is.containerOf(id) ?? '']?.type !== 'gluster-pool')
    .filter(({ id }) => ![was, is].some((tree) => after.elements[tree.containerOf(id) ?? '']?.type === 'tier'))
    .map(({ name }) => name);
}

/** The errors without a fix, and without a field of their element that the user could fill in. */
function deadEnds(design: Design): string[] {
  return engine
    .analyze(design)
    .findings.filter((finding) => finding.severity === 'error' && fixesOf(finding).length === 0)
    .filter(({ elementId, field = '' }) => !engine.catalog.get(design.elements[elementId]!.type)!.fields[field])
    .map(({ ruleId, message }) => `${ruleId}: ${message}`);
}

const KINDS: readonly Kind[] = [
  'add',
  'add',
  'add',
  'add',
  'link',
  'link',
  'link',
  'link',
  'move',
  'delete',
  'duplicate',
];
const step = fc.tuple(fc.constantFrom(...KINDS), fc.nat(), fc.nat());
const STARTS = [engine.newDesign('Sketch'), ...engine.templates.map((template) => engine.startFrom(template))];

test.each(STARTS.map((design, at) => [design.title, design, at] as const))(
  'random gestures on “%s” delete nothing unnamed, and each error has a fix or a field',
  async (_title, start, at) => {
    const property = fc.property(fc.noBias(fc.array(step, { minLength: 25, maxLength: 25 })), (steps) => {
      let design = start;
      for (const [kind, which, where] of steps) {
        const gesture = gestureOf(design, [kind, which, where]);
        if (!gesture) continue;
        const next = gesture.edit(design, sequentialIds(design.elements));
        expect(
          checkIntegrity(next, engine.catalog, (type) => type in engine.layers),
          gesture.label,
        ).toEqual([]);
        expect(unnamedDeletions(design, next, gesture, gesture.subjectId), gesture.label).toEqual([]);
        expect(kind === 'link' ? movedBoxes(design, next) : [], gesture.label).toEqual([]);
        expect(deadEnds(next), gesture.label).toEqual([]);
        design = next;
      }
    });
    await fc.assert(property, {
      numRuns: at === 0 ? sampleRuns(160, 10) : sampleRuns(32, 1),
      seed: 55 + at,
      endOnFailure: true,
    });
  },
  300_000,
);

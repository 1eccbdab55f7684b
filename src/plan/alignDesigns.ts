import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { DesignComparison } from '#compare/compareDesigns.ts';
import { withFields } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { configurationMistakes } from '#core/model/imported.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { placeholderFields, unknownFields } from '#core/model/unknownFields.ts';
import { engine } from '#engine/engine.ts';
import { compareInputs, describeAmbiguity } from '#engine/findDifferences.ts';
import type { ElementChange } from '#kinds/contract/kindPlanner.ts';
import { applyChanges } from './applyChanges.ts';
import { carryIdentifiers, withSharedIdentifiers } from './carryIdentifiers.ts';
import { followMounts } from './followMounts.ts';
import { keepGroups } from './keepGroups.ts';
import { keepUnbound } from './keepUnbound.ts';
import { translateIds } from './translateIds.ts';

/** Two designs in which the same thing has the same element id. */
export interface AlignedDesigns {
  /** The current design, with the values that its import lacked taken from the target. */
  readonly before: Design;
  /** `before` with the changes. Its elements have the identifiers that they have in `before`. */
  readonly after: Design;
  readonly changes: readonly ElementChange[];
  /** The aligned ids, by the ids of the target. */
  readonly alignedIds: ReadonlyMap<ElementId, ElementId>;
  /** True if only one design was imported, so that only what its files specify is compared. */
  readonly isPartial: boolean;
  /** The target with its own element ids and the carried identifiers. Undefined if it has them already. */
  readonly nextDesign: Design | undefined;
  /** A sentence for each number of a new element that the plan has changed, because it names other data on the hosts. */
  readonly renumbered: readonly string[];
}

/**
 * Finds the changes from one design to another. Elements are matched as in `diff`.
 * @throws ConfigProblem if a match is ambiguous, or if the target gives an element the number of another one.
 */
export function alignDesigns(current: Design, given: Design): AlignedDesigns {
  const comparison = compareInputs({ design: current, isConfig: false }, { design: given, isConfig: false });
  const [ambiguity] = comparison.ambiguities;
  if (ambiguity)
    throw new ConfigProblem(describeAmbiguity(ambiguity, ['the current design', 'the target']), undefined, 'name');
  const alignedIds = alignIds(current, given, comparison);
  const alignedIdOf = (id: ElementId): ElementId => alignedIds.get(id) ?? id;
  const translated = translateIds(given, alignedIdOf);
  const [entered, target] = followMounts(current, withEnteredValues(current, translated), translated);
  const isPartial = !current.imported !== !given.imported;
  const settings = target.imported?.targetOsUnknown ? {} : { targetOs: target.targetOs };
  const changed = isPartial
    ? {
        ...keepGroups(
          applyChanges(entered, reportedChanges(entered, target, comparison, alignedIds), target),
          entered,
          target,
        ),
        ...settings,
      }
    : { ...target, targetOs: entered.targetOs, ...settings };
  const unbound = keepUnbound(entered, changed);
  const { design: after, renumbered } = carryIdentifiers(entered, unbound(changed));
  const before = withSharedIdentifiers(unbound(entered), after);
  const next = carryIdentifiers(after, unbound(given, alignedIdOf), { idOf: alignedIdOf, isPlanned: true }).design;
  const nextDesign = next === given ? undefined : next;
  return { before, after, changes: changesBetween(before, after), alignedIds, isPartial, nextDesign, renumbered };
}

function alignIds(current: Design, target: Design, { partners }: DesignComparison): Map<ElementId, ElementId> {
  const ids = new Map(partners);
  const taken = new Set(Object.keys(current.elements));
  for (const element of Object.values(target.elements).filter(({ id }) => !partners.has(id))) {
    let id = element.id;
    while (taken.has(id)) id = `${id}-new`;
    taken.add(id);
    ids.set(element.id, id);
  }
  return ids;
}

/** A value that the import lacked and the user has entered describes the running cluster, and is not a change. */
function withEnteredValues(current: Design, target: Design): Design {
  // A server that the import does not have is added by the change, also if an entered list names it.
  const isNewServer = (id: unknown): boolean =>
    typeof id === 'string' && !current.elements[id] && target.elements[id]?.type === 'server';
  const asOfToday = (element: ElementBase, fields: readonly string[]): ElementBase =>
    fields.reduce((one, field) => {
      const value = fieldValue(one, field);
      if (!Array.isArray(value)) return one;
      // What the change removes is still in the list today.
      const assumed = [fieldValue(current.elements[one.id] ?? one, field)].flat();
      const removed = assumed.filter((id) => typeof id === 'string' && current.elements[id] && !target.elements[id]);
      return withFields(one, { [field]: [...value.filter((id) => !isNewServer(id)), ...removed] });
    }, element);
  const entered = Object.values(current.elements).flatMap((before): ElementChange[] => {
    const after = target.elements[before.id];
    const fields = after ? placeholderFields(before).filter((one) => !unknownFields(after, target).includes(one)) : [];
    // The disks of a drawn fence device are LUNs, whose paths to the hosts the import does not have.
    const usable = fields.filter((field) => field !== 'diskIds' || target.imported);
    return after && usable.length > 0
      ? [{ id: before.id, before, after: asOfToday(after, usable), fields: usable }]
      : [];
  });
  const filled = applyChanges(current, entered, target);
  if (!current.imported?.targetOsUnknown || target.imported?.targetOsUnknown) return filled;
  const { targetOsUnknown: _, ...imported } = current.imported;
  return { ...filled, targetOs: target.targetOs, imported };
}

/** The changes that `diff` reports, and the additions that belong to a reported one, such as the replicas of a new resource. */
function reportedChanges(
  before: Design,
  target: Design,
  { differences, elementIds }: DesignComparison,
  alignedIds: ReadonlyMap<ElementId, ElementId>,
): readonly ElementChange[] {
  const changes = new Map<ElementId, ElementChange>();
  const change = (id: ElementId, fields: readonly string[], after = target.elements[id]): void => {
    changes.set(id, {
      id,
      before: before.elements[id],
      after,
      fields: [...(changes.get(id)?.fields ?? []), ...fields],
    });
  };
  for (const difference of differences) {
    const [id, field] = [elementIds.get(difference), difference.field];
    // Statements that a design cannot express are left alone.
    if (id !== undefined && field !== 'statements')
      change(difference.change === 'added' ? (alignedIds.get(id) ?? id) : id, fieldsBehind(field, before.elements[id]));
  }
  const { index } = engine.analyze(target);
  // A new relation between services can be reported only by its effect on which of them run together.
  const regrouped = new Set(differences.flatMap(({ type, field }) => (field === 'runsWithIds' ? type : [])));
  for (const element of index.elements.filter(({ type }) => regrouped.has(type))) {
    const own = before.elements[element.id];
    const fields = RELATIONS.filter((field) => own && hasMore(element, own, field));
    if (fields.length > 0) change(element.id, fields);
  }
  // Fencing levels are compared by their order, so a change of one device can be reported for another one of its cluster.
  const clusterOf = (element: ElementBase | undefined): unknown => element && fieldValue(element, 'clusterId');
  const reordered = new Set(
    [...changes.values()].flatMap((one) => (one.fields.includes('level') ? [clusterOf(one.after)] : [])),
  );
  for (const element of index.elements)
    if (element.type === 'fence-device' && before.elements[element.id] && reordered.has(clusterOf(element)))
      change(element.id, ['level']);
  for (const { id } of changes.values()) {
    const owned = before.elements[id] ? [] : index.referrers(id).map(({ element }) => element.id);
    for (const one of owned) if (!before.elements[one] && !changes.has(one)) change(one, []);
  }
  for (const { id, imported } of target.imported ? [] : Object.values(before.elements)) {
    const corrected = configurationMistakes(imported).map(({ ruleId }) => ruleId);
    if (corrected.length > 0 && (changes.get(id)?.after || !changes.has(id)))
      change(id, corrected, target.elements[id] ?? before.elements[id]);
  }
  return [...changes.values()];
}

/** A swap of the preferred server and a standby is reported only for the former, but changes both fields. */
function fieldsBehind(field: string | undefined, element: ElementBase | undefined): readonly string[] {
  if (field === undefined) return [];
  return field === 'serverId' && element && 'standbyIds' in element ? [field, 'standbyIds'] : [field];
}

const RELATIONS = ['runsWithIds', 'apartFromIds', 'startAfterIds'];

/** Whether a list of references has an entry that the other element lacks. */
function hasMore(element: ElementBase, other: ElementBase, field: string): boolean {
  const [own = [], theirs = []] = [element, other].map((one) => [fieldValue(one, field) ?? []].flat());
  return own.some((id) => !theirs.includes(id));
}

function changesBetween(first: Design, second: Design): readonly ElementChange[] {
  const { index } = engine.analyze(second);
  const ids = new Set([...index.elements, ...engine.analyze(first).index.elements].map(({ id }) => id));
  return [...ids].flatMap((id): ElementChange[] => {
    const [before, after] = [first.elements[id], second.elements[id]];
    if (!before || !after) return [{ id, before, after, fields: [] }];
    const unknown = unknownFields(after, second);
    const fields = [
      ...Object.keys(index.catalog.get(after.type)?.fields ?? {}).filter(
        (field) =>
          field !== 'procurement' &&
          !unknown.includes(field) &&
          !isSameValue(fieldValue(before, field), fieldValue(after, field)),
      ),
      ...(isSameValue(before.imported?.statements, after.imported?.statements, SOURCE_KEYS) ? [] : ['statements']),
      ...new Set(mistakesOf(before).filter((ruleId) => !mistakesOf(after).includes(ruleId))),
    ];
    // A name can be part of a resource id, so the planners see a renamed element, but no step is required for it.
    return fields.length > 0 || before.name !== after.name ? [{ id, before, after, fields }] : [];
  });
}

/** The parts of imported statements that only say where and when they were read. */
const SOURCE_KEYS = ['at', 'status'];

function mistakesOf({ imported }: ElementBase): readonly string[] {
  return configurationMistakes(imported).map(({ ruleId }) => ruleId);
}

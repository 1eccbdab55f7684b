import { inSequence, type Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { allow, choiceOf, refuse, mapEdit, type Action, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { displayName } from '#core/rules/formatNames.ts';
import type { Line } from '#kinds/contract/line.ts';
import {
  dependenciesOf,
  dependencyLabel,
  directUsersOf,
  isDependent,
  membersOf,
  tiersOf,
  type Dependent,
} from '../../model/services/dependencies.ts';
import { Arrow, Box, Server, Service, type BoxIcon } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { groupOf } from '../../model/services/serviceGroups.ts';
import { actionOf } from '../actions.ts';
import { addArrow } from '../arrows.ts';

/** Changes the list of what an element depends on. */
export function changeDependencies(
  builder: EditBuilder,
  id: ElementId,
  change: (ids: readonly ElementId[]) => readonly ElementId[],
): void {
  const element = builder.index.get(id);
  if (!isDependent(element)) return;
  const ids = [...new Set(change(element.callsIds ?? []))].filter((one) => one !== id);
  const labels = (element.callLabels ?? []).filter(({ targetId }) => ids.includes(targetId));
  builder.patch<Dependent>(element, {
    callsIds: ids.length > 0 ? ids : undefined,
    callLabels: labels.length > 0 ? labels : undefined,
  });
}

type Ends = readonly [fromId: ElementId, toId: ElementId];

/** Adds a dependency. It keeps the label that it has, unless a new one is given. */
function putDependency(builder: EditBuilder, [fromId, targetId]: Ends, label: string): void {
  changeDependencies(builder, fromId, (ids) => [...ids, targetId]);
  const from = builder.index.get(fromId);
  if (!isDependent(from) || label === '' || fromId === targetId) return;
  const others = (from.callLabels ?? []).filter((row) => row.targetId !== targetId);
  builder.patch<Dependent>(from, { callLabels: [...others, { targetId, label }] });
}

/** Repeats a dependency, with its label, between other ends. */
export function copyDependency(builder: EditBuilder, [fromId, toId]: Ends, ends: Ends): void {
  const from = builder.index.get(fromId);
  putDependency(builder, ends, isDependent(from) ? dependencyLabel(from, toId) : '');
}

export function moveDependency(builder: EditBuilder, old: Ends, ends: Ends): void {
  copyDependency(builder, old, ends);
  changeDependencies(builder, old[0], (ids) => ids.filter((id) => id !== old[1]));
}

/** Makes an element depend on another. A link to a member of a tier most likely means the tier, and so does a link from one. */
export function addDependency(from: Dependent, to: Dependent, index: DesignIndex): Verdict | undefined {
  const [froms, tos] = [tiersOf(from, index), tiersOf(to, index)];
  if (froms.some((tier) => tier === to) || tos.some((tier) => tier === from))
    return refuse('A tier and its own member cannot depend on each other.');
  if (froms.some((tier) => tos.includes(tier))) return exactDependency(from, to, index);
  return choiceOf([...froms, from].flatMap((a) => [...tos, to].map((b) => exactDependency(a, b, index))));
}

function exactDependency(from: Dependent, to: Dependent, index: DesignIndex): Verdict {
  if (dependenciesOf(from, index).includes(to)) return refuse(`${from.name} already depends on ${to.name}.`);
  const edit = buildEdit(index.catalog, (builder) => {
    // The dependency replaces a plain arrow between the same ends.
    const arrow = builder.index.by(Arrow, 'fromId', from.id).find(({ toId }) => toId === to.id);
    putDependency(builder, [from.id, to.id], arrow?.name ?? '');
    if (arrow) builder.remove([arrow.id]);
  });
  return { ...allow(`Make ${from.name} depend on ${to.name}`, edit), isLine: true };
}

/** What an end of a line stands for in a dependency: itself, the services of a server, or those behind a virtual IP address. */
export function dependentsAt(element: ElementBase, index: DesignIndex): readonly Dependent[] {
  if (isDependent(element)) return [element];
  if (isA(Server, element)) return index.by(Service, 'serverId', element.id);
  if (!isA(FloatingAddress, element)) return [];
  const followed = index.find(Service, element.followsId);
  return followed ? [followed] : (groupOf(element.followsId ?? '', index)?.services ?? []);
}

const ON_THE_WAY: readonly BoxIcon[] = ['users', 'internet', 'firewall', 'router'];

/** False if a line is more likely just an arrow: to users, from or to a backup, or between boxes that are not on the way to a service. */
export function suggestsDependency(from: ElementBase, to: ElementBase, index: DesignIndex): boolean {
  const [start, end] = [index.find(Box, from.id), index.find(Box, to.id)];
  if (start?.icon === 'backup' || isNeverNeeded(to)) return false;
  if (!start || !end) return true;
  return (
    ON_THE_WAY.includes(start.icon) ||
    end.availabilityPercent !== undefined ||
    directUsersOf(start, index).length + dependenciesOf(end, index).length > 0
  );
}

export function dependencyLine(from: Dependent, to: Dependent, index: DesignIndex): Line | undefined {
  if (!from.callsIds?.includes(to.id)) return undefined;
  const [ends, value] = [[from.id, to.id] as const, dependencyLabel(from, to.id)];
  const remove = buildEdit(index.catalog, (builder) =>
    changeDependencies(builder, from.id, (ids) => ids.filter((id) => id !== to.id)),
  );
  const set = (label: string): Edit =>
    buildEdit(index.catalog, (builder) => {
      builder.patch<Dependent>(from, { callLabels: from.callLabels?.filter(({ targetId }) => targetId !== to.id) });
      putDependency(builder, ends, label);
    });
  const moveTo = (a: Dependent, b: Dependent): Verdict => {
    if (a === b) return refuse('An element cannot depend on itself.');
    const verdict = addDependency(a, b, index);
    if (verdict?.ok === false) return verdict;
    return mapEdit(exactDependency(a, b, index), () =>
      buildEdit(index.catalog, (builder) => moveDependency(builder, ends, [a.id, b.id])),
    );
  };
  const toArrow = inSequence([remove, buildEdit(index.catalog, (builder) => addArrow(builder, ...ends, value))]);
  return {
    title: `the dependency of ${from.name} on ${to.name}`,
    text: { value, set },
    remove,
    moveEnd: (end, target) =>
      choiceOf(dependentsAt(target, index).map((one) => (end === 0 ? moveTo(one, to) : moveTo(from, one)))) ??
      refuse(`A dependency joins services, tiers and boxes, and ${displayName(target, index)} is none of these.`),
    actions: [
      ...actionOf(`reverse-needs-${to.id}`, moveTo(to, from), 'Reverse the dependency'),
      { id: `plain-needs-${to.id}`, label: `Change the dependency on ${to.name} to a plain arrow`, edit: toArrow },
    ],
  };
}

/** The dependencies that a plain arrow can stand for. An end at a member most likely means its tier, and one within a tier means replication. */
function meaningsOf(arrow: Arrow, index: DesignIndex): (readonly [Dependent, Dependent])[] {
  const [froms = [], tos = []] = [arrow.fromId, arrow.toId].map((id) => {
    const end = index.get(id);
    return end ? dependentsAt(end, index) : [];
  });
  return froms.flatMap((from) => {
    const own = [from, ...tiersOf(from, index)];
    const targets = tos.map((to) => [...tiersOf(to, index), to]).filter((all) => !all.some((one) => own.includes(one)));
    return [...new Set(targets.flat())].map((to) => [from, to] as const);
  });
}

function replaceArrow(builder: EditBuilder, arrow: Arrow, [from, to]: readonly [Dependent, Dependent]): void {
  putDependency(builder, [from.id, to.id], arrow.name);
  builder.remove([arrow.id]);
}

/** The actions that replace a plain arrow by a dependency between its ends. */
export function arrowToDependency(arrow: Arrow, index: DesignIndex): Action[] {
  return meaningsOf(arrow, index).map(([from, to]) => ({
    id: `depend-${from.id}-${to.id}`,
    label: `Change the arrow to a dependency of ${from.name} on ${to.name}`,
    edit: buildEdit(index.catalog, (builder) => replaceArrow(builder, arrow, [from, to])),
  }));
}

/** The action that makes dependencies of all one-way arrows that can be followed from a box, as after the import of a drawing. */
export function arrowsToDependencies(start: Box, index: DesignIndex): Action[] {
  const reached = new Set<Dependent>([start]);
  const found: (readonly [Arrow, readonly [Dependent, Dependent]])[] = [];
  // The loop also visits the elements that it adds.
  for (const element of reached) {
    for (const one of [...dependenciesOf(element, index), ...membersOf(element, index)]) reached.add(one);
    for (const arrow of index.by(Arrow, 'fromId', element.id)) {
      const [ends] = arrow.direction === 'forward' ? meaningsOf(arrow, index) : [];
      if (!ends || isNeverNeeded(ends[1])) continue;
      found.push([arrow, ends]);
      reached.add(ends[1]);
    }
  }
  const edit = buildEdit(index.catalog, (builder) => {
    for (const [arrow, ends] of found) replaceArrow(builder, arrow, ends);
  });
  const label = `Change the ${found.length} arrows from ${start.name} onward to dependencies`;
  return found.length > 1 ? [{ id: 'depend-onward', label, edit }] : [];
}

function isNeverNeeded(element: ElementBase): boolean {
  return isA(Box, element) && (element.icon === 'backup' || element.icon === 'users');
}

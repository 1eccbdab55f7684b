import type { Edit } from '#core/edits/edit.ts';
import { buildEdit, type EditBuilder } from '#core/edits/editBuilder.ts';
import { withArrangementOf } from '#core/edits/patchView.ts';
import { unusedName } from '#core/edits/unused.ts';
import { allow, refuse, type Verdict, type Allowed } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { directUsersOf, membersOf, tiersOf } from '../../model/services/dependencies.ts';
import { Service, Tier, type Box } from '../../model/elements/index.ts';
import { presetOf } from '../../model/presets/servicePresets.ts';
import { changeDependencies, copyDependency, moveDependency } from './dependencies.ts';

export type Member = Service | Box;

export function addTier(builder: EditBuilder, stem = 'Tier'): Tier {
  return builder.add(Tier, unusedName(builder.index.all(Tier), stem), { memberIds: [], needs: 'one' });
}

/** Adds a member to a tier. What depended on the member then depends on the tier, and dependencies that all members share move to the tier. */
export function joinTier(builder: EditBuilder, tierId: ElementId, member: Member): void {
  const tier = builder.index.find(Tier, tierId);
  if (!tier) return;
  const memberIds = [...tier.memberIds, member.id];
  const isUnnamed = tier.memberIds.length === 0 && /^Tier(?: \d+)?$/.test(tier.name);
  builder.patch(tier, {
    memberIds,
    ...(isUnnamed && { name: unusedName(builder.index.all(Tier), tierNameOf(member)) }),
  });
  for (const user of directUsersOf(member, builder.index)) {
    if (!memberIds.includes(user.id)) moveDependency(builder, [user.id, member.id], [user.id, tierId]);
  }
  changeDependencies(builder, member.id, (ids) => ids.filter((id) => id !== tierId));
  // A member with dependencies of its own, such as the database of its region, does not take on those of the others.
  const own = member.callsIds ?? [];
  for (const id of own.length === 0 ? [] : (tier.callsIds ?? []).filter((one) => !own.includes(one))) {
    for (const formerId of tier.memberIds) copyDependency(builder, [tierId, id], [formerId, id]);
    changeDependencies(builder, tierId, (ids) => ids.filter((one) => one !== id));
  }
  const members = membersOf({ ...tier, memberIds }, builder.index);
  const isCommon = (id: ElementId): boolean =>
    tier.callsIds?.includes(id) === true ||
    (members.length > 1 && members.every(({ callsIds }) => callsIds?.includes(id)));
  for (const id of own.filter(isCommon)) {
    for (const one of members) moveDependency(builder, [one.id, id], [tierId, id]);
  }
}

function tierNameOf(member: Member): string {
  const isPreset = isA(Service, member) && member.role !== 'custom';
  return `${isPreset ? presetOf(member).name : member.name.replace(/[ -]*\d+$/, '').slice(0, 200)} tier`;
}

/** Makes a new tier of the members. It takes the place of the first one's server in the diagram. */
export function formTier(members: readonly [Member, ...Member[]], index: DesignIndex): Verdict {
  const [first] = members;
  const taken = members.find((member) => tiersOf(member, index).length > 0);
  if (taken) return refuse(`${taken.name} is already in ${formatNames(tiersOf(taken, index))}.`);
  return allow(`Make a tier of ${formatNames(members)}`, (design, newId) => {
    let tierId = '';
    const next = buildEdit(index.catalog, (builder) => {
      tierId = addTier(builder).id;
      for (const member of members) joinTier(builder, tierId, member);
    })(design, newId);
    return withArrangementOf(next, tierId, isA(Service, first) ? first.serverId : first.id);
  });
}

export function addToTier(member: Member, tier: Tier, index: DesignIndex): Verdict {
  const [known] = tiersOf(member, index);
  if (known === tier) return refuse(`${member.name} is already in ${tier.name}.`);
  return allow(
    `Add ${member.name} to ${tier.name}`,
    buildEdit(index.catalog, (builder) => {
      if (known) builder.patch(known, { memberIds: known.memberIds.filter((id) => id !== member.id) });
      joinTier(builder, tier.id, member);
    }),
  );
}

/** Takes members out of a tier. They keep the dependencies that they had through it. */
export function leaveTier(members: readonly Member[], tier: Tier, index: DesignIndex): Allowed {
  return allow(
    `Remove ${formatNames(members)} from ${tier.name}`,
    buildEdit(index.catalog, (builder) => {
      builder.patch(tier, { memberIds: tier.memberIds.filter((id) => members.every((member) => member.id !== id)) });
      for (const { id } of members) inheritDependencies(builder, tier, id);
    }),
  );
}

function inheritDependencies(builder: EditBuilder, tier: Tier, memberId: ElementId): void {
  for (const id of tier.callsIds ?? []) copyDependency(builder, [tier.id, id], [memberId, id]);
}

/** Before a tier is deleted, its members take over its dependencies, and what depended on it depends on all of them. */
export function dissolveTiers(ids: ReadonlySet<ElementId>, index: DesignIndex): Edit {
  return buildEdit(index.catalog, (builder) => {
    for (const tierId of ids) {
      const tier = builder.index.find(Tier, tierId);
      if (!tier) continue;
      for (const id of tier.memberIds) inheritDependencies(builder, tier, id);
      for (const { id } of directUsersOf(tier, builder.index))
        for (const memberId of tier.memberIds) copyDependency(builder, [id, tierId], [id, memberId]);
    }
  });
}

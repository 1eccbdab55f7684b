import { buildEdit } from '#core/edits/editBuilder.ts';
import { unusedName } from '#core/edits/unused.ts';
import { allow, choiceOf, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { addingMissing, afterAdding, forEachOf } from '#kinds/contract/composeGestures.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { membersOf, directUsersOf } from '../../model/services/dependencies.ts';
import { Box, Frame, Server, Service, Site, Tier } from '../../model/elements/index.ts';
import { addBox, dropBox } from './boxes.ts';
import { moveDependency } from './dependencies.ts';
import { freeDataDisks } from '../storage/disks.ts';
import { dropFrame, dropIntoFrame, moveIntoFrame, moveToPlace } from './frames.ts';
import { addFirstMember, addMemberLike, addServerToTier, addToEachMember } from './growTier.ts';
import { SERVICE_ITEMS } from '../palette.ts';
import { serversAt } from '../services/provideStorage.ts';
import { BOX_ITEMS } from './sketchPalette.ts';
import { addTier, addToTier, formTier, joinTier, leaveTier } from './tiers.ts';

/** The edit for dropping a new box, frame or tier, or for dropping any palette item into a frame or a tier. */
export function dropNewSketch(
  item: string,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  if (item === 'frame') return dropFrame(target, context);
  if (isA(Frame, target)) return dropIntoFrame(item, target, context);
  if (item === 'tier') return dropTier(target, context);
  if (isA(Tier, target)) return dropIntoTier(item, target, context);
  const icon = BOX_ITEMS.get(item);
  return icon && (!target || isA(Site, target)) ? dropBox(icon, target, context.index) : undefined;
}

function dropTier(target: ElementBase | undefined, context: EditContext): Verdict | undefined {
  const { index } = context;
  if (!target)
    return allow(
      'Add a tier',
      buildEdit(index.catalog, (builder) => void addTier(builder)),
    );
  if (isA(Service, target) || isA(Box, target)) return formTier([target], index);
  if (!isA(Server, target)) return undefined;
  return (
    choiceOf(index.by(Service, 'serverId', target.id).map((service) => formTier([service], index))) ??
    afterAdding(
      context,
      { label: `Make a tier of a new service on ${target.name}`, item: 'service-custom', into: target },
      (later, id) => later.drop({ new: 'tier' }, id),
    )
  );
}

function dropIntoTier(item: string, tier: Tier, context: EditContext): Verdict | undefined {
  const members = membersOf(tier, context.index);
  const [role, icon] = [SERVICE_ITEMS.get(item), BOX_ITEMS.get(item)];
  const model = members.findLast((one) =>
    isA(Service, one) ? item === 'server' || (one.role === role && role !== 'custom') : one.icon === icon,
  );
  if (model) return addMemberLike(model, context);
  if (item === 'floating-address') return addTierAddress(tier, context.index);
  if (members.length > 0 && role) return addToEachMember(role, tier, context);
  if (members.length > 0 && item === 'mount') return mountOnEachMember(tier, context);
  if (members.length > 0) return undefined;
  if (role) return addFirstMember(role, tier, context);
  if (item === 'server') return addFirstMember('custom', tier, context);
  const edit = icon && buildEdit(context.index.catalog, (builder) => joinTier(builder, tier.id, addBox(builder, icon)));
  return edit && allow(`Add a box to ${tier.name}`, edit);
}

/** No cluster manager runs the address of a tier, so it is a box through which the tier is reached. */
function addTierAddress(tier: Tier, index: DesignIndex): Verdict {
  const edit = buildEdit(index.catalog, (builder) => {
    const { id } = builder.add(Box, unusedName(index.all(Box), 'Virtual IP address'), {
      icon: 'none',
      callsIds: [tier.id],
    });
    for (const user of directUsersOf(tier, index)) moveDependency(builder, [user.id, tier.id], [user.id, id]);
  });
  return {
    ...addingMissing(`Add a virtual IP address in front of ${tier.name}`, edit),
    note: 'It is drawn, and not configured.',
  };
}

function mountOnEachMember(tier: Tier, context: EditContext): Verdict | undefined {
  const label = `Mount a data disk on each server of ${tier.name}`;
  const mount = (later: EditContext, id: ElementId): Verdict => later.drop({ new: 'mount' }, id);
  return forEachOf(serversAt(tier, context), label, context, (into, later) => {
    const [free] = freeDataDisks(later.index, into.id);
    return free ? mount(later, free.id) : afterAdding(later, { label, item: 'disk-data', into }, mount);
  });
}

/** The edit for moving an element into or out of a frame or a tier, or for moving a frame. */
export function dropMovedSketch(
  moved: ElementBase,
  target: ElementBase | undefined,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (isA(Frame, target)) return moveIntoFrame(moved, target, context);
  if (isA(Tier, target)) {
    if (isA(Server, moved)) return addServerToTier(moved, target, context);
    return isA(Service, moved) || isA(Box, moved) ? addToTier(moved, target, index) : undefined;
  }
  if (target && !isA(Site, target)) return undefined;
  const tier = index.find(Tier, context.containerOf(moved.id));
  if (!tier) return moveToPlace(moved, target, context);
  const members = membersOf(tier, index).filter((one) => (isA(Service, one) ? one.serverId : one.id) === moved.id);
  // A member that moves to a location stays in its tier, like a member of a cluster.
  return target ? undefined : leaveTier(members, tier, index);
}

import type { Action } from '#core/edits/verdict.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { isDependent, membersOf, tiersOf } from '../../model/services/dependencies.ts';
import { Arrow, Box, Server, Service, Tier } from '../../model/elements/index.ts';
import { actionOf, MAX_TARGETS } from '../actions.ts';
import { reverseArrow } from '../arrows.ts';
import { turnIntoServer } from './boxes.ts';
import { arrowsToDependencies, arrowToDependency } from './dependencies.ts';
import { addMemberLike } from './growTier.ts';
import { leaveTier } from './tiers.ts';

/** The menu actions for boxes, arrows and tiers. */
export function sketchActions(element: ElementBase, context: EditContext): readonly Action[] {
  const { index } = context;
  if (isA(Arrow, element))
    return [reverseArrow(element, index), ...arrowToDependency(element, index).slice(0, MAX_TARGETS)];
  if (isA(Server, element)) {
    const [only, ...others] = index.by(Service, 'serverId', element.id);
    return only && others.length === 0 ? growActions(only, context) : [];
  }
  if (!isDependent(element)) return [];
  if (isA(Tier, element)) {
    const last = membersOf(element, index).at(-1);
    return last ? growActions(last, context) : [];
  }
  return [
    ...growActions(element, context),
    ...tiersOf(element, index).flatMap((tier) => actionOf(`leave-${tier.id}`, leaveTier([element], tier, index))),
    ...(isA(Box, element)
      ? [
          { id: 'to-server', label: `Turn ${element.name} into a server`, edit: turnIntoServer(element, index) },
          ...arrowsToDependencies(element, index),
        ]
      : []),
  ];
}

/** A service that fails over is already redundant in another way. */
function growActions(member: Service | Box, context: EditContext): Action[] {
  const isFixed = isA(Box, member) ? member.icon !== 'users' : member.standbyIds.length === 0;
  const isOffered = isFixed || tiersOf(member, context.index).length > 0;
  return isOffered ? actionOf('grow-tier', addMemberLike(member, context)) : [];
}

import { containerMembers } from '#core/model/containerMembers.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import type { LinkPart } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import {
  dependencyLabel,
  dependentsIn,
  describeNeed,
  membersOf,
  statedDependenciesOf,
} from '../model/services/dependencies.ts';
import { Tier } from '../model/elements/index.ts';
import { outagesOf } from '../simulation/availability.ts';
import type { Outage } from '../simulation/spreadOutages.ts';

const layer = 'dependencies';

/** Describes tiers and dependencies. A dependency on something that does not work is interrupted, so a failure marks its whole path. */
export function dependencyParts(context: DrawContext): DiagramPart[] {
  const { index } = context;
  const linked = dependentsIn(index).filter((one) => isA(Tier, one) || (one.callsIds ?? []).length > 0);
  if (linked.length === 0) return [];
  const outages = outagesOf(context);
  return [
    ...index.all(Tier).flatMap((tier) => [...tierParts(tier, context), ...replicationParts(tier, context)]),
    ...linked.flatMap((one) =>
      statedDependenciesOf(one, index).map(({ id: to }): DiagramPart => ({
        part: 'link',
        elementId: one.id,
        key: `needs-${to}`,
        from: one.id,
        to,
        meaning: 'dependency',
        heads: 'forward',
        ...labelOf(dependencyLabel(one, to)),
        isCut: outages.has(to) || isBlockedBy(outages.get(one.id), to),
        layer,
      })),
    ),
  ];
}

function isBlockedBy(outage: Outage | undefined, id: ElementId): boolean {
  return outage?.cause === 'dependency' && outage.dependency.id === id;
}

function labelOf(text: string): Pick<LinkPart, 'label' | 'docs'> {
  return text === '' ? { label: [] } : { label: [text], docs: { label: text } };
}

/** A tier is a frame around the servers of its members. If they cannot be drawn together, it is a box with a line to each member. */
function tierParts(tier: Tier, context: DrawContext): DiagramPart[] {
  const { id: elementId, name, order } = tier;
  const need = describeNeed(tier);
  const memberIds = containerMembers(context.index).get(elementId);
  if (memberIds) {
    const title = `${name} (${need})`;
    return [{ part: 'frame', elementId, role: 'tier', name, title, memberIds, docs: { group: 'tier' } }];
  }
  return [
    { part: 'card', elementId, role: 'box', icon: 'tier', name, title: name, subtitles: [need], order, layer },
    ...membersOf(tier, context.index).map(({ id: to }): DiagramPart => ({
      part: 'link',
      elementId,
      key: `member-${to}`,
      from: elementId,
      to,
      meaning: 'member',
      heads: 'none',
      label: [],
      isCut: outagesOf(context).has(to),
      layer,
    })),
  ];
}

function replicationParts(tier: Tier, { index }: DrawContext): DiagramPart[] {
  const { id: elementId, replication } = tier;
  if (replication === undefined) return [];
  const ids = containerMembers(index).get(elementId) ?? tier.memberIds;
  const look = { part: 'link', meaning: 'plain', heads: 'both', line: 'solid', ...labelOf(replication) } as const;
  return ids.slice(1).map((to, at) => ({ ...look, elementId, key: `replica-${at}`, from: ids[at] ?? to, to }));
}

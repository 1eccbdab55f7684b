import type { Action, Allowed, Verdict } from '#core/edits/verdict.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { isWholeEnd, standbyPairs, machinesOf } from '../model/services/standbys.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { Server, Filesystem, Service, Site, Standby } from '../model/elements/index.ts';
import { choiceOf, allow } from '#core/edits/verdict.ts';
import { drawArrow } from './arrows.ts';
import { isA } from '#core/model/element.ts';
import { siteOf } from '../model/servers/failureDomains.ts';
import { patchElement } from '#core/edits/edit.ts';

/** Adds the choice of a standby link to the meanings of a line between two like things that share no machine. */
export function withStandbyChoice(
  other: Verdict | undefined,
  production: ElementBase,
  standby: ElementBase,
  context: EditContext,
): Verdict | undefined {
  const { index } = context;
  if (production.type !== standby.type || !canHaveStandby(production, standby, context)) return other;
  const machines = machinesOf(production, index);
  const isKnown = standbyPairs(index).some((pair) =>
    [production, standby].every((one) => one === pair.production || one === pair.standby),
  );
  if (isKnown || machinesOf(standby, index).some((id) => machines.includes(id))) return other;
  const edit = buildEdit(index.catalog, (builder) =>
    builder.add(Standby, 'Standby', { standbyId: standby.id, productionId: production.id }),
  );
  const link: Allowed = { ...allow(`Make ${standby.name} the standby of ${production.name}`, edit), isLine: true };
  return choiceOf([other ?? (isWholeEnd(production, index) ? drawArrow(production, standby, index) : undefined), link]);
}

function canHaveStandby(production: ElementBase, standby: ElementBase, { index, isStorage }: EditContext): boolean {
  if (isA(Site, production) && isA(Site, standby)) return production.scale === 'site' && standby.scale === 'site';
  if (isA(Service, production) && isA(Service, standby))
    return production.role === standby.role && siteOf(production.serverId, index) !== siteOf(standby.serverId, index);
  if (isStorage(production)) return !('serverId' in production) && !isA(Filesystem, production);
  return (
    isWholeEnd(production, index) && !isA(Server, production) && !index.catalog.get(production.type)?.isDescriptive
  );
}

export function reverseStandby({ id, standbyId, productionId }: Standby): Action {
  return {
    id: 'reverse',
    label: 'Swap production and standby',
    edit: (design) => patchElement(design, id, { standbyId: productionId, productionId: standbyId }),
  };
}

import { bySiblingOrder } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { candidateServersOf, Mount, Server, Service } from '#kinds/common/index.ts';
import type { EditContext } from '#kinds/contract/kind.ts';
import { clusterOf } from './members.ts';

/** A server and those outside any cluster that it replicates with or fails over to, directly or through each other. */
export function withPartners(server: Server, context: EditContext): readonly Server[] {
  const { index } = context;
  const ids = new Set([server.id]);
  for (const id of ids) {
    for (const partnerId of partnersOf(id, context)) if (!clusterOf(index, partnerId)) ids.add(partnerId);
  }
  return [...ids].flatMap((id) => index.find(Server, id) ?? []).sort(bySiblingOrder);
}

/** The servers that a server replicates with or fails over to. */
export function partnersOf(id: ElementId, { index, paths }: EditContext): readonly ElementId[] {
  return index.referrers(id).flatMap(({ element }) => {
    const mover = index.find(Mount, element.id) ?? index.find(Service, element.id);
    if (mover) return candidateServersOf(mover);
    const whole = index.parentOf(element);
    return (whole && whole.id !== id ? index.referrers(whole.id) : [])
      .map((referrer) => referrer.element)
      .filter(
        (part) => index.parentOf(part) === whole && paths.needs(part.id).some(({ action }) => action === 'promote'),
      )
      .flatMap((part) => paths.reaches(part.id));
  });
}

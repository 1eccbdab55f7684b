import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import {
  collectEffects,
  connectionKey,
  isStartingState,
  NO_EFFECTS,
  type Defect,
  type Effect,
  type Effects,
} from '#core/model/defect.ts';
import { Mount, mountsOfService, rawStorageOf, Service } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';

type Structure = Pick<ViewContext, 'index' | 'paths' | 'managed' | 'managers'>;

const IMPLIED: Readonly<Partial<Record<Effect, readonly Effect[]>>> = {
  'strands-data': ['prevents-failover', 'risks-data'],
};

/** Spreads the effect of each defect to the parts of its element, and up the storage stack to the mounts and services. */
export function spreadDefects(defects: readonly Defect[], structure: Structure): Effects {
  if (defects.length === 0) return NO_EFFECTS;
  return collectEffects((type) => {
    const named = defects.flatMap(({ effect, message }) => {
      if (!effect || (effect.type !== type && !IMPLIED[effect.type]?.includes(type))) return [];
      const [first = '', ...others] = effect.elementIds;
      const keys =
        type === 'starts-disconnected'
          ? others.map((id) => connectionKey(first, id))
          : effect.elementIds.filter((id) => structure.index.get(id));
      return keys.map((key) => [key, message] as const);
    });
    return named.length === 0 || isStartingState(type) ? named : spread(type, new Map(named.toReversed()), structure);
  });
}

function spread(
  type: Effect,
  causes: Map<ElementId, string | undefined>,
  { index, paths, managed, managers }: Structure,
): (readonly [ElementId, string])[] {
  for (const { elementId, serverIds } of managers) {
    const cause = causes.get(elementId);
    const own = cause === undefined ? [] : managed.filter((one) => one.serverIds.some((id) => serverIds.includes(id)));
    for (const id of own.flatMap(({ elementIds }) => elementIds)) causes.set(id, cause);
  }
  const named = new Map(causes);
  const first = (ids: readonly ElementId[]): string | undefined => ids.map(causeOf).find((one) => one !== undefined);
  const inherited = (id: ElementId): string | undefined => {
    const element = index.get(id);
    if (isA(Mount, element)) {
      // The client of a share can move, even if the share cannot.
      const pins = type === 'prevents-failover' || type === 'strands-data';
      return pins && paths.systemPath(element.sourceId, element.serverId)?.share
        ? undefined
        : first([element.sourceId ?? []].flat());
    }
    if (isA(Service, element))
      return first([
        ...mountsOfService(element, element.serverId, index).map((one) => one.id),
        ...rawStorageOf(element),
      ]);
    const below = paths.restsOn(id);
    // Replicated storage starts without some of its disks.
    return type === 'prevents-start' && below.some((one) => causeOf(one) === undefined) ? undefined : first(below);
  };
  const causeOf = (id: ElementId): string | undefined => {
    if (!causes.has(id)) {
      const around = ancestorsOf(index, id).find((one) => named.has(one.id));
      causes.set(id, around ? named.get(around.id) : inherited(id));
    }
    return causes.get(id);
  };
  return index.elements.flatMap(({ id }) => {
    const cause = causeOf(id);
    return cause === undefined ? [] : [[id, cause] as const];
  });
}

/** The cluster resources, each banned from the servers on which a defect keeps it from running. */
export function withBans(managed: readonly ManagedResource[], effects: Effects): readonly ManagedResource[] {
  if (effects === NO_EFFECTS) return managed;
  return managed.map((resource): ManagedResource => {
    const [id = ''] = resource.elementIds;
    const [stopped, pinned] = [effects['prevents-start'].get(id), effects['prevents-failover'].get(id)];
    if (stopped === undefined && pinned === undefined) return resource;
    return {
      ...resource,
      eligible: (serverId, simulation, index) => {
        const why = stopped ?? (serverId === resource.serverIds[0] ? undefined : pinned);
        if (why !== undefined) return { score: null, why };
        return resource.eligible?.(serverId, simulation, index) ?? { score: 0, why: '' };
      },
    };
  });
}

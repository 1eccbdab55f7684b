import { memoize } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { Isolation } from '#core/model/simulationState.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Box, isWithin, Server, Site } from '#kinds/common/index.ts';
import { isStandby, reportSubjectsOf } from './subjects.ts';

/**
 * The network partitions to simulate: each site or room that splits the group's machines, each pair of such sibling locations, and each server that
 * another can replace.
 */
export const isolationsOf = memoize((paths: PathContext): readonly Isolation[] => {
  const { index } = paths;
  const machines = index.elements.filter(
    (element) => isA(Server, element) || (!index.catalog.get(element.type)?.isShared && 'siteId' in element),
  );
  const divides = ({ id }: ElementBase): boolean => {
    const inside = machines.filter((machine) => isWithin(machine.id, id, index));
    return inside.length > 0 && inside.length < machines.length;
  };
  const places = index.all(Site).filter((site) => site.scale !== 'rack' && divides(site));
  const pairs = places.flatMap((a, at) =>
    places.slice(at + 1).flatMap((b) => (a.siteId === b.siteId ? [{ elementId: a.id, fromId: b.id }] : [])),
  );
  const redundant = new Set(
    reportSubjectsOf(paths).flatMap(({ serverIds }) => (serverIds.length > 1 ? serverIds : [])),
  );
  const servers = index.all(Server).filter(({ id }) => redundant.has(id));
  const used = new Set(
    reportSubjectsOf(paths)
      .filter(({ element }) => !isStandby(element.id, index))
      .flatMap(({ serverIds, stack }) => [
        ...serverIds,
        ...stack.flatMap(({ id }) => ancestorsOf(index, id).map((one) => one.id)),
      ]),
  );
  const production = machines.filter((one) => used.has(one.id) || isA(Box, one));
  // The connection of the clients is not part of the design. Otherwise a witness or a copy at another site would add its outages.
  const isolated = places.filter(({ id }) => !production.every((machine) => isWithin(machine.id, id, index)));
  return [...isolated.map(({ id }) => ({ elementId: id })), ...pairs, ...servers.map(({ id }) => ({ elementId: id }))];
});

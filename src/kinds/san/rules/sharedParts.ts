import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { Network, placeOf, nonRedundantDomains, sharedPortOf, type Server } from '#kinds/common/index.ts';
import { SanController, SanPath, SanSwitch, type SanArray } from '../model/elements.ts';
import { portsOf } from '../model/sanPaths.ts';

/** For each array, the switches that lead to it. */
const fabricsOf = memoize((index: DesignIndex) => {
  const fabrics = new Map<ElementId, Set<ElementId>>();
  for (const { controllerId, switchId } of index.all(SanPath)) {
    const arrayId = index.find(SanController, controllerId)?.arrayId;
    if (arrayId !== undefined) fabrics.set(arrayId, (fabrics.get(arrayId) ?? new Set()).add(switchId));
  }
  return fabrics;
});

/** The server and array at the ends of the paths. Their own dependencies are not attributed to the paths. */
interface Ends {
  readonly array: SanArray;
  readonly server: Server;
}

/**
 * What all paths from a server to an array depend on: a switch, controller or host port, or else a power feed, device or location behind them. A
 * single point of failure for the whole array is reported on the array instead.
 */
export function sharedParts(paths: readonly SanPath[], ends: Ends, index: DesignIndex): readonly ElementBase[] {
  const parts = inAll(paths.map((path) => partsOf(path, ends, index)));
  const networkIds = paths.map(({ switchId }) => index.find(SanSwitch, switchId)?.networkId ?? '');
  const port = ends.array.transport === 'iscsi' ? sharedPortOf(ends.server.id, networkIds, index) : undefined;
  if (port) return [...parts, { ...port, name: `one network port of ${ends.server.name}` }];
  if (parts.length > 0) return parts;
  const own = new Set([ends.array, ends.server].flatMap((end) => failureCausesOf(end, index)));
  return inAll(paths.map((path) => domainsOf(path, index))).filter((domain) => !own.has(domain));
}

function partsOf(path: SanPath, { array }: Ends, index: DesignIndex): readonly ElementBase[] {
  const controllers = index.by(SanController, 'arrayId', array.id);
  const fabrics = fabricsOf(index).get(array.id) ?? new Set();
  const ports = array.transport === 'fc' ? portsOf(path, index) : [];
  return [
    ...(fabrics.size > 1 ? [index.get(path.switchId)] : []),
    ...(controllers.length > 1 ? [index.get(path.controllerId)] : []),
    ...(ports.length === 1 ? ports : []),
  ].filter((part) => part !== undefined);
}

function domainsOf(path: SanPath, index: DesignIndex): readonly ElementBase[] {
  const fabric = index.find(SanSwitch, path.switchId);
  const network = index.find(Network, fabric?.networkId);
  return [fabric, network].flatMap((part) => (part ? failureCausesOf(part, index) : []));
}

function failureCausesOf(element: ElementBase, index: DesignIndex): readonly ElementBase[] {
  const place = placeOf(element, index);
  return place ? [place, ...nonRedundantDomains(element, index)] : nonRedundantDomains(element, index);
}

function inAll(sets: readonly (readonly ElementBase[])[]): readonly ElementBase[] {
  const [first = [], ...others] = sets;
  return [...new Set(first)].filter((element) => others.every((set) => set.includes(element)));
}

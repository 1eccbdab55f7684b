import type { ConnectivityState } from '#kinds/common/index.ts';
import { startsDisconnected } from '#core/model/defect.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { asOneRead } from '#core/simulation/trackContext.ts';
import {
  noOffer,
  type Offer,
  type PathContext,
  type StorageContext,
  type StorageLayer,
  type StorageLayers,
  type StorageLoss,
} from '#core/storage/offer.ts';
import { activationNeeds, logicalVolumePath, offerThroughGroup, wiringOf } from '#kinds/common/index.ts';
import { Initiator, SanArray, type Lun } from '../model/elements.ts';
import { lunDevice } from '../model/lunDevice.ts';
import { hasMultipath } from '../model/pathSettings.ts';
import { arraysUsedBy, initiatorsOf, isAlive, pathsTo } from '../model/sanPaths.ts';
import { failoverStall, longestWait } from './pathLoss.ts';
import { memoizeText, memoizeFor } from '#core/lazy.ts';

const lun: StorageLayer<Lun> = {
  technology: 'a SAN',
  restsOn: () => [],
  offer: offerLun,
  systemPath: (element, serverId, paths) => {
    if (mappedOn(element, serverId, paths.index).length === 0) return undefined;
    if (pathsTo(paths.index, element.arrayId, serverId).length === 0) return undefined;
    const device =
      element.volumeGroup === '' ? lunDevice(element, paths.index) : logicalVolumePath(element.volumeGroup);
    const array = paths.index.find(SanArray, element.arrayId);
    if (device === undefined || !array) return undefined;
    const raw = lunDevice(element, paths.index);
    const scsi = raw === undefined ? undefined : { device: raw, isMultipath: hasMultipath(array) };
    return { device, options: ['_netdev'], scsi, loss: lunLoss(element, array, serverId, paths.index) };
  },
  needs: activationNeeds,
  reaches: reachesLun,
  size: ({ size }) => size,
};

/** The storage layers of this kind, by element type. */
export const storage: StorageLayers = { lun };

/** The element types that provide no storage, with the reason. */
export const noStorage: Readonly<Record<string, string>> = {
  'san-array': 'An array provides storage through its LUNs.',
  'san-controller': 'A controller provides access to the LUNs of its array, not storage of its own.',
  'san-switch': 'A SAN switch carries traffic and does not provide storage.',
  'san-path': 'A path connects to an array and does not provide storage.',
  'san-initiator': 'An initiator identifies a server and does not provide storage.',
};

/** The times are the same for all LUNs of an array. */
const waitsFor = memoizeFor((index: DesignIndex, array: SanArray) =>
  memoizeText((serverId) => {
    const arrays = arraysUsedBy(index, serverId);
    const canFailOver = hasMultipath(array) && pathsTo(index, array.id, serverId).length > 1;
    return {
      longestWait: longestWait(array, arrays),
      failoverStall: canFailOver ? failoverStall(array, arrays) : undefined,
      isEndless: hasMultipath(array) && array.whenNoPath === 'queue',
    };
  }),
);

const pathCounter = memoizeFor((wiring: ConnectivityState, arrayId: ElementId) =>
  memoizeText((serverId) => {
    const [paths, array] = [pathsTo(wiring.index, arrayId, serverId), wiring.index.find(SanArray, arrayId)];
    // Without multipathd, a server uses the device of one path, and never another.
    const used = array && !hasMultipath(array) ? paths.slice(0, 1) : paths;
    return { total: used.length, working: used.filter((path) => isAlive(path, wiring)) };
  }),
);

function lunLoss(element: Lun, array: SanArray, serverId: ElementId, index: DesignIndex): StorageLoss {
  return {
    ...waitsFor(index, array)(serverId),
    whyLost: asOneRead((simulation) => {
      const { access, why } = offerDevice(element, serverId, { index, simulation });
      return access === 'none' ? why : undefined;
    }),
  };
}

function reachesLun(element: Lun, { index }: PathContext): readonly ElementId[] {
  const serverIds = new Set(initiatorsOf(index, element).map((initiator) => initiator.serverId));
  return [...serverIds].filter((serverId) => pathsTo(index, element.arrayId, serverId).length > 0);
}

function mappedOn({ initiatorIds }: Lun, serverId: ElementId, index: DesignIndex): readonly Initiator[] {
  return index.by(Initiator, 'serverId', serverId).filter(({ id }) => initiatorIds.includes(id));
}

function offerLun(element: Lun, serverId: ElementId, context: StorageContext): Offer {
  const device = offerDevice(element, serverId, context);
  const offer = offerThroughGroup(device, element, serverId, context);
  return offer.access === 'none' && device.access !== 'none' ? { ...offer, isAttached: true } : offer;
}

function offerDevice(
  element: Lun,
  serverId: ElementId,
  { index, simulation }: Pick<StorageContext, 'index' | 'simulation'>,
): Offer {
  const { failed } = simulation;
  if (failed.has(element.id) || failed.has(element.arrayId)) return noOffer('block', `${element.name} is down.`);
  if (failed.has(serverId)) return noOffer('block', 'The server is down.');
  const mapped = mappedOn(element, serverId, index);
  if (mapped.length === 0) return noOffer('block', `${element.name} is not mapped to the server.`);
  const stopped = simulation.effects['prevents-start'];
  if (mapped.every(({ id }) => failed.has(id) || stopped.has(id))) return noOffer('block', 'The initiator is down.');
  const { total, working } = pathCounter(wiringOf(index, simulation), element.arrayId)(serverId);
  const alive = working.filter(({ id }) => !startsDisconnected(simulation.effects, element.id, id)).length;
  if (alive === 0) return noOffer('block', `All paths to ${element.name} are down (${total} configured).`);
  if (simulation.revoked.get(serverId)?.includes(element.id)) {
    return { medium: 'block', access: 'read-only', concurrent: true, why: 'A SCSI reservation rejects its writes.' };
  }
  const why = `${alive} of ${total} paths are up.`;
  return { medium: 'block', access: 'read-write', concurrent: true, why };
}

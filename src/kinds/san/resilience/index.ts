import type { ComponentClass } from '#core/model/assumptions.ts';
import { isA } from '#core/model/element.ts';
import type { RecoveryPhase } from '#core/resilience/report.ts';
import { fail, succeed } from '#core/result.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { ANY_CLIENT, wiringOf, isSeparated } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { KindResilience, Recovery, ServedStorage } from '#kinds/contract/kindResilience.ts';
import { Lun, SanArray, SanController, SanPath, SanSwitch } from '../model/elements.ts';
import { hasMultipath } from '../model/pathSettings.ts';
import { arraysUsedBy, isAlive, pathsTo } from '../model/sanPaths.ts';
import { pathStall } from '../simulation/pathLoss.ts';
import { hardware } from './hardware.ts';

const CLASSES: Readonly<Record<string, ComponentClass>> = {
  [SanArray.type]: 'array',
  [SanController.type]: 'controller',
  [SanSwitch.type]: 'switch',
  [SanPath.type]: 'path',
};

export const resilience: KindResilience = {
  hardware,
  volumeTraits: (lun) =>
    isA(Lun, lun)
      ? { number: 0, size: 0, wwid: lun.wwid !== '', alias: lun.alias !== '', volumeGroup: lun.volumeGroup !== '' }
      : undefined,
  componentClass: ({ type }) => CLASSES[type],
  // A switch without a network stands for its whole fabric.
  assumedConnection: (fabric, index) =>
    isA(SanSwitch, fabric) && fabric.networkId !== undefined
      ? {
          serverIds: index.by(SanPath, 'switchId', fabric.id).map(({ serverId }) => serverId),
          networkIds: [fabric.networkId],
          purpose: 'storage',
          fieldsFor: (networkId) => ({ networkId }),
        }
      : undefined,
  servedStorage: (element, paths) => (isA(Lun, element) ? servedLun(element, paths) : undefined),
  isDegraded: ({ element, stack, serverIds }, view) =>
    isA(Lun, element)
      ? view.paths
          .reaches(element.id)
          .some((id) => !view.simulation.failed.has(id) && lostPaths(element, id, view).length > 0)
      : stack.some((lun) => isA(Lun, lun) && serverIds.some((serverId) => lostPaths(lun, serverId, view).length > 0)),
  recoveryPhases,
  capacity: (element) =>
    isA(Lun, element)
      ? {
          rawBytes: fail('The disks of the array are not part of the design.'),
          usableBytes: element.size === undefined ? fail('The LUN has no size.') : succeed(element.size),
          resyncSeconds: fail('The array rebuilds its own disks.'),
        }
      : undefined,
};

/** A LUN counts as served while any path to it works, even if the server on that path is down. */
function servedLun(lun: Lun, { index, reaches }: PathContext): ServedStorage {
  const userIds = reaches(lun.id);
  const array = index.find(SanArray, lun.arrayId);
  // Without multipathd, a server uses only its first path.
  const most = array && !hasMultipath(array) ? 1 : Infinity;
  const paths = userIds.flatMap((serverId) => pathsTo(index, lun.arrayId, serverId).slice(0, most));
  const controllerIds = index.by(SanController, 'arrayId', lun.arrayId).map(({ id }) => id);
  return {
    access: 'block',
    serverIds: [],
    hostsIn: ({ simulation }) => {
      const { failed, broken } = simulation;
      const carries = ({ id, switchId }: SanPath): boolean =>
        !broken.has(id) &&
        ![switchId, index.find(SanSwitch, switchId)?.networkId].some((part) => failed.has(part ?? ''));
      const reached =
        paths.length === 0 ? controllerIds : paths.filter(carries).map(({ controllerId }) => controllerId);
      const isCutOff = (id: string): boolean => isSeparated(wiringOf(index, simulation), id, lun.arrayId);
      if (failed.has(lun.id) || [...userIds, ANY_CLIENT].every(isCutOff)) return [];
      return controllerIds.length === 0 ? [lun.arrayId] : reached.filter((id) => !failed.has(id));
    },
    userIn: ({ simulation }) => userIds.find((id) => !simulation.failed.has(id)) ?? ANY_CLIENT,
  };
}

function lostPaths(lun: Lun, serverId: string, { index, simulation }: ViewContext): readonly SanPath[] {
  return pathsTo(index, lun.arrayId, serverId).filter((path) => !isAlive(path, wiringOf(index, simulation)));
}

function recoveryPhases({ subject, before, after, serverId }: Recovery): readonly RecoveryPhase[] {
  const { index, simulation } = after;
  return subject.stack.flatMap((lun): RecoveryPhase[] => {
    const array = isA(Lun, lun) ? index.find(SanArray, lun.arrayId) : undefined;
    if (!array || !isA(Lun, lun)) return [];
    const lost = lostPaths(lun, serverId, after);
    if (lost.length <= lostPaths(lun, serverId, before).length) return [];
    const stall = pathStall(array, arraysUsedBy(index, serverId));
    const takeover = lost.some(({ controllerId }) => simulation.broken.has(controllerId)) ? array.failoverSeconds : 0;
    return takeover > stall
      ? [{ phase: 'stall', seconds: takeover, basis: 'controller takeover' }]
      : [{ phase: 'stall', seconds: stall, basis: 'multipath failover' }];
  });
}

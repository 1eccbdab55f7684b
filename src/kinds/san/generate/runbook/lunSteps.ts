import { recordDeployedCommand, recordSteps } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import {
  candidateServersOf,
  Filesystem,
  formatStep,
  groupSteps,
  inServerOrder,
  isClusterFilesystem,
  logicalVolumesOn,
  storageUsersOf,
  volumeGroupUse,
} from '#kinds/common/index.ts';
import type { Lun } from '../../model/elements.ts';
import { lunDevice } from '../../model/lunDevice.ts';
import { lunNames } from '../../model/lunNames.ts';
import { initiatorsOf } from '../../model/sanPaths.ts';
import { wwidOf } from '../../model/wwidOf.ts';
import { joinLunScript, lunScript } from '../config/lunScript.ts';

/**
 * Creates each volume group and filesystem on the LUNs once.
 *
 * @throws ConfigProblem for an alias, WWID or volume group that is invalid.
 */
export function lunSteps(index: DesignIndex): readonly RunbookStep[] {
  return lunNames(index).flatMap(([lun, name]) => {
    if (lunScript(lun, index).length === 0) return [];
    const hostIds = hostsOf(lun, index);
    const script = {
      name,
      what: `Destroys all data on the LUN ${lun.alias}`,
      thing: `LUN ${lun.wwid === '' ? lun.alias : wwidOf(lun)}`,
      prepare: `san/prepare-${name}.sh`,
      hostIds,
      elementIds: [lun.id],
    };
    if (lun.volumeGroup === '') return [filesystemStep(lun, script, index)].flat();
    return groupSteps({
      ...script,
      volumeGroup: lun.volumeGroup,
      use: volumeGroupUse(lun.id, index),
      volumes: logicalVolumesOn(lun.id, index),
      join: joinLunScript(lun, index).length > 0 ? `san/join-${name}.sh` : undefined,
    });
  });
}

/**
 * The servers that can use the LUN, starting with the preferred server of its mount, which creates the filesystems. A
 * shared volume group is limited to the servers that mount it, because only they run its lock daemon.
 */
function hostsOf(lun: Lun, index: DesignIndex): readonly ElementId[] {
  const mapped = initiatorsOf(index, lun).map(({ serverId }) => serverId);
  const homes = storageUsersOf(index, lun.id)
    .flatMap(candidateServersOf)
    .filter((id) => mapped.includes(id));
  if (volumeGroupUse(lun.id, index) === 'shared') return inServerOrder(homes, index);
  return [...new Set([...homes, ...mapped])];
}

interface LunScript {
  readonly name: string;
  readonly what: string;
  readonly thing: string;
  readonly prepare: string;
  readonly hostIds: readonly ElementId[];
  readonly elementIds: readonly ElementId[];
}

/** The step that creates a filesystem directly on the LUN, for a mount that does not fail over. */
function filesystemStep(lun: Lun, script: LunScript, index: DesignIndex): RunbookStep[] {
  const filesystem = index.by(Filesystem, 'backingId', lun.id).find((candidate) => !isClusterFilesystem(candidate));
  const device = lunDevice(lun, index);
  if (!filesystem || device === undefined) return [];
  return [
    formatStep({
      phase: 'shared-storage',
      stage: 'lun-filesystem',
      hostIds: script.hostIds.slice(0, 1),
      type: filesystem.fsType,
      device,
      name: script.name,
      what: script.what,
      run: `bash "$BUNDLE/${script.prepare}"\n${recordDeployedCommand(script.thing)}`,
      elementIds: [lun.id, filesystem.id],
    }),
    ...recordSteps({
      phase: 'shared-storage',
      title: `Record that the LUN ${lun.alias} was deployed`,
      hostIds: script.hostIds.slice(1),
      things: [script.thing],
      elementIds: [lun.id],
    }),
  ];
}

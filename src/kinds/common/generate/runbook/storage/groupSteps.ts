import { recordDeployedCommand, recordSteps, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import { logicalVolumePath, type LogicalVolume } from '../../../model/storage/logicalVolumes.ts';
import type { VolumeGroupUse } from '../../../model/storage/volumeGroups.ts';

/** A volume group and the bundle scripts that create it. */
export interface GroupScripts {
  readonly volumeGroup: string;
  readonly use: VolumeGroupUse;
  readonly volumes: readonly LogicalVolume[];
  /** The name that the CONFIRM environment variable must contain before the script overwrites the device. */
  readonly name: string;
  /** The state key of the underlying device, which survives renaming: "LUN 3600...". */
  readonly thing: string;
  /** The warning that the administrator must confirm: "Destroys all data on the LUN kolab". */
  readonly what: string;
  /** The bundle path of the script that creates the group on one host. */
  readonly prepare: string;
  /** The script that makes the group available on the other hosts. Undefined if they find it automatically. */
  readonly join: string | undefined;
  /** The hosts that can use the group. The first one creates it. */
  readonly hostIds: readonly ElementId[];
  readonly elementIds: readonly ElementId[];
}

/**
 * Creates a volume group on its first host, activates it for mkfs, deactivates it, and makes it available on the other
 * hosts. A shared group needs the lock daemon that the cluster runs (lvmlockd(8)).
 */
export function groupSteps(group: GroupScripts): readonly RunbookStep[] {
  const { volumeGroup, use, name, what, thing, elementIds } = group;
  const [first, ...others] = group.hostIds;
  if (first === undefined) return [];
  // Once this state key is recorded, the cluster manages the volume group, which might then be active on another host.
  const left = `volume group ${volumeGroup} on ${thing}`;
  const names = group.volumes.map((volume) => volume.name);
  const device = quoteShell(logicalVolumePath(volumeGroup, names[0]));
  const seen = `lvs --foreign --noheadings ${names.map((one) => quoteShell(`${volumeGroup}/${one}`)).join(' ')}`;
  // The underlying device might be in use on another host and unreadable here.
  const exists = use === 'fixed' ? seen : `{ ${seen} || ${deployedTestCommand(left)}; }`;
  const isShared = use === 'shared';
  const common = { phase: isShared ? ('resources' as const) : ('shared-storage' as const), elementIds };
  const awaitLocks = `wait_for 300 'pgrep -x lvmlockd' 'the cluster to start lvmlockd' || fail 'the cluster has not started lvmlockd on this host'\n`;
  return [
    {
      ...common,
      stage: 'volume-group' as const,
      title: `Create the volume group ${volumeGroup}`,
      hostIds: [first],
      done: exists,
      destroys: { name, what },
      run: `${isShared ? awaitLocks : ''}bash "$BUNDLE/${group.prepare}"\n${recordDeployedCommand(thing)}`,
      check: `${exists} >/dev/null && ${recordDeployedCommand(thing)}`,
    },
    ...(use === 'fixed'
      ? []
      : [
          {
            ...common,
            stage: 'activate-volume-group' as const,
            title: `Activate ${volumeGroup} to create its filesystem`,
            hostIds: [first],
            done: `[ -b ${device} ] || ${deployedTestCommand(left)}`,
            run: `vgchange --activate ${isShared ? 'sy' : 'y'} ${volumeGroup}`,
          },
          {
            ...common,
            stage: 'deactivate-volume-group' as const,
            title: `Deactivate ${volumeGroup} so that the cluster can manage it`,
            hostIds: [first],
            done: deployedTestCommand(left),
            run: `vgchange --activate n ${volumeGroup}
${recordDeployedCommand(left)}`,
          },
        ]),
    ...(group.join === undefined || others.length === 0
      ? []
      : [
          {
            // Run in a later phase where possible, because the group's first host might not be the first to run the current script.
            phase: isShared ? common.phase : ('cluster' as const),
            elementIds,
            stage: 'join-volume-group' as const,
            title: `Make ${volumeGroup} available on this host`,
            hostIds: others,
            run: `${isShared ? awaitLocks : ''}wait_for 600 "bash '$BUNDLE/${group.join}'" 'volume group ${volumeGroup} to appear' || fail 'the volume group ${volumeGroup} was not found. Check that it was created on the first host'`,
          },
        ]),
    ...recordSteps({
      // The other hosts join in a later phase, when the first host has finished the previous script.
      phase: use === 'fixed' ? common.phase : isShared ? 'clients' : 'cluster',
      title: `Record that ${volumeGroup} was created`,
      hostIds: others,
      things: use === 'fixed' ? [thing] : [thing, left],
      elementIds,
    }),
  ];
}

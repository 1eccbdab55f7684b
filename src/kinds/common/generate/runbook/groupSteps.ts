import { recordDeployed, recordSteps, wasDeployed } from '../../../../bundle/runbook/deployedState.ts';
import type { RunbookStep } from '../../../../bundle/runbook/deployment.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { quoteShell } from '../../../../formats/shell.ts';
import { logicalVolume, type VolumeGroupUse } from '../../model/volumeGroups.ts';
import { LVMLOCKD_ID } from '../../simulation/manageLvmLocks.ts';

/** A volume group, and the scripts of the bundle that make it. */
export interface GroupScripts {
  readonly volumeGroup: string;
  readonly use: VolumeGroupUse;
  /** The word that CONFIRM has to hold. */
  readonly name: string;
  /** What hosts remember the device below by: what it is and what stays the same on it under another name, "LUN 3600...". */
  readonly thing: string;
  /** What is destroyed if something is there already: "what is on the LUN kolab". */
  readonly what: string;
  /** Path in the bundle of the script that makes the group, on one host. */
  readonly prepare: string;
  /** Path of the script that lets the other hosts see it; undefined where they do by themselves. */
  readonly join: string | undefined;
  /** Hosts that may use the group, the one that makes it first. */
  readonly hostIds: readonly ElementId[];
  readonly elementIds: readonly ElementId[];
}

/**
 * What makes a volume group on its first host, opens it there for whoever makes the filesystem, closes it again, and lets
 * the other hosts see it. A shared group needs the lock daemon that the cluster runs (lvmlockd(8)).
 */
export function groupSteps(group: GroupScripts): readonly RunbookStep[] {
  const { volumeGroup, use, name, what, thing, elementIds } = group;
  const [first, ...others] = group.hostIds;
  if (first === undefined) return [];
  // From then on it is the cluster's, and may be active on another host.
  const left = `volume group ${volumeGroup} on ${thing}`;
  const device = quoteShell(logicalVolume(volumeGroup));
  const seen = `lvs --foreign --noheadings ${volumeGroup}/${logicalVolume(volumeGroup).replace(/^.*\//, '')}`;
  // What lies below may be in use on another host, and not be readable here.
  const exists = use === 'fixed' ? seen : `{ ${seen} || ${wasDeployed(left)}; }`;
  const isShared = use === 'shared';
  const common = { phase: isShared ? ('resources' as const) : ('shared-storage' as const), elementIds };
  const awaitLocks = `wait_for 300 'pgrep -x lvmlockd' 'the cluster to start lvmlockd' || fail 'the cluster has not started ${LVMLOCKD_ID} on this host'\n`;
  return [
    {
      ...common,
      stage: 'volume-group' as const,
      title: `Create the volume group ${volumeGroup}`,
      hostIds: [first],
      done: exists,
      destroys: { name, what },
      run: `${isShared ? awaitLocks : ''}"$BUNDLE/${group.prepare}"\n${recordDeployed(thing)}`,
      check: `${exists} >/dev/null && ${recordDeployed(thing)}`,
    },
    ...(use === 'fixed'
      ? []
      : [
          {
            ...common,
            stage: 'activate-volume-group' as const,
            title: `Activate ${volumeGroup} to create its filesystem`,
            hostIds: [first],
            done: `[ -b ${device} ] || ${wasDeployed(left)}`,
            run: `vgchange --activate ${isShared ? 'sy' : 'y'} ${volumeGroup}`,
          },
          {
            ...common,
            stage: 'deactivate-volume-group' as const,
            title: `Deactivate ${volumeGroup} so that the cluster can manage it`,
            hostIds: [first],
            done: wasDeployed(left),
            run: `vgchange --activate n ${volumeGroup}
${recordDeployed(left)}`,
          },
        ]),
    ...(group.join === undefined || others.length === 0
      ? []
      : [
          {
            // A script of its own where it can be: the first host need not be the first on which this one runs.
            phase: isShared ? common.phase : ('cluster' as const),
            elementIds,
            stage: 'join-volume-group' as const,
            title: `Make ${volumeGroup} available on this host`,
            hostIds: others,
            run: `${isShared ? awaitLocks : ''}wait_for 600 "'$BUNDLE/${group.join}'" 'volume group ${volumeGroup} to appear' || fail 'the volume group ${volumeGroup} was not found. Check that it was created on the first host'`,
          },
        ]),
    ...recordSteps({
      // The others by then: a script before this one has ended on the first.
      phase: use === 'fixed' ? common.phase : isShared ? 'clients' : 'cluster',
      title: `Record that ${volumeGroup} was created`,
      hostIds: others,
      things: use === 'fixed' ? [thing] : [thing, left],
      elementIds,
    }),
  ];
}

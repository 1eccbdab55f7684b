import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { Disk } from '../../model/elements/disk.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Address } from '../../model/elements/network.ts';

/** Checks that the administrator has provided the new addresses, and the disks that are new or were spare. */
export function hostChecks({ before, after, blankIds }: ChangeContext): readonly ChangeStep[] {
  const isNew = (id: ElementId): boolean => !before.index.get(id) || blankIds.has(id);
  const undo = 'It changes nothing.';
  const addresses = after.deployment.hostIds.flatMap((hostId): ChangeStep[] => {
    const added = after.index
      .by(Address, 'serverId', hostId)
      .filter(
        (address) => isNew(address.id) || (isNew(hostId) && !unknownFields(address, after.index.design).includes('ip')),
      );
    const ips = added.map(({ ip }) => ip);
    const check = `need_addresses ${ips.map(quoteShell).join(' ')}`;
    const title = `Check that ${after.hostNames.get(hostId)} has ${ips.join(', ')}`;
    const explanation = `${isNew(hostId) ? 'Install this host and configure' : 'Configure'} its addresses first. The plan does not change network interfaces.`;
    const elementIds = added.map(({ id }) => id);
    const step = { title, explanation, hostIds: [hostId], commands: [check], check, undo, elementIds };
    return added.length > 0 ? [{ ...step, phase: 'preflight', stage: 'addresses', impact: 'none' }] : [];
  });
  const isTakenIntoUse = (id: ElementId): boolean =>
    !before.index.get(id) || (before.index.referrers(id).length === 0 && after.index.referrers(id).length > 0);
  // The runbook has one step for the disks of all hosts that have the same device and size.
  const disks = after.deployment.steps.flatMap((step): ChangeStep[] => {
    const elementIds = step.stage === 'disks' ? step.elementIds.filter(isTakenIntoUse) : [];
    const hostIds = step.hostIds.filter((hostId) =>
      elementIds.some((id) => (after.index.find(Disk, id)?.serverId ?? hostId) === hostId),
    );
    const explanation = step.requires === undefined ? {} : { explanation: step.requires };
    return hostIds.length > 0 ? [{ ...fromRunbook({ ...step, hostIds, elementIds }, undo), ...explanation }] : [];
  });
  return [...addresses, ...disks];
}

export function mountPointCheck(mount: Mount, { before }: ChangeContext): readonly ChangeStep[] {
  const { id, path } = mount;
  const old = before.index.find(Mount, id);
  const word = quoteShell(path);
  const effect = quoteShell(`The new mount hides the files that are now in ${path}`);
  const step: ChangeStep = {
    phase: 'preflight',
    stage: 'disks',
    title: `Check that the mount point ${path} holds no files`,
    impact: 'none',
    hostIds: candidateServersOf(mount).filter(
      (hostId) => old?.path !== path || !candidateServersOf(old).includes(hostId),
    ),
    commands: [`mountpoint -q ${word} || [ -z "$(ls -A ${word} 2>/dev/null)" ] || confirm ${word} ${effect}`],
    undo: 'It changes nothing.',
    elementIds: [],
  };
  return [step];
}

/** A mount that the design lacks would keep a filesystem busy, or keep its users on the old server. */
export function otherMountChecks(
  hostIds: readonly ElementId[],
  points: readonly string[],
  known: readonly string[],
): readonly ChangeStep[] {
  return points.map((point) => ({
    phase: 'preflight',
    stage: 'disks',
    title: `Check that ${point} has no other mounts`,
    impact: 'none',
    hostIds,
    commands: [shellCommand('need_no_other_mounts', ...new Set([point, ...known]))],
    undo: 'It changes nothing.',
    elementIds: [],
  }));
}

import type { ConfigFile } from '#bundle/files/configFragment.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangePart, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf, isBelow } from '../../model/storage/dataMount.ts';
import { Disk } from '../../model/elements/disk.ts';
import { Filesystem } from '../../model/elements/filesystem.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Service } from '../../model/elements/service.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';
import { isIscsiTarget } from '../../model/services/iscsiTarget.ts';
import { isUnusedDisk } from '../../model/storage/isUnusedDisk.ts';
import { workloadOf } from '../../model/presets/workload.ts';
import { isMountedAtBoot } from '../config/fstabLines.ts';
import { dataPlaces } from '../runbook/serviceData/dataPlaces.ts';
import { copySteps } from './copySteps.ts';
import { findMoves, isOtherVolume } from './findMoves.ts';
import { fstabEdit } from './fstabSteps.ts';
import { hostChecks, mountPointCheck, otherMountChecks } from './hostChecks.ts';
import { hostsSteps, knownHostsFile, knownNames } from './hostsSteps.ts';
import { initiatorSteps, logicalVolumeSteps } from './outsideSteps.ts';
import { procedureFor } from './procedureFor.ts';
import { relocationsOf, relocationSteps, usesBinds } from './relocationSteps.ts';
import { requirePossible } from './requirePossible.ts';
import { addServiceSteps, joiningHostsOf } from './serviceSteps.ts';
import { isInPacemaker, unitSteps } from './unitSteps.ts';
import { configuredServices } from '../../model/services/configuredServices.ts';
import { otherSoftwareOf } from '../../model/services/otherFailover.ts';

/** The fields of a service or mount that only its resource in Pacemaker depends on, apart from the preparation of hosts. */
const IN_CIB =
  /^(?:serverId|standbyIds|parameters|options|metaOptions|preference|runsWithIds|apartFromIds|startAfterIds|liveMigration|allowedInitiators|anyInitiator|blocksPort|ports|packages)$/;

/** The fields that give a mount, filesystem, export or service its storage. */
const STORAGE_FIELDS = /^(?:sourceId|backingId|filerId|rawVolumes)$/;

/** The stages of the runbook that put the data of a service on its mount. */
const DATA_STAGES = /^(?:service-data|data-mount-points|create-data|copy-data|record)$/;

/** Services, mounts and addresses. The cluster's planner starts and stops those that Pacemaker manages. */
export function plan(context: ChangeContext): ChangePart {
  const { before, after, leavingIds } = context;
  const isNew = ({ id }: ElementBase): boolean => !before.index.get(id);
  requirePossible(context);
  const moves = findMoves(context);
  const hostIds = [...after.deployment.hostIds, ...leavingIds];
  const tables = hostIds.map((id) => fstabEdit(id, context));
  const filesystems = after.index
    .all(Filesystem)
    .filter(isNew)
    .flatMap((one) => formatSteps(one, context));
  const relocations = relocationsOf(context);
  const services = configuredServices(after.index);
  const places = dataPlaces(before);
  const joining = services.filter((service) => !isNew(service) && joiningHostsOf(service, context).length > 0);
  const steps = [
    ...hostChecks(context),
    ...logicalVolumeSteps(context),
    ...initiatorSteps(context),
    ...hostIds.flatMap((id) => hostsSteps(id, context)),
    ...tables.flatMap((table) => table.steps),
    ...filesystems,
    ...after.index.all(Mount).flatMap((mount) => mountPointCheck(mount, context)),
    ...services.flatMap((service) => addServiceSteps(service, context)),
    ...relocations.flatMap((one) => relocationSteps(one, context)),
    ...moves.flatMap((move) => copySteps(move, context)),
    ...before.index.all(Mount).flatMap((mount) => clusterMountChecks(mount, context)),
    ...unitSteps(context),
  ];
  return {
    steps,
    expected: tables.flatMap(({ expected }) => expected),
    files: [...context.blankIds].flatMap((id) => knownHostsFile(id, after)),
    caveats: joining.map(({ name }) => `Only the data of ${name} fails over. Copy its configuration to its new hosts.`),
    handles: (change, field) =>
      field === undefined
        ? handlesWhole(change, context) || filesystems.some(({ elementIds }) => elementIds.includes(change.id))
        : handlesField(change, field, context) ||
          ((STORAGE_FIELDS.test(field) || (isA(Mount, change.after) && IN_CIB.test(field))) &&
            moves.some(({ holders, fromId }) => fromId === change.id || holders.some(({ id }) => id === change.id))),
    procedureFor: (change) => procedureFor(change, context),
    handlesFile: (path) =>
      after.deployment.hostIds.some((id) => path === `hosts/${after.hostNames.get(id)}/etc/hosts`) ||
      tables.some((table) => table.path === path && table.isCovered) ||
      services.some((service) => !usesBinds(service, context) && isDropInOf(service, after.files.get(path))),
    handlesStep: (step, hostId) => {
      const { stage, elementIds } = step;
      const has = ({ id }: ElementBase): boolean => elementIds.includes(id);
      // Without the address of the host, its name would no longer resolve.
      if (stage === 'loopback-hostname')
        return !knownNames(hostId, after).some(({ text }) => text.split(' ')[1] === after.hostNames.get(hostId));
      // A plan probes a new virtual IP address once, before the cluster learns of it.
      if (stage === 'free-addresses') {
        const ip = after.index.find(FloatingAddress, elementIds[0])?.ip;
        return step.phase === 'resources' || before.index.all(FloatingAddress).some((old) => old.ip === ip);
      }
      if (stage === 'record' && elementIds.every((id) => after.index.find(Disk, id))) return true;
      // A mount that stays outside Pacemaker is mounted again by the steps for /etc/fstab.
      if (/^(?:mounts|client-access)$/.test(stage))
        return (
          !context.blankIds.has(hostId) &&
          before.index.by(Mount, 'serverId', hostId).some((one) => has(one) && !isInPacemaker(one.id, before))
        );
      // The data of a service that stays on a host is in place, or moves with its relocation.
      const isInPlace = ({ id }: Service): boolean =>
        step.installs === undefined &&
        !context.manualIds.has(id) &&
        !context.blankIds.has(hostId) &&
        places.some((place) => place.service.id === id && place.hostId === hostId);
      return (
        DATA_STAGES.test(stage) && services.some((one) => has(one) && (isInPlace(one) || !usesBinds(one, context)))
      );
    },
  };
}

/** If Pacemaker cannot unmount a filesystem, it fences the node. */
function clusterMountChecks(mount: Mount, context: ChangeContext): readonly ChangeStep[] {
  const next = context.after.index.find(Mount, mount.id);
  const stays = next?.path === mount.path && !isOtherVolume(mount.sourceId, next.sourceId, context);
  return stays || !isInPacemaker(mount.id, context.before)
    ? []
    : otherMountChecks(candidateServersOf(mount), [mount.path], []);
}

function isDropInOf({ id }: Service, file: ConfigFile | undefined): boolean {
  return file?.path.includes('.service.d/') === true && file.lines.some(({ elementIds }) => elementIds.includes(id));
}

function handlesWhole({ before, after }: ElementChange, context: ChangeContext): boolean {
  if (otherSoftwareOf(after, context.after.index) ?? otherSoftwareOf(before, context.before.index)) return false;
  const types = after
    ? /^(?:service|mount|floating-address|server|address|network|disk)$/
    : /^(?:service|mount|floating-address)$/;
  return types.test((after ?? before)?.type ?? '');
}

function handlesField({ id, before, after }: ElementChange, field: string, context: ChangeContext): boolean {
  // An import assumes that a spare disk holds data. The user's statement that it is empty is checked on the host.
  if (after?.type === 'disk' && field === 'content') return context.before.index.referrers(id).length === 0;
  const isManaged = isInPacemaker(id, context.before) && isInPacemaker(id, context.after);
  if (field.includes('/') || otherSoftwareOf(after, context.after.index)) return false;
  // An address that follows nothing any longer leaves the cluster, as a removed one does.
  if (isA(FloatingAddress, after))
    return isManaged || (after.followsId === undefined && isInPacemaker(id, context.before));
  if (isA(Service, after) && field === 'dataPath') return true;
  // An import names the unit only if the system that it assumes has another one.
  if (isA(Service, before) && isA(Service, after) && field === 'unit') {
    const { targetOs } = context.after.index.design;
    return isSameValue(workloadOf(before, targetOs), workloadOf({ ...before, unit: after.unit }, targetOs));
  }
  if (isA(Service, before) && isA(Service, after) && field === 'rawVolumes')
    return isManaged && isIscsiTarget(after, context.after.index.design.targetOs) && onlyAddsRows(before, after);
  if (isA(Mount, before) && isA(Mount, after) && field === 'path') {
    const isNested = isBelow(before.path, after.path) || isBelow(after.path, before.path);
    return !isNested && (isManaged || isMountedAtBoot(after, context.after.index));
  }
  return isManaged && (isA(Service, after) || isA(Mount, after)) && IN_CIB.test(field);
}

function onlyAddsRows({ rawVolumes: old = [] }: Service, { rawVolumes: now = [] }: Service): boolean {
  return old.every((row) => now.some((one) => isSameValue(row, one, ['lun']) && (row.lun ?? one.lun) === one.lun));
}

/** Creates a filesystem directly on a local disk that nothing has used. */
function formatSteps({ id, backingId }: Filesystem, { before, after, newSteps }: ChangeContext): readonly ChangeStep[] {
  const disk = after.index.find(Disk, backingId);
  if (!disk || !isUnusedDisk(disk, before.index)) return [];
  return newSteps
    .filter(({ stage, elementIds }) => stage === 'filesystem' && elementIds.includes(id))
    .map((step) =>
      fromRunbook({ ...step, run: `need_empty ${quoteShell(disk.device)}\n${step.run}` }, 'The filesystem is kept.'),
    );
}

import type { ConfigFile } from '#bundle/files/configFragment.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { type ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { describeUnknown } from '#core/rules/describeUnknown.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangePart, ChangeSide, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { candidateServersOf, isBelow, isFloating } from '../../model/dataMount.ts';
import { Disk } from '../../model/elements/disk.ts';
import { Filesystem } from '../../model/elements/filesystem.ts';
import { Mount } from '../../model/elements/mount.ts';
import { Address } from '../../model/elements/network.ts';
import { Service } from '../../model/elements/service.ts';
import { FloatingAddress } from '../../model/floatingAddresses.ts';
import { isIscsiTarget } from '../../model/iscsiTarget.ts';
import { isUnusedDisk } from '../../model/isUnusedDisk.ts';
import { servicesIn } from '../../model/servicesOn.ts';
import { workloadOf } from '../../model/workload.ts';
import { isMountedAtBoot } from '../config/fstabLines.ts';
import { dataPlaces } from '../runbook/dataPlaces.ts';
import { fstabEdit } from './fstabSteps.ts';
import { hostsSteps, knownHostsFile, knownNames } from './hostsSteps.ts';
import { initiatorSteps, logicalVolumeSteps } from './outsideSteps.ts';
import { relocationsOf, relocationSteps, usesBinds } from './relocationSteps.ts';
import { addServiceSteps, joiningHostsOf } from './serviceSteps.ts';
import { isInPacemaker, unitSteps } from './unitSteps.ts';

/** The fields of a service or mount that only its resource in Pacemaker depends on, apart from the preparation of hosts. */
const IN_CIB =
  /^(?:serverId|standbyIds|parameters|options|metaOptions|preference|runsWithIds|apartFromIds|startAfterIds|liveMigration|allowedInitiators|blocksPort|ports|packages)$/;

/** The stages of the runbook that put the data of a service on its mount. */
const DATA_STAGES = /^(?:service-data|data-mount-points|create-data|copy-data|record)$/;

/** Services, mounts and addresses. The cluster's planner starts and stops those that Pacemaker manages. */
export function plan(context: ChangeContext): ChangePart {
  const { before, after, leavingIds } = context;
  const isNew = ({ id }: ElementBase): boolean => !before.index.get(id);
  after.index
    .all(FloatingAddress)
    .filter(isNew)
    .forEach((address) => requireSubnet(address, after));
  for (const mount of after.index.all(Mount)) requireSameManager(mount, context);
  const hostIds = [...after.deployment.hostIds, ...leavingIds];
  const tables = hostIds.map((id) => fstabEdit(id, context));
  const filesystems = after.index
    .all(Filesystem)
    .filter(isNew)
    .flatMap((one) => formatSteps(one, context));
  const relocations = relocationsOf(context);
  const services = after.index.all(Service);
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
    ...unitSteps(context),
  ];
  return {
    steps,
    expected: tables.flatMap(({ expected }) => expected),
    files: [...context.blankIds].flatMap((id) => knownHostsFile(id, after)),
    caveats: joining.map(({ name }) => `Only the data of ${name} fails over. Copy its configuration to its new hosts.`),
    handles: (change, field) =>
      field === undefined
        ? handlesWhole(change) || filesystems.some(({ elementIds }) => elementIds.includes(change.id))
        : handlesField(change, field, context),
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
      if (stage === 'record' && elementIds.every((id) => after.index.find(Disk, id))) return true;
      // A mount that stays is mounted again by the steps for /etc/fstab.
      if (/^(?:mounts|client-access)$/.test(stage))
        return !context.blankIds.has(hostId) && before.index.by(Mount, 'serverId', hostId).some(has);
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

function isDropInOf({ id }: Service, file: ConfigFile | undefined): boolean {
  return file?.path.includes('.service.d/') === true && file.lines.some(({ elementIds }) => elementIds.includes(id));
}

function handlesWhole({ before, after }: ElementChange): boolean {
  const types = after
    ? /^(?:service|mount|floating-address|server|address|network|disk)$/
    : /^(?:service|mount|floating-address)$/;
  return types.test((after ?? before)?.type ?? '');
}

function handlesField({ id, before, after }: ElementChange, field: string, context: ChangeContext): boolean {
  // An import assumes that a spare disk holds data. The user's statement that it is empty is checked on the host.
  if (after?.type === 'disk' && field === 'content') return context.before.index.referrers(id).length === 0;
  const isManaged = isInPacemaker(id, context.before) && isInPacemaker(id, context.after);
  if (field.includes('/')) return false;
  if (after?.type === 'floating-address') return isManaged;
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

/** The services on a mount would be without their data while one way of mounting it replaces another. */
function requireSameManager(mount: Mount, { before, after }: ChangeContext): void {
  const [service] = servicesIn(mount, after.index).filter(({ id }) => before.index.get(id));
  const [from, to] = [before, after].map((side) => {
    const own = side.index.find(Mount, mount.id);
    if (!own || !isInPacemaker(own.id, side)) return own && 'mounted outside Pacemaker';
    return isFloating(own) ? 'a failover resource' : 'a cloned resource';
  });
  if (!service || from === undefined || from === to) return;
  const message = `This mount is ${from}, and would become ${to} while ${service.name} uses it. The plan does not cover that. Stop the service, make the change by hand, and collect the configuration again.`;
  throw new ConfigProblem(message, mount.id, 'standbyIds');
}

/** The subnet gives a virtual IP address its prefix length, which a guess would get wrong. */
function requireSubnet({ networkId }: FloatingAddress, { index }: ChangeSide): void {
  const network = index.get(networkId);
  if (!network || !unknownFields(network, index.design).includes('cidr')) return;
  const message = `The new virtual IP address requires a value that the imported files do not specify: ${describeUnknown(network, ['cidr'], index)}. Enter it in the target.`;
  throw new ConfigProblem(message, network.id, 'cidr');
}

/** Checks that the administrator has provided the new addresses, and the disks that are new or were spare. */
function hostChecks({ before, after, blankIds }: ChangeContext): readonly ChangeStep[] {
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

function mountPointCheck(mount: Mount, { before }: ChangeContext): readonly ChangeStep[] {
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

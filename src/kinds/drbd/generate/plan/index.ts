import { type ChangeStep, type ExpectedConfig, type HealthCheck } from '#bundle/plan/changeStep.ts';
import { installCommands, placeOfFile } from '#bundle/plan/installFiles.ts';
import { textOf } from '#bundle/files/configFragment.ts';
import type { Stage } from '#bundle/runbook/order.ts';
import type { ElementId } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { Disk, LVM_FILE } from '#kinds/common/index.ts';
import type { ChangeContext, ChangePart, ChangeSide, ElementChange } from '#kinds/contract/kindPlanner.ts';
import { Resource } from '../../model/elements.ts';
import { FENCE_WRAPPER } from '../config/fenceWrapper.ts';
import { hiddenDisks } from '../config/hiddenDisks.ts';
import { INITRAMFS_TITLE } from '../runbook/initramfsSteps.ts';
import { planResource, type ResourcePlan } from '../config/planResource.ts';
import { serversOf } from '../runbook/resourceHosts.ts';
import functions from './drbd.sh?raw';
import { findRepair, replicaIdsOf, requireNothingBlank, type Repair } from './findRepair.ts';
import { growSteps, laterGrowth } from './growSteps.ts';
import { procedureFor, requirePossible } from './manualChanges.ts';
import { newResourceSteps } from './newResourceSteps.ts';
import { expectedResource, HANDLER_MISTAKES, optionSteps, standaloneFile } from './optionSteps.ts';
import { expectedDisks, repairSteps } from './repairSteps.ts';
import { slotSteps } from './slotSteps.ts';

const CRON_FILE = 'etc/cron.d/drbd-verify';

/** The runbook's steps that accept existing metadata. A host that joins an existing resource must not run them. */
const CREATING: readonly Stage[] = ['other-drbd', 'drbd-metadata', 'drbd-up'];

/** A resource whose change has steps. A new one has no `before`. */
interface Covered {
  readonly before: ResourcePlan | undefined;
  readonly after: ResourcePlan;
  readonly repair: Repair | undefined;
  readonly steps: readonly ChangeStep[];
}

/**
 * Changed options, grown volumes, new resources, and replaced hosts and disks. Any other change to the hosts, disks or volumes of
 * a resource is manual.
 */
export function plan(context: ChangeContext): ChangePart {
  const plansOf = (side: ChangeSide): ReadonlyMap<ElementId, ResourcePlan> =>
    new Map(side.index.all(Resource).map((resource) => [resource.id, asConfigured(resource, side)]));
  const old = plansOf(context.before);
  const now = [...plansOf(context.after).values()];
  const covered = now.flatMap((after) => planResourceChange(old.get(after.resource.id), after, context) ?? []);
  const repairs = covered.flatMap(({ repair }) => repair ?? []);
  const steps = covered.flatMap((one) => one.steps);
  const isListed = (id: ElementId): boolean => steps.some(({ elementIds }) => elementIds.includes(id));
  const changeOf = (id: ElementId): Covered | undefined => covered.find(({ after }) => after.resource.id === id);
  const handles = ({ id, before, after }: ElementChange, field?: string): boolean => {
    if (repairs.some((repair) => replicaIdsOf(repair).includes(id))) return true;
    if (field === undefined) return !before && isListed(id);
    if (after?.type === Disk.type)
      return field === 'size'
        ? isListed(id)
        : /^(?:device|content)$/.test(field) && repairs.some(({ diskIds }) => diskIds.includes(id));
    return changeOf(id) !== undefined && (!field.includes('/') || HANDLER_MISTAKES.test(field));
  };
  const ownFiles = new Set([
    FENCE_WRAPPER,
    CRON_FILE,
    'etc/drbd.conf',
    'etc/drbd.d/global_common.conf',
    ...covered.map(({ after }) => `etc/drbd.d/${after.name}.res`),
  ]);
  const hosts = covered.flatMap(({ after }) => after.replicas);
  const filtered = [
    ...covered.flatMap((one) => (!one.before || changesHiddenDisks(one, context) ? one.after.replicas : [])),
    ...repairs.flatMap(({ replacements }) => replacements.map(({ now }) => now)),
  ];
  return {
    steps: [
      ...steps,
      ...now.flatMap((after) => slotSteps(old.get(after.resource.id), after, context)),
      ...[...new Set(serversOf(hosts))].flatMap((id) => fileSteps(id, CRON_FILE, context)),
      ...[...new Set(serversOf(filtered))].flatMap((id) => filterSteps(id, context)),
    ],
    expected: [
      ...covered.map(({ before, after }) => expectedResource(before, after, context)),
      ...now.filter(hasRemoteCopy).flatMap((after) => expectedIfUnchanged(old.get(after.resource.id), after, context)),
      ...repairs.map(expectedDisks),
    ],
    health: [
      ...[...old.values()].flatMap((one) => healthChecks(one, changeOf(one.resource.id), context)),
      ...covered.flatMap((one) => (one.before && one.steps.length > 0 ? versionCheck(one.after) : [])),
    ],
    files: covered.flatMap(({ before, after }) =>
      before ? [] : after.replicas.map(({ host }) => standaloneFile(after, host)),
    ),
    ...(old.size + covered.length > 0 && { functions }),
    caveats: covered.flatMap((one) => [
      ...(one.steps.length > 0 ? caveatsOf(one, [...old.values()], context) : []),
      ...filterCaveats(one, context),
    ]),
    handles,
    procedureFor: (change) => procedureFor(change, context),
    handlesFile: (file) => {
      const { host, path = '' } = placeOfFile(file) ?? {};
      // The files that all resources share stay on a host that had DRBD, and come with a covered resource to a new one.
      const isKept =
        hosts.some((one) => one.host === host) || (context.before.files.has(file) && !path.endsWith('.res'));
      // The wrapper goes with the last resource that calls it, and changes with the DRBD version. Both changes are manual.
      const textOn = ({ files }: ChangeSide): string => textOf(files.get(file)?.lines ?? []);
      const isLeftOver =
        path === `/${FENCE_WRAPPER}` &&
        context.before.files.has(file) &&
        textOn(context.before) !== textOn(context.after);
      return (
        (isKept && !isLeftOver && ownFiles.has(path.slice(1))) ||
        (path === `/${LVM_FILE}` && filtered.some((one) => one.host === host))
      );
    },
    handlesStep: ({ stage, title, elementIds }, hostId) =>
      title === INITRAMFS_TITLE
        ? serversOf(filtered).includes(hostId)
        : CREATING.includes(stage) && old.has(elementIds[0] ?? ''),
  };
}

function hasRemoteCopy(plan: ResourcePlan | undefined): boolean {
  return plan?.replicas.some(({ isRemote }) => isRemote) === true;
}

/** A resource that has no steps is still compared with its hosts, unless the administrator is to change it. */
function expectedIfUnchanged(
  before: ResourcePlan | undefined,
  after: ResourcePlan,
  context: ChangeContext,
): readonly ExpectedConfig[] {
  const expected = expectedResource(before, after, context);
  return expected.before === expected.after ? [expected] : [];
}

/** @throws ConfigProblem if a replaced server or disk cannot be set up, because the resource changes in another way too. */
function planResourceChange(
  before: ResourcePlan | undefined,
  after: ResourcePlan,
  context: ChangeContext,
): Covered | undefined {
  // No step was tested with a remote copy, so any change to such a resource is made by hand.
  if ([before, after].some(hasRemoteCopy)) {
    if (before) {
      requirePossible(before, after);
      requireNothingBlank(before, context);
    }
    return undefined;
  }
  if (!before) {
    const steps = newResourceSteps(after, context);
    return steps && { before, after, repair: undefined, steps };
  }
  requirePossible(before, after);
  const repair = findRepair(before, after, context);
  const options = optionSteps(
    repair ? { ...before, replicas: after.replicas, unpromotedIds: after.unpromotedIds } : before,
    after,
    context,
  );
  if (!repair || !options) requireNothingBlank(before, context);
  if (!options) return undefined;
  // A new disk is not grown, and the volume can grow only after it has the data.
  const rest = repair
    ? [...repairSteps(repair, context), ...after.volumes.flatMap((one) => laterGrowth(one, repair, context))]
    : after.volumes.flatMap((one) => growSteps(one, after, context));
  return { before, after, repair, steps: [...options, ...rest] };
}

function caveatsOf(
  { before, after: { name, resource, replicas }, repair, steps }: Covered,
  existing: readonly ResourcePlan[],
  { after }: ChangeContext,
): readonly string[] {
  const neighbors = existing.filter((one) => serversOf(one.replicas).some((id) => serversOf(replicas).includes(id)));
  const inherited = before ? [] : [...new Set(neighbors.flatMap((one) => one.resource.imported?.inherited ?? []))];
  return [
    unknownFields(resource, after.index.design).includes('generation') &&
      `The imported files do not show the DRBD version of ${name}. The plan assumes ${resource.generation}, and the script verifies that.`,
    inherited.length > 0 &&
      `The common section of the hosts sets ${inherited.join(', ')}. ${name} inherits those that its design does not set.`,
    repair?.isLarger &&
      !steps.some(({ manualCommands }) => manualCommands) &&
      `${name} keeps its size, although a new disk is larger. To grow it, make another plan afterward.`,
  ].filter((text) => typeof text === 'string');
}

/** A design without a cluster generates no fencing policy, but an import can have one, because the cluster's files were not given. */
function asConfigured(resource: Resource, side: ChangeSide): ResourcePlan {
  const plan = planResource(resource, side);
  return resource.imported ? { ...plan, resource } : plan;
}

/** The backing disks of a resource that LVM must not scan: "/dev/vdb on alice". */
function describeHiddenDisks(plan: ResourcePlan | undefined, { index }: ChangeSide): readonly string[] {
  return (plan?.replicas ?? []).flatMap((one) => hiddenDisks(one, index).map(({ path }) => `${path} on ${one.host}`));
}

function changesHiddenDisks({ before, after }: Covered, context: ChangeContext): boolean {
  return describeHiddenDisks(before, context.before).join() !== describeHiddenDisks(after, context.after).join();
}

/** Updates the LVM filter of a host, and its copy in the initramfs. */
function filterSteps(hostId: ElementId, context: ChangeContext): readonly ChangeStep[] {
  const steps = fileSteps(hostId, LVM_FILE, context);
  const rebuild = context.after.deployment.steps.find(
    ({ title, hostIds }) => title === INITRAMFS_TITLE && hostIds.includes(hostId),
  );
  if (!rebuild || steps.length === 0) return steps;
  return [...steps, fromRunbook({ ...rebuild, hostIds: [hostId] }, 'The initramfs keeps the new LVM filter.')];
}

/** Names the disks that an administrator must hide, because the plan does not replace the LVM configuration of imported hosts. */
function filterCaveats({ before, after }: Covered, context: ChangeContext): readonly string[] {
  const known = describeHiddenDisks(before, context.before);
  const added = describeHiddenDisks(after, context.after).filter((disk) => !known.includes(disk));
  if (!context.before.index.design.imported || added.length === 0) return [];
  return [
    `The plan keeps the LVM configuration of the imported hosts. Reject ${added.join(', ')} in global_filter and rebuild the initramfs, or LVM can activate a volume group on that disk before DRBD attaches it.`,
  ];
}

/** Replaces a generated file. An imported host keeps its LVM configuration, which the import does not read. */
function fileSteps(hostId: ElementId, path: string, { before, after, blankIds }: ChangeContext): readonly ChangeStep[] {
  const [old, now] = [before, after].map(({ files }) => files.get(`hosts/${after.hostNames.get(hostId)}/${path}`));
  if (textOf(old?.lines ?? []) === textOf(now?.lines ?? [])) return [];
  const step = { title: `${now ? 'Update' : 'Remove'} /${path}`, hostIds: [hostId], elementIds: [] };
  if (path === LVM_FILE && before.index.design.imported && !blankIds.has(hostId)) return [];
  const commands = now ? installCommands(now) : [`keep_file /${path}`, `rm -f /${path}`];
  const check = now ? `cmp -s "$BUNDLE/hosts/$HOST/${path}" /${path}` : `[ ! -e /${path} ]`;
  return [{ ...step, phase: 'files', stage: 'built-in', impact: 'none', commands, check, undo: ['restore_files'] }];
}

/**
 * The runbook's own test that a resource is connected and up to date. It cannot hold with a
 * failed replica, or while the cluster keeps one stopped, which only growth forbids.
 */
function healthChecks(
  { name, resource, replicas }: ResourcePlan,
  change: Covered | undefined,
  { before, leavingIds }: ChangeContext,
): readonly HealthCheck[] {
  if (change?.repair) {
    const title = `${name} is running and up to date on the hosts that keep their disks`;
    return [{ title, hostIds: serversOf(change.repair.sources), test: `drbd_has_data ${name}` }];
  }
  if (serversOf(replicas).some((id) => leavingIds.has(id))) return [];
  const isGrowing = change?.steps.some(({ stage }) => stage === 'drbd-resize');
  const managed = before.managed.find(({ elementIds }) => elementIds[0] === resource.id);
  const running = managed && placementOf(before.simulation, managed.id).startedOn;
  if (!isGrowing && serversOf(replicas).some((id) => managed?.serverIds.includes(id) && !running?.includes(id)))
    return [];
  return before.deployment.steps.flatMap(({ stage, elementIds, hostIds, check }) =>
    stage === 'drbd-status' && check !== undefined && elementIds.includes(resource.id)
      ? { title: `${name} is connected and up to date`, hostIds, test: check }
      : [],
  );
}

/** The sections and handlers depend on the version, which an import may have had to assume. */
function versionCheck({ name, resource, replicas }: ResourcePlan): HealthCheck {
  return {
    title: `${name} runs on DRBD ${resource.generation}, as the design says`,
    hostIds: serversOf(replicas),
    test: `! drbdadm --version | grep '^DRBD_KERNEL_VERSION=[1-9]' | grep -v '=${resource.generation}\\.'`,
  };
}

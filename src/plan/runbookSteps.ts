import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { Stage, StepPosition } from '#bundle/runbook/order.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ChangeContext, ChangePart } from '#kinds/contract/kindPlanner.ts';

/**
 * When a step of the runbook can run as it is on the hosts of a running system:
 * - `always`: it disturbs nothing;
 * - `joined`: on a host that had nothing to do with its element, because that is new or the host has joined it;
 * - `created`: for a new element. A host that joins an existing one must not do it again;
 * - `planned`: never, so a planner has to offer its own version;
 * - `unneeded`: it checks a first deployment, or applies configuration that the planners compare themselves.
 */
type Use = 'always' | 'joined' | 'created' | 'planned' | 'unneeded';

const STAGES_BY_USE = {
  always: [
    'free-space',
    'clock',
    'ha-repositories',
    'gluster-repository',
    'dnf-modules',
    'qdevice-tools',
    'start-timeouts',
    'loopback-hostname',
    'selinux',
    'apparmor',
    'mount-points',
    'migration-login',
    'service-installed',
    'nfs-statd',
    'nfs-idmap',
    'filesystem-timer',
    'free-addresses',
    'record',
  ],
  joined: [
    'other-cluster',
    'other-pool',
    'other-drbd',
    'drbd-source',
    'service-instance',
    'service-data',
    'gluster-tls',
    'disable-lock-daemons',
    'lock-modules',
    'drbd-module',
    'libvirt',
    'stop-default-cluster',
    'dlm-fencing',
    'cyrus-services',
    'service-addresses',
    'service-paths',
    'disable-sockets',
    'stop-sockets',
    'disable-services',
    'stop-services',
    'data-mount-points',
    'qnetd',
    'drbd-unit',
    'drbd-selinux',
    'drbd-metadata',
    'drbd-up',
    'glusterd',
    'mounts',
    'client-access',
    'start-services',
  ],
  created: [
    'drbd-connected',
    'drbd-initial-sync',
    'drbd-promote',
    'drbd-demote',
    'nfs-directories',
    'create-data',
    'copy-data',
  ],
  planned: [
    'sctp',
    'watchdog',
    'iscsid',
    'iscsi-login',
    'fc-scan',
    'multipathd',
    'filesystem',
    'lun-filesystem',
    'mount-bricks',
    'initramfs',
    'gluster-volumes',
    'volume-group',
    'activate-volume-group',
    'deactivate-volume-group',
    'join-volume-group',
    'sbd-disks',
    'sbd-unit',
    'authkeys',
    'qdevice-certificates',
    'corosync',
    'qdevice',
    'pacemaker',
    'drbd-reactor',
    'drbd-tiebreaker',
  ],
  unneeded: [
    'built-in',
    'target-os',
    'automatic-updates',
    'addresses',
    'links',
    'disks',
    'fc-ports',
    'other-luns',
    'fence-reachable',
    'fence-agents',
    'kdump',
    'kolab',
    'nfs-server',
    'hostnames',
    'iscsi-portals',
    'luns',
    'drbd-adjust',
    'drbd-resize',
    'data-check',
    'corosync-reload',
    'stop-qdevice',
    'sbd-running',
    'load-cib',
    'nodes-online',
    'fence-status',
    'fence-tests',
    'end-maintenance',
    'cluster-volume-group',
    'resources-running',
    'gluster-mounts',
    'service-ready',
    'release-services',
    'services-running',
    'shared-reads',
  ],
} as const satisfies Record<Use, readonly Stage[]>;

const USES = new Map(
  Object.entries(STAGES_BY_USE).flatMap(([use, stages]) => stages.map((stage) => [stage as Stage, use as Use])),
);

/** A stage that is not listed is left to the administrator, so that a new one cannot be left out silently. */
function useOf({ phase, stage }: StepPosition): Use {
  return phase === 'verify' ? 'unneeded' : (USES.get(stage) ?? 'planned');
}

/** The first host of a deployment does this for all. A host that takes its place later finds the data there. */
function createsSharedStorage({ phase, stage }: StepPosition): boolean {
  return phase !== 'storage' && /^(?:(?:lun-)?filesystem|(?:(?:de)?activate-)?volume-group|sbd-disks)$/.test(stage);
}

/** The new steps of the runbook that no planner covers. */
export function openRunbookSteps(context: ChangeContext, parts: readonly ChangePart[]): readonly RunbookStep[] {
  const own = parts.flatMap(({ steps }) => steps);
  return context.newSteps.flatMap((step) => {
    const isCovered = (hostId: ElementId): boolean =>
      own.some(({ runbookTitle, hostIds }) => runbookTitle === step.title && hostIds.includes(hostId)) ||
      parts.some((part) => part.handlesStep?.(step, hostId));
    const hostIds = useOf(step) === 'unneeded' ? [] : step.hostIds.filter((id) => !isCovered(id));
    return hostIds.length > 0 ? { ...step, hostIds } : [];
  });
}

/** The elements that a step is about: those of the same type as its first one, and new ones. */
export function subjectsOf({ elementIds }: RunbookStep, { before, after }: ChangeContext): readonly ElementId[] {
  const type = after.index.get(elementIds[0])?.type;
  return elementIds.filter((id) => after.index.get(id)?.type === type || !before.index.get(id));
}

/** Takes over the steps that can run as they are. Each other one becomes a manual step. */
export function runbookSteps(open: readonly RunbookStep[], context: ChangeContext): readonly ChangeStep[] {
  const { before, after } = context;
  const known = new Set(
    before.deployment.steps.flatMap((step) =>
      useOf(step) === 'unneeded' ? [] : step.hostIds.flatMap((host) => step.elementIds.map((id) => `${host} ${id}`)),
    ),
  );
  const done = new Set(
    before.deployment.steps.flatMap(({ stage, elementIds }) => elementIds.map((id) => `${stage} ${id}`)),
  );
  return open.flatMap((step) => {
    const type = after.index.get(step.elementIds[0])?.type;
    const leading = step.elementIds.filter((id) => after.index.get(id)?.type === type);
    const isCreated = leading.some((id) => !before.index.get(id));
    const hasJoined = (hostId: ElementId): boolean => leading.some((id) => !known.has(`${hostId} ${id}`));
    const use = useOf(step);
    const taken = step.hostIds.filter(
      (id) => use === 'always' || (use === 'joined' && hasJoined(id)) || (use === 'created' && isCreated),
    );
    // A step that would create what exists can still differ in a detail, such as the label of a filesystem.
    const exists =
      (step.destroys !== undefined || use === 'created') &&
      leading.length > 0 &&
      leading.every((id) => done.has(`${step.stage} ${id}`));
    // The checks for a first deployment do not apply to a host that has it behind it.
    const isMoot = (id: ElementId): boolean =>
      step.phase === 'preflight' ||
      (exists && (use !== 'planned' || !hasJoined(id))) ||
      ((use === 'created' || (!isCreated && createsSharedStorage(step))) && hasJoined(id));
    const left = step.hostIds.filter((id) => !taken.includes(id) && !isMoot(id));
    return [
      ...(taken.length > 0 ? [fromRunbook({ ...step, hostIds: taken })] : []),
      ...(left.length > 0 ? [byHand({ ...step, hostIds: left })] : []),
    ];
  });
}

function byHand({ title, phase, stage, hostIds, destroys, elementIds }: RunbookStep): ChangeStep {
  const effect = destroys ? ` On a new host, it has this effect: ${destroys.what}.` : '';
  const explanation = `The bundle of the target has this step in runbook/${PHASES[phase].file}. It is written for a new host, so check what it would do here.${effect}`;
  const step = manualStep('first', { title: `By hand: ${title}`, explanation, hostIds, elementIds });
  return { ...step, phase, stage, runbookTitle: title };
}

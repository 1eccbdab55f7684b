import type { HealthCheck, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { printSize } from '#core/model/size.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { shellCommand } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { initialSync } from '../../model/initialSync.ts';
import { primariesOf } from '../../simulation/primaries.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';
import { verifyCron } from '../config/verifyCron.ts';
import { serversOf, withDisk } from './resourceHosts.ts';

/** Checks that all hosts are connected, all replicas are up to date, and any specified verification is scheduled. */
export function verifySteps(plan: ResourcePlan, { index }: Pick<ViewContext, 'index'>): readonly RunbookStep[] {
  const { name, resource, replicas } = plan;
  return [
    ...replicas.map((replica): RunbookStep => ({
      phase: 'verify',
      stage: 'drbd-status',
      title: `Check that ${name} is connected and up to date`,
      hostIds: [replica.replica.serverId],
      run: awaitSync(plan, index),
      check: resource.generation === '9' ? isGood9(replica, plan) : `drbd_is_in_sync ${name}`,
      elementIds: [resource.id, replica.replica.id],
    })),
    ...replicas
      .filter(({ replica }) => verifyCron(replica.serverId, [plan]).length > 0)
      .map(({ replica }): RunbookStep => ({
        phase: 'verify',
        stage: 'drbd-verify',
        title: `Check that online verification of ${name} is scheduled`,
        hostIds: [replica.serverId],
        run: 'cat /etc/cron.d/drbd-verify',
        check: '{ systemctl is-active --quiet cron || systemctl is-active --quiet crond; }',
        elementIds: [resource.id],
      })),
  ];
}

/** Checks that a host is primary, and that the module, the tools and the cluster manager work together. */
export function runningSteps(plan: ResourcePlan, { simulation, managers }: ViewContext): readonly RunbookStep[] {
  const { name, resource, replicas, decidesItself } = plan;
  const { generation, fencing } = resource;
  const common = { phase: 'verify', stage: 'drbd-status', rank: 1, elementIds: [resource.id] } as const;
  // drbd-reactor 1.11 refuses to start with older versions.
  const versions = decidesItself ? '9.1.7 9.29' : `${generation} ${generation}`;
  const tools = replicas.map(({ replica: { serverId, role } }): RunbookStep => {
    const fences =
      fencing !== 'dont-care' && role !== 'tie-breaker' && managerOn(serverId, managers)?.decidesBy === 'votes';
    const run = `drbd_need_versions ${versions}${fences ? `\ndrbd_need_fence_handler ${name}` : ''}`;
    return { ...common, title: `Check that the tools of ${name} work together`, hostIds: [serverId], run };
  });
  if (primariesOf(resource, simulation).length === 0) return tools;
  const run = `drbd_need_primary ${name} ${generation}`;
  return [...tools, { ...common, title: `Check that ${name} has a primary`, hostIds: serversOf(replicas), run }];
}

/** Checks the connections and the disks, and that a host is primary. */
export function healthCheck({ name, resource, replicas }: ResourcePlan, { simulation }: ViewContext): HealthCheck {
  const primary = primariesOf(resource, simulation).length > 0 ? 'needed' : 'optional';
  const tieBreakers = replicas.flatMap(({ replica, host }) => (replica.role === 'tie-breaker' ? host : []));
  return {
    subject: `DRBD ${name}`,
    command: ['drbd_health', name, resource.generation, primary, ...tieBreakers],
    hostIds: serversOf(replicas),
    elementIds: [resource.id],
  };
}

const GIB = 1_024 ** 3;
/** The maximum wait for a synchronization, in seconds, so that neither an administrator nor a playbook is blocked. */
const MAX_SYNC_WAIT = 600;

/** A synchronization or verification in progress is not an error. The check waits if it should finish soon, and otherwise reports it. */
function awaitSync({ name, resource }: ResourcePlan, index: DesignIndex): string {
  const { bytes, seconds } = initialSync(resource, index);
  const isWorthReporting = bytes >= GIB && Number.isFinite(seconds) && seconds > 60;
  const remark = isWorthReporting
    ? [
        `the initial synchronization of ${printSize(Math.round(bytes / GIB) * GIB)} takes at least ${formatAtBest(seconds)}`,
      ]
    : [];
  const limit = Math.min(MAX_SYNC_WAIT, Math.max(60, Math.ceil(seconds)));
  return shellCommand('drbd_await_sync', name, resource.generation, limit, ...remark);
}

function formatAtBest(seconds: number): string {
  return seconds < 2 * 3_600 ? `${Math.ceil(seconds / 60)} minutes` : `${Math.ceil(seconds / 3_600)} hours`;
}

/** A shell test for a healthy DRBD 9 replica. `drbdsetup status` shows connection and replication states only if abnormal (drbdsetup(8)). */
function isGood9({ replica }: ReplicaPlan, plan: ResourcePlan): string {
  const disks = withDisk(plan);
  const volumes = plan.volumes.length;
  const isTieBreaker = replica.role === 'tie-breaker';
  const peers = disks.filter((other) => other.replica.id !== replica.id).length * volumes;
  const count = (pattern: string, wanted: number): string =>
    `[ "$(grep -Eo '${pattern}' <<<"$status" | wc -l)" -eq ${wanted} ]`;
  return [
    `status=$(drbdsetup status ${plan.name})`,
    `! grep -E 'connection:|replication:|quorum:no|suspended:|blocked:' <<<"$status"`,
    ...(isTieBreaker ? [] : [count('(^| )disk:UpToDate', volumes)]),
    count('peer-disk:UpToDate', peers),
  ].join(' &&\n');
}

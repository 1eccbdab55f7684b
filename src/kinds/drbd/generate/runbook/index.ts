import { linesOf } from '#bundle/files/configFragment.ts';
import type {
  DeploymentPart,
  OpenPort,
  RunbookSection,
  RunbookStep,
  Secret,
  MonitorCommand,
} from '#bundle/runbook/deployment.ts';
import { STATE_FOLDER } from '#bundle/runbook/library/index.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { shellCommand } from '#formats/shell.ts';
import { Address, supportStatusOf } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Resource } from '../../model/elements.ts';
import { usedNetworkIds } from '../../model/usedNetworkIds.ts';
import { planResource, type ResourcePlan } from '../config/planResource.ts';
import { planSwitchovers } from '../config/planSwitchovers.ts';
import health from './health.sh?raw';
import { initramfsSteps } from './initramfsSteps.ts';
import library from './library.sh?raw';
import { moduleSteps, moduleUpdateSections, packages } from './packages.ts';
import { powerSections } from './powerSections.ts';
import { recordResource, resourceStateKey } from './recordResource.ts';
import { serversOf, withDisk } from './resourceHosts.ts';
import { sharedSteps } from './sharedSteps.ts';
import { splitBrain } from './splitBrain.ts';
import { storageSteps } from './storageSteps.ts';
import {
  firstStartSteps,
  switchoverChecks,
  switchoverPackages,
  switchoverSection,
  switchoverUpdateSection,
} from './switchover.ts';
import { healthCheck, runningSteps, verifySteps } from './verifySteps.ts';
import { volumeSteps } from './volumeSteps.ts';
import { planTakeovers } from '../config/takeoverScript.ts';
import { deployTakeover } from './deployTakeover.ts';
import { joinDeployments } from '#bundle/runbook/deployment.ts';

/** Deploys DRBD resources on empty disks, with recovery procedures. */
export function deploy(context: ViewContext): DeploymentPart {
  const plans = context.index.all(Resource).map((resource) => planResource(resource, context));
  if (plans.length === 0) return {};
  const switchovers = planSwitchovers(plans, context);
  const own: DeploymentPart = {
    packages: [...packages(plans, context), ...switchovers.flatMap((one) => switchoverPackages(one, context))],
    ports: plans.flatMap((plan) => ports(plan, context.index)),
    secrets: sharedSecret(plans),
    steps: [
      ...moduleSteps(plans, context).map((step) => withModuleSource(step, context.index)),
      ...keepSecretSteps(plans),
      ...storageSteps(plans, context),
      ...initramfsSteps(plans, context.index),
      ...plans.flatMap(conflictSteps),
      ...plans.flatMap((plan) => [
        ...sharedSteps(plan, context),
        ...volumeSteps(plan, context),
        ...recordResource(plan, context),
      ]),
      ...switchovers.flatMap((one) => firstStartSteps(one, context)),
      ...plans.flatMap((plan) => [...verifySteps(plan, context), ...runningSteps(plan, context)]),
      ...switchovers.flatMap(switchoverChecks),
    ],
    library: [library, health],
    health: plans.map((plan) => healthCheck(plan, context)),
    sections: [
      ...switchovers.map(switchoverUpdateSection),
      ...moduleUpdateSections(plans, context),
      ...powerSections(plans, context),
      ...switchovers.map((one) => switchoverSection(one, context)),
      ...plans.flatMap((plan) => [splitBrain(plan, context), teardown(plan)]),
    ],
    storageTypes: plans.map(({ resource }) => `DRBD ${resource.generation} ${resource.mode}`),
    watches: watches(plans),
  };
  const takeovers = planTakeovers(plans, context).map((one) => deployTakeover(one, context));
  return takeovers.length === 0 ? own : joinDeployments([own, ...takeovers]);
}

/** The length of a generated shared secret: half of DRBD's maximum of 63 characters (drbd.conf(5), shared-secret). */
const SECRET_LETTERS = 32;

/** Keeps the existing shared secret of an imported resource. The import removed it, and a new secret would disconnect the peers. */
function keepSecretSteps(plans: readonly ResourcePlan[]): readonly RunbookStep[] {
  return sharedSecret(plans.filter(({ resource }) => resource.imported)).map(({ name, hostIds, elementIds }) => ({
    phase: 'preflight',
    stage: 'other-drbd',
    title: 'Check that an existing shared secret of DRBD is kept',
    requires: `The DRBD resources were imported. Write their shared secret to /etc/quorate/secrets/${name}.`,
    hostIds,
    elementIds,
    run: `[ -s "$SECRETS/${name}" ] || ! grep -rqs '^[^#]*shared-secret' /etc/drbd.conf /etc/drbd.d ||
  fail "the shared secret of the running resources would be replaced. To keep it, write it to $SECRETS/${name}"`,
  }));
}

function sharedSecret(plans: readonly ResourcePlan[]): readonly Secret[] {
  const proven = plans.filter(({ resource }) => resource.cramHmacAlg !== 'none');
  if (proven.length === 0) return [];
  return [
    {
      name: 'drbd_secret',
      title: 'Shared secret for DRBD peer authentication',
      hostIds: [...new Set(plans.flatMap(({ replicas }) => serversOf(replicas)))],
      origin: { type: 'word', letters: SECRET_LETTERS },
      elementIds: proven.map(({ resource }) => resource.id),
    },
  ];
}

/**
 * Detects an existing resource with the same name or minor number, which would be mistaken for ours. It is never
 * modified: the administrator must remove it or change the design.
 */
function conflictSteps(plan: ResourcePlan): readonly RunbookStep[] {
  const { name, resource, volumes, replicas } = plan;
  return [
    {
      phase: 'preflight',
      stage: 'other-drbd',
      title: `Check that no existing DRBD resource conflicts with ${name}`,
      requires: `Keep the name and the minor numbers of the DRBD resource ${name} free.`,
      hostIds: serversOf(replicas),
      done: `is_ours /etc/drbd.d/${name}.res`,
      run: shellCommand('drbd_need_unused', name, ...volumes.map(({ minor }) => minor)),
      elementIds: [resource.id, ...volumes.map(({ id }) => id)],
    },
  ];
}

/** Opens each resource's port only to the replication addresses of its peers (drbd.conf(5), address). */
function ports({ name, resource, replicas }: ResourcePlan, index: DesignIndex): readonly OpenPort[] {
  const networkIds = usedNetworkIds(resource);
  return replicas.flatMap(({ replica }): OpenPort[] => {
    const from = replicas
      .filter((other) => other.replica.id !== replica.id)
      .flatMap((other) => index.by(Address, 'serverId', other.replica.serverId))
      .filter(({ networkId }) => networkIds.includes(networkId))
      .map(({ ip }) => ip);
    const elementIds = [resource.id, replica.id];
    const why = `DRBD resource ${name}`;
    return [{ hostId: replica.serverId, protocol: 'tcp', ports: String(resource.port), from, why, elementIds }];
  });
}

/** How to remove a resource, and what is preserved. */
function teardown(plan: ResourcePlan): RunbookSection {
  const { name, replicas } = plan;
  const hosts = replicas.map(({ host }) => `\`${host}\``).join(', ');
  const disks = withDisk(plan).map(
    ({ host, disks: own }) => `\`${host}\` ${own.map(({ path }) => `\`${path}\``).join(', ')}`,
  );
  const text = `## DRBD resource ${escapeMarkdown(name)}

1. Unmount the device wherever it is mounted. \`drbdadm status ${name}\` must no longer show a primary. If the cluster has
   stopped the resource, the command shows no status.
1. On ${hosts}, run \`drbdadm down ${name}\`
1. To remove the resource permanently, on the same hosts run \`drbdadm wipe-md ${name}\` and delete \`/etc/drbd.d/${name}.res\`.
   The recorded deployment state prevents a second initial synchronization. Before you create a new resource with this
   name, on the same hosts run
   \`rm -f ${STATE_FOLDER}/*/filled-${name} && sed -i -E '/${resourceStateKey(name).replaceAll('.', '\\.')}( volume [0-9]+)?$/d' ${STATE_FOLDER}/*/deployed\`.

The data is preserved on ${disks.join('; on ')}. If the metadata is at the end of the disk, you can mount the filesystem
without DRBD. Mount it on only one host, because the replicas diverge from then on.`;
  return { page: 'teardown', topic: 'drbd', lines: linesOf(text, plan.resource.id) };
}

/** Commands that show the state of each resource. DRBD 8.4 reports it in /proc/drbd (drbd.conf(5), drbdadm(8)). */
function watches(plans: readonly ResourcePlan[]): readonly MonitorCommand[] {
  return plans.map(({ name, resource, replicas }) => ({
    command: resource.generation === '9' ? `drbdadm status ${name}` : 'cat /proc/drbd',
    shows: `Roles, connection states and disk states of ${name}`,
    hostIds: serversOf(replicas),
  }));
}

/** Extends the kernel module's preflight check with a hint on where to get the module. */
function withModuleSource(step: RunbookStep, index: DesignIndex): RunbookStep {
  const resource = index.find(Resource, step.elementIds[0] ?? '');
  if (step.phase !== 'preflight' || !resource) return step;
  const { generation } = resource;
  const status = supportStatusOf(`drbd-${generation}`, index.design.targetOs);
  const requires =
    status?.have === 'elsewhere'
      ? `Add the package repository for DRBD ${generation}, which is available ${status.where}. With Secure Boot, enroll the key that signs its module (mokutil --import) and reboot.`
      : `Use a kernel for which the DRBD ${generation} module is available.`;
  return { ...step, requires };
}

import { linesOf } from '../../../../bundle/files/configFragment.ts';
import type {
  DeploymentPart,
  OpenPort,
  RunbookSection,
  RunbookStep,
  Secret,
  Watch,
} from '../../../../bundle/runbook/deployment.ts';
import { STATE_FOLDER } from '../../../../bundle/runbook/library/index.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import { escapeMarkdown } from '../../../../formats/markdown.ts';
import { quoteShell } from '../../../../formats/shell.ts';
import { Address } from '../../../common/index.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import { Resource } from '../../model/elements.ts';
import { usedNetworkIds } from '../../model/usedNetworkIds.ts';
import { planResource, type ResourcePlan } from '../config/planResource.ts';
import { moduleSteps, packages } from './packages.ts';
import { recordResource, resourceStateKey } from './recordResource.ts';
import { serversOf, withDisk } from './resourceHosts.ts';
import { sharedSteps } from './sharedSteps.ts';
import { splitBrain } from './splitBrain.ts';
import { storageSteps } from './storageSteps.ts';
import { verifySteps } from './verifySteps.ts';
import { volumeSteps } from './volumeSteps.ts';

/** What turns empty disks into replicated devices, and how people put them right. */
export function deploy(context: ViewContext): DeploymentPart {
  const plans = context.index.all(Resource).map((resource) => planResource(resource, context));
  if (plans.length === 0) return {};
  return {
    packages: packages(plans, context),
    ports: plans.flatMap((plan) => ports(plan, context.index)),
    secrets: sharedSecret(plans),
    steps: [
      ...moduleSteps(plans, context),
      ...storageSteps(plans, context),
      ...plans.flatMap(conflictSteps),
      ...plans.flatMap((plan) => [
        ...sharedSteps(plan, context),
        ...volumeSteps(plan, context),
        ...recordResource(plan, context),
      ]),
      ...plans.flatMap((plan) => verifySteps(plan, context)),
    ],
    sections: plans.flatMap((plan) => [splitBrain(plan, context), teardown(plan)]),
    watches: watches(plans),
  };
}

/** Half of the 63 characters that DRBD takes at most (drbd.conf(5), shared-secret). */
const SECRET_LETTERS = 32;

function sharedSecret(plans: readonly ResourcePlan[]): readonly Secret[] {
  const proven = plans.filter(({ resource }) => resource.cramHmacAlg !== 'none');
  if (proven.length === 0) return [];
  return [
    {
      name: 'drbd_secret',
      title: 'What DRBD hosts prove themselves by to each other',
      hostIds: [...new Set(plans.flatMap(({ replicas }) => serversOf(replicas)))],
      origin: { type: 'word', letters: SECRET_LETTERS },
      elementIds: proven.map(({ resource }) => resource.id),
    },
  ];
}

/**
 * A resource of the same name or with the same minor number that is here already would be taken for ours, with whatever
 * disk and peers it has. Nothing of it is touched: a person takes it down, or changes the design.
 */
function conflictSteps(plan: ResourcePlan): readonly RunbookStep[] {
  const { name, resource, volumes, replicas } = plan;
  const files = '/etc/drbd.conf /etc/drbd.d/*.res';
  const inFiles = (pattern: string): string => `grep -lEs ${quoteShell(pattern)} ${files} | head -n 1`;
  // It may hold data that is in use, here or on its other hosts.
  const away =
    'choose another name or number in the design; only if nobody wants its data any more take it down on all its hosts (drbdadm down), then its file away';
  return [
    {
      phase: 'preflight',
      stage: 'other-drbd',
      title: `See that no other DRBD resource is in the way of ${name}`,
      hostIds: serversOf(replicas),
      done: `is_ours /etc/drbd.d/${name}.res`,
      run: [
        `file=$(${inFiles(`^[[:space:]]*resource[[:space:]]+"?${name.replaceAll('.', '\\.')}"?([[:space:]{]|$)`)}) || true
[ -z "$file" ] || fail ${quoteShell(`there is a resource ${name} already, in `)}"$file: ${away}"`,
        ...volumes.map(
          ({ minor }) => `file=$(${inFiles(`minor[[:space:]]+${minor};|/dev/drbd${minor};`)}) || true
[ -z "$file" ] || fail "minor number ${minor} is taken already, in $file: ${away}"
[ ! -e /sys/block/drbd${minor} ] || [ "$(cat /sys/block/drbd${minor}/size)" -eq 0 ] ||
  fail '/dev/drbd${minor} is in use: ${away}'`,
        ),
      ].join('\n'),
      elementIds: [resource.id, ...volumes.map(({ id }) => id)],
    },
  ];
}

/** The port of each resource, for the replication addresses of its other hosts only (drbd.conf(5), address). */
function ports({ name, resource, replicas }: ResourcePlan, index: DesignIndex): readonly OpenPort[] {
  const networkIds = usedNetworkIds(resource);
  return replicas.flatMap(({ replica }): OpenPort[] => {
    const from = replicas
      .filter((other) => other.replica.id !== replica.id)
      .flatMap((other) => index.by(Address, 'serverId', other.replica.serverId))
      .filter(({ networkId }) => networkIds.includes(networkId))
      .map(({ ip }) => ip);
    // An open port without a source would be open to everybody.
    if (from.length === 0) return [];
    const elementIds = [resource.id, replica.id];
    const why = `DRBD resource ${name}`;
    return [{ hostId: replica.serverId, protocol: 'tcp', ports: String(resource.port), from, why, elementIds }];
  });
}

/** How a resource is taken down, and what is left of it. */
function teardown(plan: ResourcePlan): RunbookSection {
  const { name, replicas } = plan;
  const hosts = replicas.map(({ host }) => `\`${host}\``).join(', ');
  const disks = withDisk(plan).map(
    ({ host, disks: own }) => `\`${host}\` ${own.map(({ path }) => `\`${path}\``).join(', ')}`,
  );
  const text = `## The DRBD resource ${escapeMarkdown(name)}

1. Unmount it where it is mounted. \`drbdadm status ${name}\` must show no primary any more (and nothing at all where the
   cluster has stopped it).
1. On ${hosts}: \`drbdadm down ${name}\`
1. For good, there again: \`drbdadm wipe-md ${name}\`, and remove \`/etc/drbd.d/${name}.res\`. What the hosts remember of it
   keeps them from filling it again: before a resource of this name is made anew, there
   \`rm -f ${STATE_FOLDER}/*/filled-${name} && sed -i -E '/${resourceStateKey(name).replaceAll('.', '\\.')}( volume [0-9]+)?$/d' ${STATE_FOLDER}/*/deployed\`.

Kept: the data, on ${disks.join('; on ')}.
With metadata at the end of the disk its filesystem can be mounted without DRBD; mount it on one host only, since from then
on the copies differ.`;
  return { page: 'teardown', topic: 'drbd', lines: linesOf(text, plan.resource.id) };
}

/** Roles, connections and disks of each resource. DRBD 8.4 has them in a file of the kernel (drbd.conf(5), drbdadm(8)). */
function watches(plans: readonly ResourcePlan[]): readonly Watch[] {
  return plans.map(({ name, resource, replicas }) => ({
    command: resource.generation === '9' ? `drbdadm status ${name}` : 'cat /proc/drbd',
    shows: `who is primary for ${name}, who is connected, whose data is good`,
    hostIds: serversOf(replicas),
  }));
}

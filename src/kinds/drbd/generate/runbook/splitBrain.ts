import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import type { ResourceManager } from '#core/resources/managedResource.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { managedIdOf } from '../../model/drbdDevice.ts';
import { pairsOf } from '../../model/pairs.ts';
import { splitBrainPolicies } from '../../model/splitBrainPolicies.ts';
import type { ReplicaPlan, ResourcePlan } from '../config/planResource.ts';
import { outOfService } from './outOfService.ts';
import { preferredServerOf, withDisk } from './resourceHosts.ts';

/** The split-brain recovery procedure for one resource, for each pair of diskful hosts. */
export function splitBrain(plan: ResourcePlan, context: ViewContext): RunbookSection {
  const home = preferredServerOf(plan, context);
  const pairs = pairsOf(withDisk(plan).filter(({ isRemote }) => !isRemote));
  const text = [
    intro(plan),
    ...pairs.map(([a, b]) => {
      const [survivor, victim] = b.replica.id === home?.replica.id ? [b, a] : [a, b];
      const isDual = plan.resource.mode === 'dual-primary';
      const advice = isDual
        ? `Both nodes can write at any time. Inspect the files on both before you choose the victim.`
        : `\`${victim.host}\` is usually the victim, because the services normally run on \`${survivor.host}\`. If they have run on \`${victim.host}\` since the split, reverse the roles.`;
      return `
### Between ${survivor.host} and ${victim.host}

${advice}

To discard the changes made on \`${victim.host}\`:

${steps(plan, survivor, victim, context)}

To discard the changes made on \`${survivor.host}\`:

${steps(plan, victim, survivor, context)}`;
    }),
    ...(plan.resource.verifyAlg === 'none' ? [] : [onlineVerification(plan, home?.host ?? '')]),
  ].join('\n');
  return { page: 'split-brain', topic: 'drbd', lines: linesOf(text, plan.resource.id) };
}

function intro({ name, resource }: ResourcePlan): string {
  const [zero, one, two] = splitBrainPolicies(resource);
  return `## DRBD resource ${escapeMarkdown(name)}

In a split brain, both nodes were written to while disconnected, and each has changes that the other lacks. One node
reports \`StandAlone\`, the other reports \`StandAlone\` or \`Connecting\`, and the kernel log contains \`Split-Brain detected\`:

\`\`\`sh
drbdadm cstate ${name}
journalctl -k --grep 'Split-Brain detected'
\`\`\`

When the nodes reconnect, DRBD applies its automatic recovery policy: \`${zero}\` with no primary,
\`${one}\` with one primary, and \`${two}\` with two. If the policy does not resolve the split brain, you must choose a victim.
**All changes made on the victim since the split are lost**, including delivered mail, flags and passwords.

To save those changes, do the following on the victim between steps 1 and 2 below. Run \`drbdadm down ${name}\`, take a
snapshot or copy of the backing disk (\`lvcreate --snapshot\`), mount the snapshot or copy with \`-o ro\`, and copy the new files.
For Cyrus, use \`find -newermt\` to find the files written since the split.

Do not promote the victim, because that could take down the surviving node. Do not mount the backing disk itself, because
even a read-only mount replays its journal.`;
}

/**
 * The commands from the DRBD user's guide (manual split brain recovery), plus steps that keep the cluster manager from
 * interfering.
 */
function steps(plan: ResourcePlan, survivor: ReplicaPlan, victim: ReplicaPlan, context: ViewContext): string {
  const { name } = plan;
  const manager = managerOn(victim.replica.serverId, context.managers);
  const peer = withDisk(plan).length > 2 ? `${name}:${survivor.host}` : name;
  const back = withDisk(plan).length > 2 ? `${name}:${victim.host}` : name;
  const [stop, start] = around(plan, victim, manager);
  return `1. ${stop}
1. On \`${victim.host}\`, discard the changes. The first two commands can fail if the resource is already up or disconnected:

   \`\`\`sh
   drbdadm up ${name} || true
   drbdadm disconnect ${peer} || true
   drbdadm secondary ${name}
   drbdadm connect --discard-my-data ${peer}
   \`\`\`

1. On \`${survivor.host}\`, only if \`drbdadm cstate ${name}\` reports \`StandAlone\`, run \`drbdadm connect ${back}\`
1. Check that \`${victim.host}\` becomes \`SyncTarget\`. Wait until \`drbdadm dstate ${name}\` reports \`UpToDate\` for both nodes.
1. ${start}
1. ${plan.resource.verifyAlg === 'none' ? 'Run' : 'Run an online verification as described below, then run'} \`runbook/80-verify.sh\` on all hosts.`;
}

/** A hint for the case that the surviving node was the one fenced, so that a crm-fence-peer constraint still blocks it. */
function fencedHint({ name, resource }: ResourcePlan): string {
  if (resource.fencing === 'dont-care') return '';
  return ` If the surviving node is not promoted, a DRBD fencing constraint is blocking it. Find the constraint with \`cibadmin --query --scope constraints | grep drbd-fence-by-handler-${name}\`, and delete it with \`cibadmin --delete --xml-text '<rsc_location id="…"/>'\`.`;
}

function around(
  plan: ResourcePlan,
  { host }: ReplicaPlan,
  manager: ResourceManager | undefined,
): readonly [string, string] {
  const out = outOfService(host, plan.name, manager);
  if (!out) {
    return [
      `On \`${host}\`, stop the services that use the resource, and unmount it.`,
      'Start the services again on their usual host.',
    ];
  }
  if (manager?.decidesBy === 'votes') {
    return [
      `Ban ${escapeMarkdown(plan.name)}, and no other resource, from \`${host}\`: run \`${out.leave}\`, then \`crm_resource --wait\`. Check that \`crm_resource --resource ${manager.importedIds?.get(plan.name)?.id ?? managedIdOf(plan.resource)} --locate\` no longer lists that node.${fencedHint(plan)}`,
      `Clear the ban on \`${host}\`: run \`${out.back}\`. Any \`drbd-fence-by-handler\` constraint is removed automatically when the resynchronization completes.`,
    ];
  }
  return [
    `On \`${host}\`, stop the services: \`${out.leave}\``,
    `On \`${host}\`, return the node to service: \`${out.back}\``,
  ];
}

/**
 * The online verification and repair procedure, starting on `home`. Verification only counts differences; it neither
 * repairs them nor identifies the good replica (drbdsetup(8), verify, and invalidate with --reset-bitmap; for 8.4,
 * drbdadm(8), verify: disconnect and connect).
 */
function onlineVerification(plan: ResourcePlan, home: string): string {
  const { name, resource, volumes } = plan;
  const minors = volumes.map(({ minor }) => `drbd${minor}`).join('|');
  const is9 = resource.generation === '9';
  const hosts = withDisk(plan).map(({ host }) => `\`${host}\``);
  const counts = is9
    ? `drbdsetup status ${name} --verbose --statistics | grep -E 'volume:|out-of-sync:'`
    : "grep -o ' oos:[0-9]*' /proc/drbd";
  const state =
    resource.mode === 'dual-primary' ? 'Take it out of service as described above, so that' : 'Make sure that';
  const repair = is9
    ? `drbdadm invalidate --reset-bitmap=no ${name}`
    : `drbdadm disconnect ${name}\n   drbdadm connect ${name}`;
  return `
### Online verification of ${escapeMarkdown(name)}

1. On \`${home}\` only, run \`drbdadm verify ${name}\`. The command returns immediately. Verification runs in the background and does
   not interrupt services. \`${is9 ? `drbdsetup status ${name}` : 'cat /proc/drbd'}\` shows \`VerifyS\` and the progress.
1. Check the out-of-sync counters (in KiB) and the kernel log. Every counter must be 0. On \`${home}\`:

   \`\`\`sh
   ${counts}
   journalctl -k --grep '(${minors}).*(Out of sync|Online verify)'
   \`\`\`

1. Verification does not repair differences. If a counter is not 0, decide which node has the bad replica (${hosts.join(' or ')}).
   ${state} \`drbdadm role ${name}\` reports \`Secondary\` on that node and the services run on the
   node with the good replica. Then, on the node with the bad replica, run:

   \`\`\`sh
   drbdadm role ${name}
   ${repair}
   \`\`\`

   The node receives the differing blocks from its peer${is9 ? '' : ' after the next write on the peer'}. It becomes \`SyncTarget\`, and the counters
   return to 0. Run the verification again.
1. If the replicas differ repeatedly, find the cause before you trust either of them. Check the memory, disks, controllers
   and network adapters. Swap and some databases modify pages while they are being written, which causes harmless differences.`;
}

import { linesOf } from '#bundle/files/configFragment.ts';
import { recordDeployedCommand, deployedTestCommand } from '#bundle/runbook/deployedState.ts';
import type { PackageNeed, RunbookSection, RunbookStep } from '#bundle/runbook/deployment.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { shellCommand } from '#formats/shell.ts';
import { KOLAB_CONF, mayBeKolab, TARGET_SYSTEMS } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { needsAgent, type Switchover } from '../config/planSwitchovers.ts';
import { preferredServerOf, withDisk } from './resourceHosts.ts';

/** The resource agent packages, if the switchover script calls an agent. */
export function switchoverPackages(
  { hostIds, resources, fixedServices }: Pick<Switchover, 'hostIds' | 'resources' | 'fixedServices'>,
  { index }: ViewContext,
): readonly PackageNeed[] {
  const elementIds = [...resources, ...fixedServices].filter(needsAgent).flatMap((resource) => resource.elementIds);
  if (elementIds.length === 0) return [];
  const { family, resourceAgents } = TARGET_SYSTEMS[index.design.targetOs];
  if (family === 'debian') return [{ hostIds, packages: resourceAgents, elementIds }];
  const source = { hint: 'Enable the High Availability repository, which provides the resource agents' };
  return [{ hostIds, packages: ['resource-agents'], source, elementIds }];
}

/** Starts the mounts and services once. After that, the administrator decides where they run. */
export function firstStartSteps(switchover: Switchover, context: ViewContext): readonly RunbookStep[] {
  const { plans, path, hostIds, resources, fixedServices } = switchover;
  const home = preferredServerOf(plans[0], context);
  if (!home || !hostIds.includes(home.replica.serverId) || resources.length + fixedServices.length === 0) return [];
  const key = `first start of ${plans[0].name}`;
  return [
    {
      phase: 'clients',
      stage: 'start-services',
      title: `Start the mounts and services of ${plans[0].name} on ${home.host}`,
      hostIds: [home.replica.serverId],
      done: deployedTestCommand(key),
      run: `/${path} start\n${recordDeployedCommand(key)}`,
      elementIds: plans.map(({ resource }) => resource.id),
    },
  ];
}

/** Checks that the primary has what the switchover script starts. No cluster manager would notice if it had not. */
export function switchoverChecks(switchover: Switchover): readonly RunbookStep[] {
  const { plans, path, hostIds, resources, fixedMounts, fixedServices } = switchover;
  const [{ name, resource }] = plans;
  return hostIds.flatMap((hostId): RunbookStep[] => {
    const programs = [...resources, ...fixedServices].filter(
      (one) => one.serverIds.includes(hostId) && !needsAgent(one),
    );
    const tests = [
      ...fixedMounts.flatMap((mount) => (mount.serverId === hostId ? [['mountpoint', mount.path]] : [])),
      ...programs.map(({ agent, parameters: { directory = '' } }) =>
        agent.standard === 'systemd' ? ['systemctl', 'is-active', agent.type] : ['mountpoint', directory],
      ),
    ];
    if (tests.length === 0) return [];
    const lines = tests.map(
      (words) =>
        `  ${shellCommand(...words)} >/dev/null ||\n    ${shellCommand('fail', `${words.at(-1)} is not active on the primary. Run /${path} start`)}`,
    );
    return [
      {
        phase: 'verify',
        stage: 'services-running',
        title: `Check that the primary of ${name} runs its mounts and services`,
        hostIds: [hostId],
        run: [`if drbd_is_primary ${name}; then`, ...lines, 'fi'].join('\n'),
        elementIds: [resource.id],
      },
    ];
  });
}

/** The procedures for a planned switchover, a failed primary and a reboot (DRBD user's guide, basic manual failover). */
export function switchoverSection({ plans, path, hostIds }: Switchover, { index }: ViewContext): RunbookSection {
  const names = plans.map(({ name }) => name);
  const hosts = withDisk(plans[0]).filter(({ replica }) => hostIds.includes(replica.serverId));
  const each = (command: string): string => names.map((name) => `\`drbdadm ${command} ${name}\``).join(' and ');
  const kolab = mayBeKolab(index)
    ? `\n\nServices on other hosts are clients too. Kolab names its LDAP, IMAP and database hosts in \`${KOLAB_CONF}\`, which does not move with the data.`
    : '';
  const text = `## DRBD ${names.length === 1 ? 'resource' : 'resources'} ${names.map(escapeMarkdown).join(', ')}

No cluster manager promotes a host or moves the services. The script \`/${path}\` is installed on
${hosts.map(({ host }) => `\`${host}\``).join(' and ')}. \`start\` promotes the host, mounts the filesystems and starts the services that have it
as preferred or standby server. \`stop\` does the reverse. Stop any other service that uses the data before you run \`stop\`.${kolab}

### Planned switchover

1. Check that ${each('dstate')} reports \`UpToDate\` for all disks.
1. On the current primary, run \`/${path} stop\`
1. On the new primary, run \`/${path} start\`
1. Redirect the clients to the new primary, for example in DNS.

### The primary has failed

1. Power off the failed host, or confirm on its console that it is off. **If it is only unreachable and still writes, the next
   step causes a split brain.**
1. On the new primary, run \`/${path} start --peer-is-down\`. If replication was interrupted before the
   failure, the changes made since then are missing. DRBD refuses to promote an \`Inconsistent\` or \`Outdated\` disk.
1. Redirect the clients to the new primary.
1. Power on the repaired host. It starts as secondary and resynchronizes. If ${each('cstate')} reports
   \`StandAlone\`, see \`95-split-brain-recovery.md\`.

### After a reboot

Every host boots as secondary, with nothing mounted. If no host is primary, run \`/${path} start\` on one.`;
  return { page: 'switchover', topic: 'drbd', lines: linesOf(text, ...plans.map(({ resource }) => resource.id)) };
}

/** How the hosts of a manual switchover leave and rejoin for an update. */
export function switchoverUpdateSection({ plans, hostIds }: Switchover): RunbookSection {
  const hosts = withDisk(plans[0]).filter(({ replica }) => hostIds.includes(replica.serverId));
  const text = `## DRBD ${plans.map(({ name }) => escapeMarkdown(name)).join(', ')}

Hosts: ${hosts.map(({ host }) => `\`${host}\``).join(', ')}.

If the host is the primary, first follow **Planned switchover** in \`92-manual-switchover.md\`. Before the update, run
${plans.map(({ name }) => `\`drbdadm down ${name}\``).join(' and ')}, so that the primary does not have to wait for a timeout. After the reboot, the host rejoins as
secondary by itself.`;
  return { page: 'update', topic: 'drbd', lines: linesOf(text, ...plans.map(({ resource }) => resource.id)) };
}

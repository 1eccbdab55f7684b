import type { Takeover } from '../config/takeoverScript.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { RunbookSection, DeploymentPart } from '#bundle/runbook/deployment.ts';
import { dataOwner, Service, Address, systemFamily, deployStandby } from '#kinds/common/index.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { planSwitchovers } from '../config/planSwitchovers.ts';
import { switchoverPackages } from './switchover.ts';
import { byHandSection, clientNotes } from './takeoverByHand.ts';
import { linesOf } from '#bundle/files/configFragment.ts';
import { TAKEOVER_SCRIPT } from '../config/takeoverScript.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { joinNames } from '#core/rules/formatNames.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { lackingDependencies } from '#kinds/drbd/model/remoteCopies.ts';

/** Prepares the server of remote copies like a standby server without a cluster, and describes the takeover. */
export function deployTakeover(takeover: Takeover, context: ViewContext): DeploymentPart {
  const { hostId, started, copyIds } = takeover;
  const prepared = deployStandby(hostId, new Set(started.flatMap(({ elementIds }) => elementIds)), context);
  const ping = systemFamily(context.index.design.targetOs) === 'debian' ? 'iputils-ping' : 'iputils';
  return {
    ...prepared,
    packages: [
      ...(prepared.packages ?? []),
      ...switchoverPackages({ hostIds: [hostId], resources: started, fixedServices: [] }, context),
      { hostIds: [hostId], packages: [ping], elementIds: copyIds },
    ],
    sections: [
      ...ownerSections(takeover, context.index),
      { page: 'takeover', topic: 'drbd', lines: linesOf(procedure(takeover, context), ...copyIds) },
    ],
    storageTypes: ['DRBD 9 remote copy'],
  };
}

/** The owners of the copied data, as USER or USER:GROUP. */
export function ownersOf({ started, left }: Takeover, index: DesignIndex): readonly string[] {
  const services = [...started, ...left].flatMap(({ elementIds }) => index.find(Service, elementIds[0]) ?? []);
  return [...new Set(services.map((service) => dataOwner(service, index.design.targetOs)))].filter(
    (owner) => owner !== 'root',
  );
}

function ownerSections(takeover: Takeover, index: DesignIndex): readonly RunbookSection[] {
  const owners = ownersOf(takeover, index).map((owner) => `\`${owner}\``);
  const text = `## User IDs on ${takeover.host}

**Before \`10-packages.sh\`, create ${joinNames(owners)} with the same numeric user and group IDs on all hosts.** \`${takeover.host}\` gets no cluster
packages, so its package manager may choose other IDs, and the services could not open their files after a takeover.`;
  return owners.length === 0 ? [] : [{ page: 'outside', topic: 'users', lines: linesOf(text, ...takeover.copyIds) }];
}

/** The commands of the way back, in order. The lab runs them too. */
export function wayBack({
  plans,
  host,
}: Takeover): Record<'stopCluster' | 'discard' | 'connect' | 'release' | 'startCluster', string> {
  const each = (commands: (plan: ResourcePlan) => readonly string[]): string => plans.flatMap(commands).join(' && ');
  return {
    stopCluster: 'crm_attribute --name stop-all-resources --update true && crm_resource --wait',
    discard: each(({ name, isManual }) => [
      // Without a cluster, the resource is up since the boot.
      `drbdadm ${isManual ? 'adjust' : 'up'} ${name}`,
      `drbdadm disconnect ${name}:${host}`,
      `drbdadm connect --discard-my-data ${name}:${host}`,
    ]),
    connect: each(({ name }) => [`drbdadm connect ${name}`]),
    release: `/${TAKEOVER_SCRIPT} stop`,
    startCluster: 'crm_attribute --name stop-all-resources --delete',
  };
}

/** Pairs each virtual IP address with the address of the recovery server in its network. */
function redirection({ hostId, host, virtualAddresses }: Takeover, index: DesignIndex): string {
  const own = index.by(Address, 'serverId', hostId).filter(({ ip }) => isIpAddress(ip));
  const changes = virtualAddresses
    .filter(({ ip }) => isIpAddress(ip))
    .map(({ ip, networkId }) => {
      const next = own.find((address) => address.networkId === networkId);
      return `\`${ip}\` with ${next ? `\`${next.ip}\`` : `an address of \`${host}\``}`;
    });
  return changes.length === 0
    ? `Redirect the clients to \`${host}\`, for example in DNS.`
    : `Redirect the clients, because the virtual IP addresses do not move. Replace ${joinNames(changes)} in DNS, and wherever a client has it in \`/etc/hosts\`, \`/etc/fstab\` or its own configuration.`;
}

function procedure(takeover: Takeover, context: ViewContext): string {
  const [{ host, production, left, plans }, { index }] = [takeover, context];
  const code = (texts: readonly string[]): string => joinNames(texts.map((text) => `\`${text}\``));
  const [nodes, back] = [code(production.map((one) => one.host)), wayBack(takeover)];
  const lacking = lackingDependencies(takeover, index);
  const byHand = `**Start by hand on ${host}**`;
  const switchovers = planSwitchovers(plans, context);
  const fixed = switchovers.flatMap(({ fixedMounts }) => fixedMounts.map(({ path }) => path));
  const hasCluster = plans.some(({ isManual }) => !isManual);
  const onPrimary = (verb: string): string =>
    [
      ...(hasCluster
        ? [`On one node of each cluster, run \`${verb === 'stop' ? back.stopCluster : back.startCluster}\``]
        : []),
      ...(switchovers.length > 0
        ? [`On each manually switched primary, run \`${verb}\` of its script in \`92-manual-switchover.md\`.`]
        : []),
    ].join('. ');
  const rest = [
    ...(fixed.length > 0 ? [`Mount ${escapeMarkdown(joinNames(fixed))}, and start the services there.`] : []),
    ...(lacking.length > 0
      ? [
          `Restore or replace what the services need, and what has no copy: ${escapeMarkdown(lacking.map(({ name }) => name).join(', '))}.`,
        ]
      : []),
    ...(left.length > 0 ? [`Run the start commands under ${byHand}, also after each reboot.`] : []),
    redirection(takeover, index),
    ...clientNotes(takeover),
  ];
  const stopFirst = [
    ...(fixed.length > 0 ? ['stop and unmount what you started by hand, then '] : []),
    ...(left.length > 0 ? [`run the stop commands under ${byHand}, then `] : []),
    ...(lacking.length > 0 ? ['stop what you restored or replaced, then '] : []),
  ];
  return `## Take over on ${host}

\`${host}\` has an asynchronous copy. A takeover loses the last writes, and all writes since the link was last up. While the copy catches up after
an interruption, it is \`Inconsistent\` and cannot take over. Keep the configuration of the services on \`${host}\` the same as in production.

A burst of writes does not interrupt the replication. Production waits for the link instead, so run bulk loads outside business hours.

1. **Make sure that ${nodes} are powered off, and stay off.** Ask at the site, or use their fence devices. If only the link is down, production still writes, and a takeover causes a split brain.
1. On \`${host}\`, run \`/${TAKEOVER_SCRIPT} start --production-is-off\`. It refuses if a production host is connected or answers a ping. Run it again after each reboot.
${rest.map((text) => `1. ${text}`).join('\n')}

## Go back from ${host}

1. Keep all clients and outgoing traffic of the services away from production, and boot ${nodes}. ${hasCluster ? 'The cluster starts the services with their old data.' : 'To read the old data, follow **After a reboot** in `92-manual-switchover.md` with `--peer-is-down`.'} Save from there what never reached \`${host}\`, because step 3 discards it.
1. ${onPrimary('stop')}
1. On ${nodes}, for the resources that each has, run \`${back.discard}\`
1. On \`${host}\`, run \`${back.connect}\`, and wait until \`drbdadm status\` reports \`UpToDate\` for all disks. The services keep running.
1. On \`${host}\`, ${stopFirst.join('')}run \`${back.release}\`. Check again that all disks are \`UpToDate\`.
1. ${onPrimary('start')}
1. Redirect the clients back in the same way, and run \`runbook/80-verify.sh\` on all hosts.${byHandSection(takeover, context)}`;
}

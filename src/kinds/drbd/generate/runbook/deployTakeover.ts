import type { Takeover } from '../config/takeoverScript.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { RunbookSection, DeploymentPart } from '#bundle/runbook/deployment.ts';
import { dataOwner, Service, Network, Address, systemFamily, deployStandby } from '#kinds/common/index.ts';
import { switchoverPackages } from './switchover.ts';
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
      { page: 'takeover', topic: 'drbd', lines: linesOf(procedure(takeover, context.index), ...copyIds) },
    ],
    storageTypes: ['DRBD 9 remote copy'],
  };
}

/** The owners of the copied data, as USER or USER:GROUP. */
export function ownersOf({ started }: Takeover, index: DesignIndex): readonly string[] {
  const services = started.flatMap(({ elementIds }) => index.find(Service, elementIds[0]) ?? []);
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
  const each = (commands: (name: string) => readonly string[]): string =>
    plans.flatMap(({ name }) => commands(name)).join(' && ');
  return {
    stopCluster: 'crm_attribute --name stop-all-resources --update true && crm_resource --wait',
    discard: each((name) => [
      `drbdadm up ${name}`,
      `drbdadm disconnect ${name}:${host}`,
      `drbdadm connect --discard-my-data ${name}:${host}`,
    ]),
    connect: each((name) => [`drbdadm connect ${name}`]),
    release: `/${TAKEOVER_SCRIPT} stop`,
    startCluster: 'crm_attribute --name stop-all-resources --delete',
  };
}

function procedure(takeover: Takeover, index: DesignIndex): string {
  const { hostId, host, production, left } = takeover;
  const code = (texts: readonly string[]): string => joinNames(texts.map((text) => `\`${text}\``));
  const [nodes, back] = [code(production.map((one) => one.host)), wayBack(takeover)];
  const addresses = index
    .by(Address, 'serverId', hostId)
    .flatMap(({ ip, networkId }) =>
      index.find(Network, networkId)?.purpose === 'client' && isIpAddress(ip) ? ip : [],
    );
  const lacking = lackingDependencies(takeover, index);
  const item = (text: string, names: readonly string[]): string =>
    names.length === 0 ? '' : `\n1. ${text}: ${escapeMarkdown(names.join(', '))}.`;
  const rest =
    item(
      'Start these by hand. The bundle does not set them up there, so install and rehearse them in advance',
      left.map(({ title }) => title),
    ) +
    item(
      'Restore or replace what the services need, and what has no copy',
      lacking.map(({ name }) => name),
    );
  return `## Take over on ${host}

\`${host}\` has an asynchronous copy. A takeover loses the last writes, and all writes since the link was last up. While the copy catches up after
an interruption, it is \`Inconsistent\` and cannot take over. Keep the configuration of the services on \`${host}\` the same as in production.

A burst of writes does not interrupt the replication. Production waits for the link instead, so run bulk loads outside business hours.

1. **Make sure that ${nodes} are powered off, and stay off.** Ask at the site, or use their fence devices. If only the link is down, production still writes, and a takeover causes a split brain.
1. On \`${host}\`, run \`/${TAKEOVER_SCRIPT} start --production-is-off\`. It refuses if a production host is connected or answers a ping. Run it again after each reboot.${rest}
1. Redirect the clients to ${code(addresses.length > 0 ? addresses : [host])}, for example in DNS. The virtual IP addresses do not move.

## Go back from ${host}

1. Keep all clients and outgoing traffic of the services away from production, and boot ${nodes}. The cluster starts the services with their old data. Save from there what never reached \`${host}\`, because step 3 discards it.
1. On one node of each cluster, run \`${back.stopCluster}\`
1. On ${nodes}, for the resources that each has, run \`${back.discard}\`
1. On \`${host}\`, run \`${back.connect}\`, and wait until \`drbdadm status\` reports \`UpToDate\` for all disks. The services keep running.
1. On \`${host}\`, ${left.length + lacking.length > 0 ? 'stop and unmount what you started by hand, and deactivate its volume groups. Then ' : ''}run \`${back.release}\`. Check again that all disks are \`UpToDate\`.
1. On one node of each cluster, run \`${back.startCluster}\`
1. Redirect the clients back, and run \`runbook/80-verify.sh\` on all hosts.`;
}

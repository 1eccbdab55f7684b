import { linesOf } from '#bundle/files/configFragment.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import type {
  DeploymentPart,
  OpenPort,
  RunbookSection,
  RunbookStep,
  MonitorCommand,
} from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import {
  firewallSources,
  namedClientSections,
  Address,
  candidateServersOf,
  Mount,
  Server,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { addressesIn, admitsEveryone, clientAddresses, otherClientsOf } from '../../model/clientAddresses.ts';
import { Brick, GlusterVolume, Peer, Pool } from '../../model/elements.ts';
import { brickPorts, GLUSTERD_PORT } from '../../model/ports.ts';
import { volumeMounts } from '../../model/volumeMounts.ts';
import { CERTIFICATE_FILES } from '../config/certificates.ts';
import { brickSteps } from './brickSteps.ts';
import health from './health.sh?raw';
import { healthChecks } from './healthChecks.ts';
import { packages, poolHosts, repositorySteps } from './packages.ts';
import { powerSections } from './powerSections.ts';
import { updateSections } from './rollingUpdate.ts';
import { splitBrainSection } from './splitBrainSection.ts';
import { teardownSection } from './teardownSection.ts';
import { thinArbiterPorts, thinArbiterSteps } from './thinArbiter.ts';
import { volumeSteps } from './volumeSteps.ts';

/** Opens the glusterd port and the whole brick port range to the pool's other hosts and to its clients. */
function ports(index: DesignIndex): readonly OpenPort[] {
  return index.all(Pool).flatMap((pool) => {
    const volumes = index.by(GlusterVolume, 'poolId', pool.id);
    const bricks = volumes.flatMap((volume) => index.by(Brick, 'volumeId', volume.id));
    const hostIds = [...new Set([...index.by(Peer, 'poolId', pool.id), ...bricks].map(({ serverId }) => serverId))];
    const clients = volumes.flatMap((volume) => [...clientAddresses(volume, index), ...otherClientsOf(volume, index)]);
    const { first, last } = brickPorts(pool);
    const range = first === last ? `${first}` : `${first}-${last}`;
    return hostIds.flatMap((hostId): OpenPort[] => {
      const others = hostIds.filter((id) => id !== hostId).flatMap((id) => addressesIn(pool.networkId, id, index));
      const from = firewallSources([...others, ...clients]);
      const common = { hostId, protocol: 'tcp' as const, from, elementIds: [pool.id] };
      return [
        { ...common, ports: GLUSTERD_PORT, why: 'glusterd' },
        ...(bricks.some(({ serverId }) => serverId === hostId) ? [{ ...common, ports: range, why: 'bricks' }] : []),
      ];
    });
  });
}

/** The allowed clients to which no port is opened. */
function clientSections(volume: GlusterVolume, index: DesignIndex): readonly RunbookSection[] {
  const text = `## Access to ${escapeMarkdown(volume.name)}

\`auth.allow\` admits any host, but **the runbook opens the ports only to the clients in the design.** Enter the others under External clients.`;
  const sections = namedClientSections(volume, otherClientsOf(volume, index));
  return admitsEveryone(volume)
    ? [...sections, { page: 'outside', topic: 'clients', lines: linesOf(text, volume.id) }]
    : sections;
}

/** Deploys bricks, volumes and client mounts. */
export function deploy(context: ViewContext): DeploymentPart {
  return {
    packages: packages(context.index),
    ports: [...ports(context.index), ...thinArbiterPorts(context.index)],
    steps: [
      ...repositorySteps(context.index),
      ...conflictSteps(context.index),
      ...certificateSteps(context.index),
      ...brickSteps(context),
      ...thinArbiterSteps(context.index),
      ...volumeSteps(context),
      ...clientSteps(context),
    ],
    library: context.index.all(Pool).length > 0 ? [health] : [],
    health: healthChecks(context.index),
    sections: [
      ...context.index.all(GlusterVolume).flatMap((volume) => clientSections(volume, context.index)),
      ...updateSections(context.index),
      ...powerSections(context.index),
      ...splitBrainSection(context.index),
      ...teardownSection(context),
    ],
    storageTypes: context.index.all(GlusterVolume).map(({ form }) => `GlusterFS ${form} volume`),
    watches: watches(context.index),
  };
}

/**
 * Checks the keys and certificates of hosts that use a TLS volume. The administrator creates them: each key stays on
 * its host, and all hosts must trust each other's certificates (Gluster docs, Setting up GlusterFS with SSL/TLS).
 */
function certificateSteps(index: DesignIndex): readonly RunbookStep[] {
  const volumes = index.all(GlusterVolume).filter(({ encryption }) => encryption === 'tls');
  const hostIds = volumes.flatMap((volume) => [
    ...index.by(Peer, 'poolId', volume.poolId).map(({ serverId }) => serverId),
    ...index.by(Brick, 'volumeId', volume.id).map(({ serverId }) => serverId),
    ...index.by(Mount, 'sourceId', volume.id).flatMap(candidateServersOf),
  ]);
  if (volumes.length === 0) return [];
  const { certificate, key, authorities } = CERTIFICATE_FILES;
  return [
    {
      phase: 'secrets',
      stage: 'gluster-tls',
      title: 'Check the GlusterFS TLS key and certificates',
      hostIds: [...new Set(hostIds)],
      run: `for file in ${Object.values(CERTIFICATE_FILES).join(' ')}; do
  [ -s "$file" ] || fail "install $file, which GlusterFS requires for TLS"
done
chmod 600 ${key}`,
      // The certificate must be trusted by the host's CA list and match the key.
      check: `openssl verify -CAfile ${authorities} ${certificate} >/dev/null &&
  [ "$(openssl x509 -in ${certificate} -noout -pubkey)" = "$(openssl pkey -in ${key} -pubout)" ]`,
      elementIds: volumes.map(({ id }) => id),
    },
  ];
}

/** Mounts the volumes on the clients and checks read and write access. */
function clientSteps(context: ViewContext): readonly RunbookStep[] {
  const clients = volumeMounts(context);
  if (clients.length === 0) return [];
  const mounts = clients.flatMap((client) => client.mounts);
  return [
    {
      phase: 'clients',
      stage: 'gluster-mounts',
      title: 'Mount the GlusterFS volumes',
      hostIds: clients.map(({ server }) => server.id),
      run: 'bash "$BUNDLE/gluster/clients.sh"',
      elementIds: mounts.map(({ id }) => id),
    },
    ...clients.flatMap(({ server, mounts: own }) => own.flatMap((mount) => mountChecks(mount, server.id))),
  ];
}

/** Checks the mount before services use it and again during verification. */
function mountChecks(mount: Mount, hostId: ElementId): RunbookStep[] {
  const path = quoteShell(mount.path);
  const takesFiles = mount.options.includes('ro') ? '' : ` &&\ntest_write ${path}`;
  const check = {
    title: `Check that ${mount.path} is a working GlusterFS mount`,
    hostIds: [hostId],
    run: `findmnt -M ${path}`,
    check: `is_mounted ${path} fuse.glusterfs${takesFiles}`,
    elementIds: [mount.id],
  };
  return [
    { phase: 'clients', stage: 'client-access', ...check },
    { phase: 'verify', stage: 'client-access', ...check },
  ];
}

/** Checks that no host is in another trusted pool, which would own its bricks and keep it from joining. glusterd keeps one file per peer. */
function conflictSteps(index: DesignIndex): readonly RunbookStep[] {
  const hostIds = [...poolHosts(index).keys()];
  if (hostIds.length === 0) return [];
  const names = hostIds.flatMap((id) => [
    index.find(Server, id)?.hostName ?? '',
    ...index.by(Address, 'serverId', id).map(({ ip }) => ip),
  ]);
  const ours = [...new Set(names)].filter((name) => name !== '').map((name) => `-e ${quoteShell(name)}`);
  return [
    {
      phase: 'preflight',
      stage: 'other-pool',
      title: 'Check that this host is not in another trusted pool',
      requires: 'Detach the host from any other GlusterFS trusted pool.',
      hostIds,
      run: `others=$(cat /var/lib/glusterd/peers/* 2>/dev/null | sed -n 's/^hostname[0-9]*=//p' | grep -vxF ${ours.join(' ')}) || true
[ -z "$others" ] ||
  fail "this host is in a trusted pool with \${others//$'\\n'/, }. Check that this is the right host. If it is no longer needed in that pool, detach it (gluster peer detach)"`,
      elementIds: index.all(Pool).map(({ id }) => id),
    },
  ];
}

/** Commands that show brick status and pending heals (gluster(8)). */
function watches(index: DesignIndex): readonly MonitorCommand[] {
  const hostIds = [...poolHosts(index).keys()];
  return index.all(GlusterVolume).flatMap(({ volumeName, pingTimeout }) => [
    {
      command: `gluster volume status ${volumeName}`,
      shows: `Brick status. Clients wait up to ${pingTimeout} s for an unresponsive brick.`,
      hostIds,
    },
    { command: `gluster volume heal ${volumeName} info summary`, shows: 'Files pending heal', hostIds },
  ]);
}

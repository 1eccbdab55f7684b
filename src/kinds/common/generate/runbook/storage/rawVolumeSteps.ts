import type { OpenPort, RunbookStep } from '#bundle/runbook/deployment.ts';
import { singleLine } from '#bundle/runbook/singleLine.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { candidateServersOf } from '../../../model/storage/dataMount.ts';
import { Address, Server, type Service } from '../../../model/elements/index.ts';
import { rawDeviceOf } from '../../../model/storage/logicalVolumes.ts';
import { migratesLive } from '../../../model/storage/rawVolumes.ts';
import { workloadOf } from '../../../model/presets/workload.ts';
import { configuredServices } from '../../../model/services/configuredServices.ts';

/** The default of migration_port_min and migration_port_max in libvirt's qemu.conf. */
const MIGRATION_PORTS = '49152-49215';

/** Checks what the administrator prepares for raw volumes and live migration. */
export function rawVolumeSteps(context: ViewContext): readonly RunbookStep[] {
  const { index } = context;
  return [...configuredServices(index).flatMap((service) => domainSteps(service, context)), ...loginSteps(index)];
}

/** Checks the guest's domain XML. If it named another device, the guest would start on storage that the cluster does not manage. */
function domainSteps(service: Service, { index, paths }: ViewContext): readonly RunbookStep[] {
  const { label, parameters } = workloadOf(service, index.design.targetOs);
  const config = parameters['config'];
  if (service.role !== 'guest' || config === undefined) return [];
  return candidateServersOf(service).flatMap((hostId) =>
    (service.rawVolumes ?? []).map((_, row): RunbookStep => {
      const device = rawDeviceOf(service, row, hostId, paths);
      const remedy = singleLine(`Add ${device} to the domain XML of ${label} as a block disk with cache mode none`);
      return {
        phase: 'preflight',
        stage: 'service-instance',
        title: singleLine(`Check that ${label} uses ${device}`),
        requires: `${remedy}.`,
        hostIds: [hostId],
        run: `[ ! -e ${quoteShell(config)} ] || grep -F -e ${quoteShell(`dev='${device}'`)} -e ${quoteShell(`dev="${device}"`)} ${quoteShell(config)} >/dev/null ||\n  fail ${quoteShell(remedy)}`,
        elementIds: [service.id],
      };
    }),
  );
}

/** Checks SSH logins between hosts, because the VirtualDomain agent migrates with `qemu+ssh://NODE/system`. */
function loginSteps(index: DesignIndex): readonly RunbookStep[] {
  return migrationPeers(index).map(({ host, peers, elementIds }) => ({
    phase: 'cluster',
    stage: 'migration-login',
    title: 'Check the SSH login for live migration',
    wants: 'For live migration, root on each host must be able to log in to the other hosts with an SSH key.',
    hostIds: [host.id],
    run: peers
      .map(({ hostName }) => {
        const why = singleLine(`root cannot log in to ${hostName}. Install an SSH key there, and accept its host key`);
        return `ssh -n -o BatchMode=yes -o ConnectTimeout=20 -- ${quoteShell(hostName)} true ||\n  fail ${quoteShell(why)}`;
      })
      .join('\n'),
    elementIds,
  }));
}

export function migrationPorts(index: DesignIndex): readonly OpenPort[] {
  return migrationPeers(index).flatMap(({ host, peers, elementIds }): OpenPort[] => {
    const from = peers.flatMap(({ id }) => index.by(Address, 'serverId', id).map(({ ip }) => ip)).filter(isIpAddress);
    return [{ hostId: host.id, protocol: 'tcp', ports: MIGRATION_PORTS, from, why: 'live migration', elementIds }];
  });
}

interface MigrationPeers {
  readonly host: Server;
  readonly peers: readonly Server[];
  readonly elementIds: readonly string[];
}

function migrationPeers(index: DesignIndex): readonly MigrationPeers[] {
  const guests = configuredServices(index).filter(migratesLive);
  return [...new Set(guests.flatMap(candidateServersOf))].flatMap((hostId) => {
    const own = guests.filter((guest) => candidateServersOf(guest).includes(hostId));
    const [host, ...peers] = [...new Set([hostId, ...own.flatMap(candidateServersOf)])].flatMap(
      (id) => index.find(Server, id) ?? [],
    );
    return host && peers.length > 0 ? [{ host, peers, elementIds: own.map(({ id }) => id) }] : [];
  });
}

import type { DeploymentPart, Drill, OpenPort, PackageNeed, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import {
  firewallSources,
  namedClientSections,
  candidateServersOf,
  disableManagedUnitSteps,
  Mount,
  serversWithRecovery,
  systemFamily,
  type SystemFamily,
} from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { clientAddress } from '../../model/clientAddress.ts';
import { clientsOf } from '../../model/clientsOf.ts';
import { Export, Filer, NfsServer } from '../../model/elements.ts';
import { helperPorts } from '../../model/helperPorts.ts';
import { clientSteps } from './clientSteps.ts';
import { directorySteps } from './directorySteps.ts';
import { manualSections } from './manualSections.ts';
import { teardownSection } from './teardownSection.ts';
import { otherClientsOf } from '#kinds/nas/model/clientsOf.ts';

/** The unit that the packages enable at boot, by implementation. */
const UNITS: Readonly<Record<NfsServer['implementation'], string>> = { kernel: 'nfs-server', ganesha: 'nfs-ganesha' };

/** Disables the NFS units at boot. The cluster starts NFS servers and exports; if systemd also did, they would run on two servers. */
function unitSteps({ index }: ViewContext): readonly RunbookStep[] {
  return index.all(NfsServer).flatMap((server) => {
    const hostIds = serverHosts(server, index);
    const elementIds = [server.id];
    const steps = disableManagedUnitSteps({ unit: UNITS[server.implementation], hostIds, elementIds });
    return server.implementation === 'kernel' ? [...steps, emptyExportsStep(hostIds, elementIds)] : steps;
  });
}

/** Checks that exports(5) is empty, because `exportfs -r` would export every entry, even on a node without the data. */
function emptyExportsStep(hostIds: readonly string[], elementIds: readonly string[]): RunbookStep {
  return {
    phase: 'verify',
    stage: 'nfs-exports',
    title: 'Check that only the cluster manages NFS exports',
    hostIds,
    run: "grep -Ev '^[[:space:]]*(#|$)' /etc/exports || true",
    check: "! grep -Eqs '^[[:space:]]*[^#[:space:]]' /etc/exports /etc/exports.d/*.exports",
    elementIds,
  };
}

/** The packages that provide mount.nfs(8), nfsd(7) and exportfs(8). */
const CLIENT: Readonly<Record<SystemFamily, string>> = {
  debian: 'nfs-common',
  'red-hat': 'nfs-utils',
  suse: 'nfs-client',
};
const KERNEL: Readonly<Record<SystemFamily, string>> = {
  debian: 'nfs-kernel-server',
  'red-hat': 'nfs-utils',
  suse: 'nfs-kernel-server',
};

/** NFS-Ganesha and its module for local filesystems. On RHEL they come from the CentOS Storage SIG. */
const GANESHA: readonly string[] = ['nfs-ganesha', 'nfs-ganesha-vfs'];

/** The packages for NFS clients and clustered NFS servers. */
function packages(index: DesignIndex): readonly PackageNeed[] {
  const family = systemFamily(index.design.targetOs);
  const clients = index.all(Mount).filter(({ sourceId }) => index.find(Export, sourceId) !== undefined);
  return [
    ...clients.map((mount) => ({
      hostIds: candidateServersOf(mount),
      packages: [CLIENT[family]],
      elementIds: [mount.id],
    })),
    ...index.all(NfsServer).map((server) => ({
      hostIds: serverHosts(server, index),
      // The agents call killall(1) of psmisc.
      ...(server.implementation === 'kernel' ? { packages: [KERNEL[family], 'psmisc'] } : ganesha(family)),
      elementIds: [server.id],
    })),
  ];
}

function ganesha(family: SystemFamily): Pick<PackageNeed, 'packages' | 'source'> {
  const hint =
    'Add the NFS-Ganesha repository of the CentOS Storage SIG, or another repository that provides NFS-Ganesha';
  return { packages: GANESHA, ...(family === 'red-hat' ? { source: { hint } } : {}) };
}

/** The servers that can run a clustered NFS server. */
function serverHosts({ mountId }: NfsServer, index: DesignIndex): readonly string[] {
  const mount = index.find(Mount, mountId);
  return mount ? candidateServersOf(mount) : [];
}

/** Deploys NFS servers and clients. Filers are configured with their own tools. */
export function deploy(context: ViewContext): DeploymentPart {
  const { index } = context;
  return {
    packages: packages(index),
    ports: ports(context),
    steps: [...unitSteps(context), ...directorySteps(context), ...clientSteps(index)],
    sections: [
      ...index.all(Export).flatMap((one) => namedClientSections(one, otherClientsOf(one, index))),
      ...manualSections(index),
      ...teardownSection(index),
    ],
    drills: drills(index),
    storageTypes: storageTypes(index),
  };
}

function storageTypes(index: DesignIndex): readonly string[] {
  return index
    .all(Export)
    .map(({ version, filerId }) => `NFS ${parseInt(version, 10)} ${index.find(Filer, filerId) ? 'filer' : 'server'}`);
}

/** Failure drills for filers. Clustered NFS servers are covered by the drills for their hosts. */
function drills(index: DesignIndex): readonly Drill[] {
  return index.all(Filer).map(({ id, heads }) => ({
    elementId: id,
    how:
      heads === 'pair'
        ? 'First test a takeover from one controller to the other. Clients must notice only a pause. Then power off both controllers.'
        : 'Power off the filer, or disconnect its network cable.',
    back: 'Power on or reconnect the filer.',
  }));
}

/** The ports of NFS and the NFSv3 helpers, restricted to the clients of the exports. */
function ports({ index, paths }: ViewContext): readonly OpenPort[] {
  return index.all(NfsServer).flatMap((server) => {
    const exports = index.by(Export, 'filerId', server.id);
    const clients = exports.flatMap((served) => clientsOf(served, index));
    const others = exports.flatMap((served) => otherClientsOf(served, index));
    const from = firewallSources([...clients.map((client) => clientAddress(client, server, index)), ...others]);
    const elementIds = [server.id, ...exports.map(({ id }) => id)];
    const helpers = exports.some(({ version }) => version === '3') ? Object.entries(helperPorts(server)) : [];
    const mount = index.find(Mount, server.mountId);
    return (mount ? serversWithRecovery(mount, paths) : []).flatMap((hostId): OpenPort[] => [
      { hostId, protocol: 'tcp', ports: '2049', from, why: 'NFS', elementIds },
      ...helpers.flatMap(([why, port]) =>
        (['tcp', 'udp'] as const).map((protocol) => ({ hostId, protocol, ports: String(port), from, why, elementIds })),
      ),
    ]);
  });
}

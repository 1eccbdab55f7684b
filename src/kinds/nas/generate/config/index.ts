import { linesOf, type ConfigFragment, type ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { HOSTS_ORDER, hostsLines, LOOPBACK_LINES, Server, systemFamily, TARGET_SYSTEMS } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Export, Filer, NfsServer } from '../../model/elements.ts';
import { KERNEL_PORTS } from '../../model/helperPorts.ts';
import { floatingAddressOf, ipOf, nfsHosts, nfsHostsOf, type NfsHost } from '../../model/nfsHosts.ts';
import { nfsServersOn } from '../../model/nfsServersOn.ts';
import { serversOfDaemon } from '../../model/sharedDaemon.ts';
import { exportsLines } from './exportsLines.ts';
import { ganeshaConf } from './ganeshaConf.ts';

/** The idmapd.conf lines for unmapped users. Without them, rpc.idmapd looks for the group "nobody", which Debian lacks, and fails to start. */
const NOBODY = ['[Mapping]', 'Nobody-User = nobody', 'Nobody-Group = nogroup'];

/**
 * The idmapd.conf(5) of an NFS server or client. All must use the same domain, or file owners are mapped to `nobody`.
 * Empty if no domain is specified; if there are several, the first is used.
 *
 * @throws ConfigProblem for a domain that is not a DNS name.
 */
function idmapdConf(hosts: readonly NfsHost[], targetOs: TargetOs): readonly ConfigLine[] {
  const telling = hosts.filter(({ idDomain }) => idDomain !== undefined);
  const [first] = telling;
  if (first?.idDomain === undefined) return [];
  const domain = requireGrammar(first.idDomain, isHostName, { elementId: first.id, field: 'idDomain' });
  const elementIds = telling.map(({ id }) => id);
  return ['[General]', `Domain = ${domain}`, ...(systemFamily(targetOs) === 'debian' ? NOBODY : [])].map((text) => ({
    text,
    elementIds,
  }));
}

/**
 * The nfs.conf(5) of a kernel NFS server: the specified lease and grace times, UDP if an export uses it, and the NFSv3
 * helper ports of a clustered server. Empty if nothing is specified.
 */
function nfsConf(host: NfsHost, index: DesignIndex): readonly ConfigLine[] {
  const hosts = isA(NfsServer, host) ? serversOfDaemon(host, index) : [host];
  const exports = hosts.flatMap(({ id }) => index.by(Export, 'filerId', id));
  const isUdp = exports.some(({ transport }) => transport === 'udp');
  const serves3 = exports.some(({ version }) => version === '3');
  const settings = [
    ...(isUdp ? ['udp=y'] : []),
    ...(host.leaseSeconds === undefined ? [] : [`lease-time=${host.leaseSeconds}`]),
    ...(host.graceSeconds === undefined ? [] : [`grace-time=${host.graceSeconds}`]),
  ];
  const nfsd = settings.length === 0 ? [] : ['[nfsd]', ...settings];
  const lines = [...nfsd, ...(isA(NfsServer, host) && serves3 ? HELPERS : [])];
  return lines.length === 0 ? [] : linesOf(lines.join('\n'), ...hosts.map(({ id }) => id));
}

/** A fixed port for each helper, for both TCP and UDP. */
const HELPERS: readonly string[] = [
  '[mountd]',
  `port=${KERNEL_PORTS.mountd}`,
  '[lockd]',
  `port=${KERNEL_PORTS.lockd}`,
  `udp-port=${KERNEL_PORTS.lockd}`,
  '[statd]',
  `port=${KERNEL_PORTS.statd}`,
];

/**
 * The filers' exports, ID mapping, and the hostnames of all NFS servers on every host. Mounts are in each client's
 * fstab. The exports of clustered NFS servers are in the CIB or ganesha.conf; their exports(5) stays empty.
 *
 * @throws ConfigProblem for names, addresses and paths that are invalid.
 */
export function configs({ index }: ViewContext): readonly ConfigFragment[] {
  const filers = index.all(Filer);
  const servers = index.all(Server);
  const names = nfsHosts(index).flatMap((host) => hostsLine(host, index));
  return [
    ...(names.length === 0 ? [] : [...servers, ...filers]).map(({ id }): ConfigFragment => ({
      hostId: id,
      path: 'etc/hosts',
      order: HOSTS_ORDER.others,
      lines: names,
    })),
    ...filers.flatMap((filer): ConfigFragment[] => [
      { hostId: filer.id, path: 'etc/hosts', order: HOSTS_ORDER.loopback, lines: LOOPBACK_LINES },
      { hostId: filer.id, path: 'etc/hosts', order: HOSTS_ORDER.servers, lines: hostsLines(index) },
      { hostId: filer.id, path: 'addresses', lines: [{ text: filer.ip, elementIds: [filer.id] }] },
      { hostId: filer.id, path: 'etc/exports', exclusive: true, lines: exportsLines(filer, index) },
      ...ownFile(filer.id, 'etc/nfs.conf', nfsConf(filer, index)),
      ...ownFile(filer.id, 'etc/idmapd.conf', idmapdConf([filer], index.design.targetOs)),
    ]),
    ...servers.flatMap((server) => serverFiles(server, index)),
  ];
}

/** The files of a server that is an NFS client or runs a clustered NFS server. */
function serverFiles({ id }: Server, index: DesignIndex): readonly ConfigFragment[] {
  const own = nfsServersOn(id, index);
  const users = idmapdConf([...new Set([...own, ...nfsHostsOf(id, index)])], index.design.targetOs);
  // A host runs a single NFS daemon. A rule reports NFS servers that cannot share it.
  const [server] = own;
  return [
    ...ownFile(id, 'etc/idmapd.conf', users),
    ...(server?.implementation === 'kernel'
      ? [...ownFile(id, nfsConfPath(index), nfsConf(server, index)), ...helperDropIns(id, server, index)]
      : []),
    ...(server?.implementation === 'ganesha'
      ? ownFile(id, 'etc/ganesha/ganesha.conf', ganeshaConf(server, index))
      : []),
  ];
}

/**
 * Drop-ins that stop the helpers with the NFS server. They keep a database in /var/lib/nfs open, so its unmount would fail and the host
 * would be fenced. The agent leaves fsidd running up to resource-agents 4.18 (issue 2164), and nfsdcld on Debian (issue 2005).
 */
function helperDropIns(hostId: ElementId, { id }: NfsHost, { design }: DesignIndex): readonly ConfigFragment[] {
  return ['fsidd', ...(systemFamily(design.targetOs) === 'debian' ? ['nfsdcld'] : [])].flatMap((unit) =>
    ownFile(
      hostId,
      `etc/systemd/system/${unit}.service.d/quorate.conf`,
      linesOf('[Unit]\nPartOf=nfs-server.service', id),
    ),
  );
}

/** The path for the NFS settings: a drop-in, which preserves the distribution's file with the pipefs location. RHEL 8 does not support drop-ins. */
function nfsConfPath({ design }: DesignIndex): string {
  return TARGET_SYSTEMS[design.targetOs].nfs.confPath;
}

/** A file that only this kind writes. Omitted if it has no lines. */
function ownFile(hostId: ElementId, path: string, lines: readonly ConfigLine[]): ConfigFragment[] {
  return lines.length === 0 ? [] : [{ hostId, path, exclusive: true, lines }];
}

/** The hosts(5) line of an NFS host. A clustered server resolves to its virtual IP address, and gets no line if it has none. */
function hostsLine(nfsHost: NfsHost, index: DesignIndex): ConfigLine[] {
  const floating = nfsHost.type === 'nfs-server' ? floatingAddressOf(nfsHost, index) : undefined;
  if (nfsHost.type === 'nfs-server' && !floating) return [];
  const owner = floating ?? nfsHost;
  const host = requireGrammar(nfsHost.hostName, isHostName, { elementId: nfsHost.id, field: 'hostName' });
  const address = requireGrammar(ipOf(nfsHost, index), isIpAddress, { elementId: owner.id, field: 'ip' });
  return [{ text: `${address} ${host}`, elementIds: [...new Set([nfsHost.id, owner.id])] }];
}

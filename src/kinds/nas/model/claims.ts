import { defineClaim, type ClaimType } from '#core/claims/claim.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { HOST_NAMES, IP_ADDRESSES, PATHS, PORTS } from '#kinds/common/index.ts';
import { Export, Filer, NfsServer } from './elements.ts';
import { helperPorts } from './helperPorts.ts';
import { hostsOf, serversOfDaemon } from './sharedDaemon.ts';

export const FILER_NAME = defineClaim({ type: Filer, namespace: HOST_NAMES, field: 'hostName' });

export const NFS_SERVER_NAME = defineClaim({ type: NfsServer, namespace: HOST_NAMES, field: 'hostName' });

export const FILER_ADDRESS = defineClaim({ type: Filer, namespace: IP_ADDRESSES, field: 'ip' });

export const HEAD_ADDRESSES = defineClaim({
  type: Filer,
  namespace: IP_ADDRESSES,
  field: 'headIps',
  valuesOf: ({ id, heads, headIps = [] }) =>
    heads === 'pair' ? headIps.map((text, at) => ({ text, holder: `${id} ${at}` })) : [],
});

/** nas/nfs-servers-together decides whether NFS servers can share their nodes. */
const NFS_PORTS = defineClaim({
  type: NfsServer,
  namespace: PORTS,
  valuesOf: (server) =>
    [2049, ...Object.values(helperPorts(server))].map((port) => ({ text: String(port), holder: 'NFS' })),
  scopesOf: hostsOf,
  hasPrecedence: true,
});

export const EXPORT_PATH = defineClaim({
  type: Export,
  namespace: PATHS,
  field: 'path',
  scopesOf: daemonOf,
  admits: () => true,
});

export const EXPORT_FSID = defineClaim({
  type: Export,
  namespace: { label: 'fsid' },
  field: 'fsid',
  scopesOf: daemonOf,
});

/** Identifies the NFS daemon of an export. NFS servers that share a daemon also share its paths and fsids. */
export function daemonOf({ filerId }: Pick<Export, 'filerId'>, index: DesignIndex): readonly ElementId[] {
  const server = index.find(NfsServer, filerId);
  return [(server && serversOfDaemon(server, index)[0]?.id) ?? filerId];
}

export const claims: readonly ClaimType[] = [
  FILER_NAME,
  NFS_SERVER_NAME,
  FILER_ADDRESS,
  HEAD_ADDRESSES,
  NFS_PORTS,
  EXPORT_PATH,
  EXPORT_FSID,
];

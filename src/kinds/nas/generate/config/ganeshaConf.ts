import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import { isHostName } from '#core/network/isHostName.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { quoteGanesha } from '#formats/ganesha.ts';
import { clientAddress } from '../../model/clientAddress.ts';
import { clientsOf } from '../../model/clientsOf.ts';
import { Export, type NfsServer } from '../../model/elements.ts';
import { GANESHA_PORTS } from '../../model/helperPorts.ts';
import { stateDirOf } from '../../model/stateDir.ts';
import { externalClientsOf } from '#kinds/common/index.ts';

/**
 * The ganesha.conf of a clustered NFS server, identical on all its nodes. Client state is stored on the filesystem that
 * fails over, all nodes share one scope, and only the listed clients have access. Ganesha honors the stability that the
 * client requests, and supports neither `async` nor subtree checks.
 *
 * @throws ConfigProblem for hostnames, addresses and paths that are invalid.
 */
export function ganeshaConf(server: NfsServer, index: DesignIndex): readonly ConfigLine[] {
  const exports = index
    .by(Export, 'filerId', server.id)
    .filter((served) => served.clientIds.length + externalClientsOf(served, index).length > 0);
  return [
    ...linesOf(head(server, exports, index), server.id),
    ...exports.flatMap((served) => exportBlock(served, server, index)),
  ];
}

function head(server: NfsServer, exports: readonly Export[], index: DesignIndex): string {
  const serves3 = exports.some(({ version }) => version === '3');
  const serves4 = exports.some(({ version }) => version !== '3') || exports.length === 0;
  const protocols = [...(serves3 ? ['3'] : []), ...(serves4 ? ['4'] : [])];
  const isUdp = exports.some(({ transport }) => transport === 'udp');
  const root = requireGrammar(stateDirOf(server, index), isPlainPath, { elementId: server.id, field: 'stateDir' });
  const scope = requireGrammar(server.hostName, isHostName, { elementId: server.id, field: 'hostName' });
  const provesUsers = exports.some(({ security }) => (security ?? 'sys') !== 'sys');
  return [
    block('NFS_CORE_PARAM', [
      `Protocols = ${protocols.join(', ')};`,
      'Clustered = false;',
      ...(isUdp ? [] : ['Enable_UDP = false;']),
      // The NFSv3 helper services register with rpcbind, which NFSv4 does not need.
      ...(serves3 ? GANESHA_LINES : ['Enable_NLM = false;']),
      'Enable_RQUOTA = false;',
    ]),
    block('NFSv4', [
      'RecoveryBackend = fs;',
      `RecoveryRoot = ${quoteGanesha(root)};`,
      `Server_Scope = ${quoteGanesha(scope)};`,
      ...(server.leaseSeconds === undefined ? [] : [`Lease_Lifetime = ${server.leaseSeconds};`]),
      ...(server.graceSeconds === undefined ? [] : [`Grace_Period = ${server.graceSeconds};`]),
    ]),
    ...(provesUsers ? [] : [block('NFS_KRB5', ['Active_krb5 = false;'])]),
  ].join('\n');
}

const GANESHA_LINES = Object.entries(GANESHA_PORTS).map(([name, port]) => `${name} = ${port};`);

function exportBlock(served: Export, server: NfsServer, index: DesignIndex): readonly ConfigLine[] {
  const path = quoteGanesha(requireGrammar(served.path, isPlainPath, { elementId: served.id, field: 'path' }));
  const clients = clientsOf(served, index);
  const addresses = clients.map((client) =>
    requireGrammar(clientAddress(client, server, index), isClient, { elementId: client.id, field: 'hostName' }),
  );
  const protocols = `Protocols = ${served.version === '3' ? '3' : '4'};`;
  const text = block('EXPORT', [
    `Export_Id = ${served.fsid};`,
    `Path = ${path};`,
    `Pseudo = ${path};`,
    protocols,
    `Transports = ${(served.transport ?? 'tcp').toUpperCase()};`,
    `SecType = ${served.security ?? 'sys'};`,
    `Squash = ${served.rootSquash};`,
    'Access_Type = None;',
    ...block('FSAL', ['Name = VFS;']).split('\n'),
    ...block('CLIENT', [
      `Clients = ${[...addresses, ...externalClientsOf(served, index)].join(', ')};`,
      protocols,
      'Access_Type = RW;',
    ]).split('\n'),
  ]);
  return linesOf(text, served.id, ...clients.map(({ id }) => id));
}

function isClient(text: string): boolean {
  return isIpAddress(text) || isHostName(text);
}

/** A block of ganesha-config(8), without line end. */
function block(name: string, lines: readonly string[]): string {
  return [`${name} {`, ...lines.map((line) => `    ${line}`), '}'].join('\n');
}

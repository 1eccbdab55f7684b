import { linesOf, type ConfigFragment, type ConfigLine } from '#bundle/files/configFragment.ts';
import { ConfigProblem, requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { HIGHEST_O2CB_NUMBER, isO2cbName, o2cbAddress, o2cbMembers } from '../../model/o2cb.ts';
import { O2CB_PORT } from '../../model/portNumbers.ts';
import type { ClusterPlan } from './planCluster.ts';
import { O2CB_DEAD_SECONDS, TARGET_SYSTEMS } from '#kinds/common/index.ts';

/**
 * The O2CB files for nodes whose OCFS2 uses that stack: the membership, identical on all nodes (ocfs2.cluster.conf(5)),
 * and the boot settings (o2cb.sysconfig(5)).
 *
 * @throws ConfigProblem for a cluster name or node number that is invalid in O2CB, or a node without an IPv4 ring
 * address.
 */
export function o2cbFiles(plan: ClusterPlan, index: DesignIndex): readonly ConfigFragment[] {
  const { cluster } = plan;
  const members = o2cbMembers(cluster, index);
  if (members.length === 0) return [];
  const name = requireGrammar(plan.name, isO2cbName, { elementId: cluster.id, field: 'clusterName' });
  const nodes = members.flatMap((member): ConfigLine[] => {
    const address = o2cbAddress(member, cluster, index);
    if (!address || member.nodeId > HIGHEST_O2CB_NUMBER) {
      throw new ConfigProblem(
        `${member.name} cannot join an O2CB cluster: it has no IPv4 address in a Corosync network, or its node ID is too high.`,
        member.id,
        'nodeId',
      );
    }
    const host = plan.hostOf(member.serverId).split('.')[0] ?? '';
    const fields = [
      `number = ${member.nodeId}`,
      `ip_port = ${O2CB_PORT}`,
      `ip_address = ${address.ip}`,
      `name = ${host}`,
    ];
    return linesOf(stanza('node', [`cluster = ${name}`, ...fields]), member.id, member.serverId, address.id);
  });
  const head = stanza('cluster', [`name = ${name}`, 'heartbeat_mode = local', `node_count = ${members.length}`]);
  const lines = [...linesOf(head, cluster.id), ...nodes];
  // Debian and Ubuntu keep service settings in a different folder than SUSE.
  const start = `${TARGET_SYSTEMS[index.design.targetOs].defaultsFolder}/o2cb`;
  return members.flatMap(({ serverId: hostId }) => [
    { hostId, path: 'etc/ocfs2/cluster.conf', exclusive: true, lines },
    { hostId, path: start, exclusive: true, lines: linesOf(startLines(name), cluster.id) },
  ]);
}

/** Parameters are indented with a tab, and an empty line ends a stanza (ocfs2.cluster.conf(5)). */
function stanza(type: string, fields: readonly string[]): string {
  return [`${type}:`, ...fields.map((field) => `\t${field}`), ''].join('\n');
}

function startLines(name: string): string {
  return [
    'O2CB_ENABLED=true',
    'O2CB_STACK=o2cb',
    `O2CB_BOOTCLUSTER=${name}`,
    `O2CB_HEARTBEAT_THRESHOLD=${O2CB_DEAD_SECONDS / 2 + 1}`,
    'O2CB_IDLE_TIMEOUT_MS=30000',
    'O2CB_KEEPALIVE_DELAY_MS=2000',
    'O2CB_RECONNECT_DELAY_MS=2000',
  ].join('\n');
}

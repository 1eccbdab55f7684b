import type { AppliedEffect } from '#core/model/defect.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { CorosyncConfig, CorosyncNode } from '#formats/corosync/parseCorosync.ts';
import type { ClusterNode } from '#formats/pacemaker/pacemakerConfig.ts';
import { leaveOut, quoted, settingOf, type Setting } from '#formats/config/source.ts';
import { COROSYNC_2_TOKEN, Member, QuorumDevice, type Cluster } from '../../index.ts';
import { TARGET_SYSTEMS, type Network, type Server } from '#kinds/common/index.ts';
import type { ConfigDraft } from '#import/config/configDraft.ts';
import type { ImportContext } from '#kinds/common/import/config/context.ts';
import type { Copy } from '#import/config/reportConflicts.ts';
import { nodeNameOf, ringsOf } from './clusterFiles.ts';

/** A node from corosync.conf, as added to the draft design. */
export interface ImportedNode {
  readonly node: CorosyncNode;
  readonly server: Server;
  readonly member: Member;
}

/** The Corosync settings that map to a design field or are derived from a field. */
const MODELED =
  /^(?:totem\.(?:version|config_version|cluster_name|token|consensus|secauth)|quorum\.(?:provider|two_node|expected_votes|wait_for_all|auto_tie_breaker(?:_node)?|last_man_standing|device\.(?:model|votes|net\.(?:host|algorithm))))$/;
/** The settings that every bundle generates, so the import need not keep them. */
const GENERATED =
  /^(?:totem\.transport knet|totem\.crypto_cipher (?:aes256|none)|totem\.crypto_hash (?:sha256|none)|logging\.to_syslog yes|logging\.timestamp on)$/;

/** Imports the Corosync links (rings), the quorum options and the quorum device of a cluster. */
export function importCorosync(
  context: ImportContext,
  cluster: Cluster,
  config: CorosyncConfig,
  nodes: readonly ImportedNode[],
): void {
  const { draft } = context;
  const get = (name: string): Setting | undefined => settingOf(config.settings, name);
  const onOrOff = (value: string): string => (value === '0' ? 'off' : 'on');
  draft.take(cluster, 'clusterName', get('totem.cluster_name'));
  draft.take(cluster, 'token', get('totem.token'), Number);
  if (!get('totem.token') && isCorosync2(context, config)) draft.set(cluster, 'token', COROSYNC_2_TOKEN, config.at);
  draft.take(cluster, 'consensus', get('totem.consensus'), Number);
  draft.take(cluster, 'waitForAll', get('quorum.wait_for_all'), onOrOff);
  draft.take(cluster, 'lastManStanding', get('quorum.last_man_standing'), onOrOff);
  const tieBreaker = get('quorum.auto_tie_breaker');
  draft.take(cluster, 'autoTieBreaker', tieBreaker, (value) =>
    value === '0' ? 'off' : (get('quorum.auto_tie_breaker_node')?.value ?? 'lowest'),
  );
  importEncryption(context, cluster, config);
  // Imported as an extra option, the placeholder that replaced the secret key would override the key file.
  const key = get('totem.key');
  if (key)
    leaveOut(draft.report, key, 'The inline key was not imported. A bundle uses the key file /etc/corosync/authkey.');
  const extras = config.settings.filter(
    ({ name, value }) => name !== 'totem.key' && !MODELED.test(name) && !GENERATED.test(`${name} ${value}`),
  );
  const split = (setting: Setting): Setting & { section: string } => {
    const dot = setting.name.lastIndexOf('.');
    return { ...setting, section: setting.name.slice(0, Math.max(dot, 0)), name: setting.name.slice(dot + 1) };
  };
  draft.setOptions(cluster, 'extraCorosyncOptions', extras.map(split));
  for (const { node, member } of nodes) {
    draft.take(member, 'nodeId', settingOf(node.settings, 'nodeid'), Number);
    draft.set(
      member,
      'votes',
      Number(settingOf(node.settings, 'quorum_votes')?.value ?? 1),
      settingOf(node.settings, 'quorum_votes')?.at ?? node.at,
    );
    for (const { name, at } of node.settings) {
      if (!/^(?:name|nodeid|quorum_votes|ring[0-7]_addr)$/.test(name))
        leaveOut(draft.report, { at }, `The node setting ${quoted(name)} was not imported.`);
    }
  }
  const rings = importRings(context, cluster, nodes);
  importQuorumDevice(context, cluster, config, { nodes, rings });
  checkVotes(draft, cluster, config, nodes);
}

/** `crypto_hash` authenticates messages without a cipher. Both settings override `secauth` (corosync.conf(5)). */
function importEncryption(context: ImportContext, cluster: Cluster, config: CorosyncConfig): void {
  const { draft } = context;
  const get = (name: string): Setting | undefined => settingOf(config.settings, `totem.${name}`);
  const isOn = ({ value }: Setting): boolean => !/^(?:none|off)$/.test(value);
  const cipher = get('crypto_cipher') ?? get('secauth');
  const hash = get('crypto_hash') ?? get('secauth');
  const isSigned = hash ? isOn(hash) : cipher !== undefined && isCorosync2(context, config);
  const encryption = cipher && isOn(cipher) ? 'on' : isSigned ? 'signed' : 'off';
  draft.set(cluster, 'encryption', encryption, (cipher ?? hash ?? config).at);
  // Corosync 1 and 2 encrypt by default.
  if (!cipher && get('transport')?.value !== 'knet') draft.markUnknown(cluster, 'encryption');
}

/** Pacemaker identifies a node by its Corosync node ID. Older stacks use names or UUIDs. */
export function importNodeIds(
  { draft, hosts }: ImportContext,
  members: ReadonlyMap<Server, Member>,
  nodes: readonly ClusterNode[],
): void {
  for (const { name, id = '', at } of nodes) {
    const member = members.get(hosts.named(name, at));
    if (member && /^\d+$/.test(id) && draft.isUnknown(member, 'nodeId')) draft.set(member, 'nodeId', Number(id), at);
  }
}

/** Without a known target OS, `rrp_mode` identifies the version, because Corosync 3 replaced it with `link_mode`. */
function isCorosync2({ isTargetOsKnown, targetOs }: ImportContext, { settings }: CorosyncConfig): boolean {
  return isTargetOsKnown
    ? TARGET_SYSTEMS[targetOs].corosync === 2
    : settingOf(settings, 'totem.rrp_mode') !== undefined;
}

function importRings(
  { draft, hosts, networks }: ImportContext,
  cluster: Cluster,
  nodes: readonly ImportedNode[],
): readonly Network[] {
  const addresses = nodes.flatMap(({ node, server }) =>
    ringsOf(node).map((ring) => ({ ...ring, server, ip: hosts.addressOf(ring.value) })),
  );
  const links = [...groupBy(addresses, ({ name }) => name)].sort(([a], [b]) => (a < b ? -1 : 1));
  const rings: Network[] = [];
  for (const [name, ends] of links) {
    rings.push(
      networks.link({ name: name.replace('_addr', ''), purpose: 'cluster', at: ends[0].at, apartFrom: rings }, ends),
    );
    const linked = new Set(ends.map(({ server }) => server));
    for (const { node, server, member } of nodes) {
      if (!linked.has(server))
        draft.mistake(
          member,
          'cluster/corosync-node-incomplete',
          node.at,
          `${server.name} has no ${name}, but other nodes have one.`,
        );
    }
  }
  if (addresses[0])
    draft.set(
      cluster,
      'ringNetworkIds',
      rings.map(({ id }) => id),
      addresses[0].at,
    );
  return rings;
}

function importQuorumDevice(
  { draft, hosts, networks }: ImportContext,
  cluster: Cluster,
  { settings }: CorosyncConfig,
  { nodes, rings }: { readonly nodes: readonly ImportedNode[]; readonly rings: readonly Network[] },
): void {
  const host = settingOf(settings, 'quorum.device.net.host');
  if (!host) return;
  const { at } = host;
  const server = hosts.named(host.value, at);
  const device = draft.add(
    QuorumDevice,
    { name: 'Quorum device', at },
    { clusterId: cluster.id, serverId: server.id, algorithm: 'ffsplit' },
  );
  draft.take(device, 'algorithm', settingOf(settings, 'quorum.device.net.algorithm'));
  const own = { server, ip: hosts.addressOf(host.value), at };
  const network = networks.link({ name: 'quorum', purpose: 'cluster', at }, [own]);
  if (!rings.includes(network))
    networks.join(
      network,
      nodes.map((node) => ({ server: node.server, at })),
    );
}

function checkVotes(
  draft: ConfigDraft,
  cluster: Cluster,
  { settings }: CorosyncConfig,
  nodes: readonly ImportedNode[],
): void {
  const isOn = (name: string): Setting | undefined =>
    (settingOf(settings, name)?.value ?? '0') === '0' ? undefined : settingOf(settings, name);
  const twoNode = isOn('quorum.two_node');
  const hasDevice = settings.some(({ name }) => name.startsWith('quorum.device.'));
  const provider = settingOf(settings, 'quorum.provider');
  const wrong = ({ at }: Setting, message: string): void =>
    draft.mistake(cluster, 'cluster/two-node-setting-wrong', at, message);
  if (twoNode && hasDevice)
    wrong(twoNode, `${cluster.name} sets two_node and has a quorum device, which Corosync does not allow together.`);
  else if (twoNode && nodes.length > 0 && nodes.length !== 2)
    wrong(twoNode, `${cluster.name} sets two_node, but its node list has ${nodes.length} entries.`);
  // If corosync.conf has no node list, count the nodes that Pacemaker lists.
  const size = nodes.length || draft.all(Member).filter(({ clusterId }) => clusterId === cluster.id).length;
  const quorum = provider ?? settings.find(({ name }) => name.startsWith('quorum.'));
  if (quorum && !twoNode && size === 2 && !hasDevice && !isOn('quorum.auto_tie_breaker'))
    draft.set(cluster, 'twoNode', 'off', (settingOf(settings, 'quorum.two_node') ?? quorum).at);
  const expected = settingOf(settings, 'quorum.expected_votes');
  const votes = nodes.reduce((sum, { member }) => sum + member.votes, 0);
  if (expected && nodes.length > 0 && !hasDevice && Number(expected.value) !== votes) {
    draft.mistake(cluster, 'cluster/expected-votes-wrong', expected.at, {
      message: `${cluster.name} sets expected_votes to ${quoted(expected.value)}, but its nodes have ${votes} votes.`,
      effect: effectOfVotes(cluster, Number(expected.value), votes, Boolean(twoNode)),
    });
  }
}

/** The corosync.conf settings that must be identical on every host, for comparison. */
export function corosyncSettingsToCompare({ at, settings, nodes }: CorosyncConfig): Copy {
  const ofNodes = nodes.flatMap((node) => {
    const name = nodeNameOf(node)?.value;
    return node.settings.map((one) => ({ ...one, name: `${one.name} of ${name}` }));
  });
  return { at, facts: [...settings.filter(({ name }) => !/^logging\.|bindnetaddr$/.test(name)), ...ofNodes] };
}

/** What a wrong number of expected votes does. With two_node, one vote is a quorum. */
function effectOfVotes(
  { id }: Cluster,
  expected: number,
  votes: number,
  isTwoNode: boolean,
): AppliedEffect | undefined {
  const [quorum, usual] = [expected, votes].map((total) => Math.floor(total / 2) + 1) as [number, number];
  if (isTwoNode || quorum === usual) return undefined;
  if (quorum < usual) return { type: 'risks-data', elementIds: [id] };
  return quorum < votes
    ? undefined
    : { type: quorum > votes ? 'prevents-start' : 'prevents-failover', elementIds: [id] };
}

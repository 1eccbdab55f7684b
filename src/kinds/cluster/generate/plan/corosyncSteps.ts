import { textOf } from '#bundle/files/configFragment.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { manualStep, type ChangeStep, type ExpectedConfig } from '#bundle/plan/changeStep.ts';
import { reachedTest } from '#bundle/plan/expectedName.ts';
import { fromRunbook } from '#bundle/plan/fromRunbook.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { StepPosition } from '#bundle/runbook/order.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { settingOf } from '#formats/config/source.ts';
import { parseCorosync } from '#formats/corosync/parseCorosync.ts';
import { quoteShell } from '#formats/shell.ts';
import { Address, TARGET_SYSTEMS } from '#kinds/common/index.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { corosyncConf } from '../config/corosyncConf.ts';
import { locksOverSctp, usesLocks } from '../config/dlmFiles.ts';
import type { ClusterPlan } from '../config/planCluster.ts';
import type { ClusterChange } from './cibSteps.ts';
import { clusterFacts } from './clusterFacts.ts';
import type { Node, NodeChange } from './findNodeChange.ts';

const FILE = '/etc/corosync/corosync.conf';

/** A setting of corosync.conf, with its blocks in the notation of `edit_block`. */
interface Setting {
  readonly blocks: string;
  readonly name: string;
  readonly value: string;
}

/** The settings that a running Corosync takes over on a reload (corosync.conf(5), votequorum(5)). */
const RELOADABLE =
  /^(?:totem (?:token|token_coefficient|token_retransmits_before_loss_const|consensus|join|max_messages)|quorum two_node|logging \w+)$/;

/** Corosync reads it only at its start, but the nodes need not agree on it (votequorum_readconfig). */
const WAIT_FOR_ALL = 'quorum wait_for_all';

/** What an import does not keep as written, and what a design writes although an imported file need not have it. */
const NOT_KEPT =
  '^totem (version|config_version|secauth|key|crypto_(cipher|hash)|rrp_mode|transport|ip_version|interface)|^(logging|nodelist) |^quorum (expected_votes|provider|device (votes|model)) | name = ';
const IMPLIED = '^quorum (wait_for_all = 1|auto_tie_breaker_node |device net algorithm = ffsplit)|^totem token ';

export interface CorosyncChange {
  readonly steps: readonly ChangeStep[];
  readonly expected: readonly ExpectedConfig[];
  /** False if a setting changes that Corosync reads only at its start. */
  readonly isCovered: boolean;
}

/**
 * Edits corosync.conf on all nodes and reloads it. This covers timeouts, adding or removing a link, the quorum device,
 * and a joining node.
 * @throws ConfigProblem if a link is added under a transport that has only one.
 */
export function corosyncSteps(
  change: ClusterChange,
  node: NodeChange | undefined,
  context: ChangeContext,
): CorosyncChange {
  const { before, after, hostIds } = change;
  const [old, now] = [
    textOf(corosyncConf(before, context.before.index)),
    textOf(corosyncConf(after, context.after.index)),
  ];
  const added = node?.isNew ? node.joining : undefined;
  const between = textOf(corosyncConf(without(before, node?.leaving), context.before.index));
  const [from, to] = [
    settingsOf(between),
    settingsOf(textOf(corosyncConf(without(after, added), context.after.index))),
  ];
  const expected = {
    ...expectedFile(change, context.before.index, old, now),
    ...(node && { hostIds: [...hostIds, node.joining.member.serverId] }),
    ...(node?.leaving && { between }),
  };
  const keys = [...new Set([...from.keys(), ...to.keys()])].filter(
    (key) => from.get(key)?.value !== to.get(key)?.value,
  );
  const hasLinks = TARGET_SYSTEMS[context.after.index.design.targetOs].corosync === 3;
  if (hasLinks) requireKnet(after, from, to);
  const restartsDlm = usesLocks(before) && linksOf(from).join() !== linksOf(to).join();
  const isCovered =
    !restartsDlm &&
    keys.every((key) => {
      const isWhole = !from.has(key) || !to.has(key);
      if (key.startsWith('quorum/device')) return !before.device || !after.device;
      return RELOADABLE.test(key) || key === WAIT_FOR_ALL || (hasLinks && isWhole && / ring[1-7]_addr$/.test(key));
    });
  const { imported } = context.before.index.design;
  const isKnown = !before.cluster.imported || imported?.sources.includes('corosync') === true;
  if ((keys.length === 0 && !added) || !isCovered)
    return {
      steps: restartsDlm ? [dlmRestartStep(change)] : keys.includes('totem transport') ? [transportStep(change)] : [],
      expected: isKnown ? [expected] : [],
      isCovered,
    };
  const edits = keys.flatMap((key) => {
    const [one, setting] = [to.get(key), to.get(key) ?? from.get(key)];
    if (!setting || (!one && key.startsWith('quorum/device'))) return [];
    return [[setting.blocks, setting.name, ...(one ? [`${one.name}: ${one.value}`] : [])]];
  });
  const addition = added ? [['nodelist', blockOf(added), nodeBlock(settingsOf(now), added)]] : [];
  const removal = before.device && !after.device ? [['quorum', 'device']] : [];
  const reload = `! on ${quoteShell(before.hostOf(hostIds.at(-1) ?? ''))} || corosync-cfgtool -R`;
  const isNewDevice = !before.device && after.device !== undefined;
  const elementIds = [before.cluster.id, ...[before.device, after.device].flatMap((device) => device?.id ?? [])];
  // Without the file among the imported ones, only the changed settings are known.
  const config = isKnown
    ? expected
    : {
        ...expected,
        ignored: '',
        optional: '.',
        toFacts: `corosync_facts | { grep -F ${keys.map((key) => `-e ' ${key.split(' ').at(-1)} = '`).join(' ')} || true; }`,
      };
  const awaited = added ? `${added.host} has joined` : isNewDevice ? 'the quorum device votes' : undefined;
  // A value that only follows from two_node needs no restart of its own.
  const needsRestart = keys.includes(WAIT_FOR_ALL) && before.cluster.waitForAll !== after.cluster.waitForAll;
  const { cib, nodeList } = clusterFacts(after);
  const step: ChangeStep = {
    phase: 'cluster',
    // Pacemaker fences a listed node that it has never seen, so the node is listed only just before it starts.
    ...(added
      ? { stage: 'load-cib', rank: 1, needs: [cib, { ...facts.replicas, on: [added.member.serverId] }] }
      : { stage: 'corosync-reload' }),
    title: added
      ? `Add ${added.host} to corosync.conf of ${before.cluster.name} and reload it`
      : `Change corosync.conf of ${before.cluster.name} and reload it`,
    impact: awaited ? 'degraded' : 'none',
    explanation: [
      'The file is edited on all nodes before the reload.',
      awaited && `Until ${awaited}, the loss of a node can cost the quorum.`,
      keys.includes(WAIT_FOR_ALL) && 'Each node keeps its old wait_for_all until Corosync is restarted there.',
    ]
      .filter(Boolean)
      .join(' '),
    provides: [nodeList],
    hostIds,
    commands: [
      ...[...removal, ...edits, ...addition].map((words) => ['corosync_edit', ...words].map(quoteShell).join(' ')),
      'install_staged',
      reload,
    ],
    check: `${reachedTest(config)} && corosync_is_quorate`,
    undo: ['restore_files', reload, ...(added ? [forgetCommand(change, added)] : [])],
    elementIds,
  };
  return {
    steps: [
      ...(node?.leaving ? [removalStep(change, node.leaving, expected, reload)] : []),
      step,
      ...(needsRestart ? [restartStep(change)] : []),
      ...linkSteps(linksOf(from), linksOf(to), hostIds),
      ...deviceSteps(change, context),
    ],
    expected: [config],
    isCovered,
  };
}

function without(plan: ClusterPlan, node: Node | undefined): ClusterPlan {
  return { ...plan, members: plan.members.filter((one) => one !== node) };
}

function blockOf({ member }: Node): string {
  return `node[nodeid: ${member.nodeId}]`;
}

function nodeBlock(settings: ReadonlyMap<string, Setting>, node: Node): string {
  const own = [...settings.values()].filter(({ blocks }) => blocks === `nodelist/${blockOf(node)}`);
  return ['node {', ...own.map(({ name, value }) => `  ${name}: ${value}`), '}'].join('\n');
}

/** Runs on the last host, after the reload. */
function forgetCommand({ before, hostIds }: Pick<ClusterChange, 'before' | 'hostIds'>, { host }: Node): string {
  return `! on ${quoteShell(before.hostOf(hostIds.at(-1) ?? ''))} || cib_remove_node ${quoteShell(host)}`;
}

/** A reload cannot change the address of a node ID, so the old node is removed in a reload of its own. */
function removalStep(
  { before, hostIds }: ClusterChange,
  node: Node,
  expected: ExpectedConfig,
  reload: string,
): ChangeStep {
  const { member, host } = node;
  return {
    phase: 'cluster',
    stage: 'corosync',
    title: `Remove ${host} from the cluster ${before.cluster.name}`,
    impact: 'none',
    explanation: `The step stops if ${host} is still a member. Do not start it again with its old configuration.`,
    hostIds,
    commands: [
      `corosync_need_absent ${member.nodeId}`,
      `corosync_edit nodelist ${quoteShell(blockOf(node))}`,
      'install_staged',
      reload,
      forgetCommand({ before, hostIds }, node),
    ],
    check: `${reachedTest(expected, 'between')} && corosync_is_quorate`,
    undo: 'A node that was replaced is not added again.',
    needs: [{ ...facts.idle, on: [member.serverId] }],
    elementIds: [],
  };
}

function restartStep({ before, hostIds }: ClusterChange): ChangeStep {
  return manualStep('last', {
    title: `Restart Corosync on the nodes of ${before.cluster.name}`,
    explanation:
      'Corosync reads wait_for_all only at its start. On one node at a time, move the services away, run systemctl stop pacemaker corosync, start both again, and wait until the node is online.',
    hostIds,
    elementIds: [before.cluster.id],
  });
}

/** Corosync 3 supports several links only with knet, and does not start with them otherwise (corosync.conf(5), transport). */
function requireKnet(
  { cluster }: ClusterPlan,
  from: ReadonlyMap<string, Setting>,
  to: ReadonlyMap<string, Setting>,
): void {
  const transport = to.get('totem transport')?.value ?? 'knet';
  if (transport === 'knet' || linksOf(to).length <= Math.max(1, linksOf(from).length)) return;
  const message = `${cluster.name} uses the Corosync transport ${transport}, which supports only one link. First change the transport to knet, which requires stopping the cluster on all nodes.`;
  throw new ConfigProblem(message, cluster.id, 'ringNetworkIds');
}

/** DLM reads the addresses of a node only when it joins (dlm_controld, member.c), and its protocol only at its start. */
function dlmRestartStep({ before, after, hostIds }: ClusterChange): ChangeStep {
  const sctp = locksOverSctp(after)
    ? ' DLM needs SCTP: make sure that the module sctp is installed and not blacklisted, and that the firewall allows 21064/sctp and the ports of the new link.'
    : '';
  return manualStep('first', {
    title: `Stop the cluster ${before.cluster.name} on all nodes to change its links`,
    explanation: `This interrupts all of its services. A running DLM keeps the old links, so a node that restarts alone may not rejoin. Stop Pacemaker and Corosync on all nodes, edit corosync.conf and the files of DLM, and then start all nodes again.${sctp}`,
    hostIds,
    needs: [facts.packages, facts.ports],
    provides: [FILE, '/etc/dlm/dlm.conf'].map(facts.file),
    elementIds: [before.cluster.id],
  });
}

function transportStep({ before, hostIds }: ClusterChange): ChangeStep {
  return manualStep('first', {
    title: `Stop the cluster ${before.cluster.name} on all nodes to change its transport`,
    explanation:
      'This interrupts all of its services. Nodes with different Corosync transports cannot communicate, and would fence each other. Stop Pacemaker and Corosync on all nodes, edit corosync.conf, and then start all nodes again.',
    hostIds,
    needs: [facts.ports],
    provides: [facts.file(FILE)],
    elementIds: [before.cluster.id],
  });
}

function linksOf(settings: ReadonlyMap<string, Setting>): readonly string[] {
  return [...new Set([...settings.keys()].flatMap((key) => / ring(\d)_addr$/.exec(key)?.[1] ?? []))];
}

/** Quorum does not show a failed link, and with `two_node` not even the loss of the last one. */
function linkSteps(
  old: readonly string[],
  now: readonly string[],
  hostIds: readonly ElementId[],
): readonly ChangeStep[] {
  const checkStep = (position: StepPosition, adjective: string, links: readonly string[]): ChangeStep => ({
    ...position,
    title: `Check that the ${adjective} Corosync ${links.length > 1 ? `links ${links.join(', ')} are` : `link ${links.join()} is`} connected`,
    impact: 'none',
    hostIds,
    commands: links.map((link) => `corosync_need_link ${link}`),
    undo: 'It changes nothing.',
    elementIds: [],
  });
  const kept = old.filter((link) => now.includes(link));
  const added = now.filter((link) => !old.includes(link));
  return [
    ...(kept.length < old.length ? [checkStep({ phase: 'preflight', stage: 'addresses' }, 'remaining', kept)] : []),
    ...(added.length > 0 ? [checkStep({ phase: 'verify', stage: 'corosync-links' }, 'new', added)] : []),
  ];
}

function settingsOf(text: string): ReadonlyMap<string, Setting> {
  const { settings, nodes } = parseCorosync({
    file: FILE,
    path: FILE,
    host: undefined,
    firstLine: 1,
    lines: text.split('\n'),
  });
  const all = [
    ...settings.map(({ name, value }) => ({
      blocks: name.split('.').slice(0, -1).join('/'),
      name: name.split('.').at(-1) ?? '',
      value,
    })),
    ...nodes.flatMap((node) => {
      const blocks = `nodelist/node[nodeid: ${settingOf(node.settings, 'nodeid')?.value}]`;
      return node.settings.map(({ name, value }) => ({ blocks, name, value }));
    }),
  ];
  return new Map(all.map((one) => [`${one.blocks} ${one.name}`, one]));
}

function expectedFile(
  { before: plan, hostIds }: ClusterChange,
  index: DesignIndex,
  before: string,
  after: string,
): ExpectedConfig {
  const config = {
    title: `corosync.conf of ${plan.cluster.name}`,
    hostIds,
    read: `cat ${FILE}`,
    toFacts: 'corosync_facts',
    before,
    after,
  };
  if (!plan.cluster.imported) return config;
  return {
    ...config,
    ignored: NOT_KEPT + (knowsNodes(plan, index) ? '' : '|^node |^quorum device net host '),
    optional: IMPLIED,
  };
}

function knowsNodes({ members, cluster, device }: ClusterPlan, index: DesignIndex): boolean {
  const addresses = [
    ...cluster.ringNetworkIds.flatMap((id) => index.by(Address, 'networkId', id)),
    ...(device ? index.by(Address, 'serverId', device.serverId) : []),
  ];
  const parts = [...members.map(({ member }) => member), ...addresses];
  return parts.every((one) => !unknownFields(one, index.design).some((field) => field === 'ip' || field === 'nodeId'));
}

function deviceSteps({ before, after, hostIds }: ClusterChange, { newSteps }: ChangeContext): readonly ChangeStep[] {
  const stop = 'systemctl disable --now corosync-qdevice';
  if (before.device && !after.device) {
    const common = { phase: 'cluster', impact: 'none', hostIds, elementIds: [before.device.id] } as const;
    // The daemon stops after the reload, and an undo starts it only after it has restored the file.
    return [
      {
        ...common,
        stage: 'corosync',
        title: 'Disable corosync-qdevice at boot',
        commands: ['systemctl disable corosync-qdevice'],
        check: '! systemctl is-enabled --quiet corosync-qdevice',
        undo: ['systemctl enable --now corosync-qdevice'],
      },
      {
        ...common,
        stage: 'stop-qdevice',
        title: 'Stop corosync-qdevice',
        commands: ['systemctl stop corosync-qdevice'],
        check: '! systemctl is-active --quiet corosync-qdevice && corosync_is_quorate',
        undo: 'The undo of the step that disables it starts it again.',
      },
    ];
  }
  const own = newSteps.filter(({ elementIds }) => !before.device && elementIds.includes(after.device?.id ?? ''));
  return own.flatMap((step) => {
    if (step.stage !== 'qdevice') return /^(?:qdevice-\w+|qnetd)$/.test(step.stage) ? fromRunbook(step) : [];
    const check = `wait_for 90 'corosync-quorumtool -s | grep -E "^ *0x?0* +[1-9][0-9]* +Qdevice"' 'the vote of the quorum device'`;
    return { ...fromRunbook(step, [stop]), check };
  });
}

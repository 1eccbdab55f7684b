import type { SourceLine } from '#core/model/imported.ts';
import { childrenOf, readXml, type XmlNode } from '../config/readXml.ts';
import {
  contentLines,
  lineAt,
  quoted,
  type Located,
  type Report,
  type Section,
  type TextLine,
} from '../config/source.ts';
import { isPromotedRole } from './cib.ts';
import { clusterNode, emptyConfig, type PacemakerConfig, type Status } from './pacemakerConfig.ts';
import { CONTINUED_ACTION, parseFailedAction } from './parseFailedAction.ts';
import { exitCodeOf, failedAction, noFaults, readOperationKey, withoutInstance } from './statusFaults.ts';

type StatusConfig = PacemakerConfig & { readonly status: Status };

interface NodeState {
  readonly presence: 'online' | Status['offline'][number]['state'];
  readonly isStandby: boolean;
  readonly isInMaintenance: boolean;
}

function emptyStatus(at: SourceLine): StatusConfig {
  return {
    ...emptyConfig(at),
    status: { at, running: [], attributes: [], offline: [], faults: noFaults(), isSummary: true },
  };
}

function addNode({ nodes, status }: StatusConfig, name: string, state: NodeState, at: SourceLine): void {
  nodes.push(clusterNode(name, at));
  if (state.presence !== 'online') status.offline.push({ name, state: state.presence, at });
  if (state.isStandby) status.attributes.push({ node: name, name: 'standby', value: 'on', at });
  if (state.isInMaintenance) status.attributes.push({ node: name, name: 'maintenance', value: 'on', at });
}

/** Reports a DRBD resource outside a promotable clone, a mistake that is visible in the status output alone. */
function checkAgent(
  resource: Located & { readonly id: string; readonly agent: string },
  isPromotable: boolean,
  report: Report,
): void {
  const { id, agent, at } = resource;
  if (!isPromotable && agent.endsWith(':linbit:drbd'))
    report(at, `The DRBD resource ${quoted(id)} is not in a promotable clone, so Pacemaker never promotes it.`);
}

/** Removes from the faults the resources that are active or promoted on another node. */
function withoutActive(config: StatusConfig): PacemakerConfig {
  const { running, faults } = config.status;
  const active = new Set([...running, ...faults.failed].map(({ id }) => id));
  const promoted = new Set(running.flatMap(({ id, isPromoted }) => (isPromoted ? id : [])));
  const status = {
    ...config.status,
    faults: {
      ...faults,
      stopped: faults.stopped.filter(({ id }) => !active.has(id)),
      unpromoted: faults.unpromoted.filter(({ id }) => !promoted.has(id)),
    },
  };
  return { ...config, status };
}

const HEADING = /^(?:Node (?:List|Attributes)|(?!Node )[A-Z][\w ]*):$/;
const NODE = /^Node:? ([^\s:]+)(?: \([^)]*\))?:\s*(.*)$/;
const NODE_LIST = /^(Online|OFFLINE|Standby|Maintenance): \[ ([^\]]*)\]/;
const CLONE = /^(?:Clone|Master\/Slave) Set: (\S+)(?: \[([^\]]+)\])?/;
const INSTANCES = /^(Masters|Promoted|Slaves|Unpromoted|Started|Stopped(?: \([^)]*\))?): \[ ([^\]]*)\]/;
const PRIMITIVE = /^(\S+)\s+\((\w+:[^\s)]+)\):\s*(.*)$/;
const RUNNING = /^(Started|Master|Promoted|Slave|Unpromoted)(?: ([^\s([]+))?/;
const FAILED = /^FAILED(?: (?:Master|Promoted|Slave|Unpromoted)\b)?(?: ([^\s([]+))?/;
const INTENDED = /disabled|target-role:|ORPHANED/;

interface TextReader {
  readonly config: StatusConfig;
  readonly report: Report;
  heading: string;
  /** The node whose attributes or resources follow. */
  node: string;
  clone?: { readonly memberId: string; readonly indent: number; readonly isPromotable: boolean };
}

/** Reads the nodes and the status from the text of `pcs status`, `crm status` or `crm_mon`, from Pacemaker 1.0 to 3. */
export function parseCrmMonText(section: Section, report: Report): PacemakerConfig {
  const config = emptyStatus(lineAt(section, 0));
  const reader: TextReader = { config, report, heading: '', node: '' };
  const lines = contentLines(section);
  for (const [index, { text: line, at, indent, markUsed }] of lines.entries()) {
    const text = line.slice(0, 2_000).replace(/^[*+] /, '');
    const next = lines[index + 1]?.text.slice(0, 2_000) ?? '';
    const failure = parseFailedAction(CONTINUED_ACTION.test(next) ? `${text} ${next}` : text, at);
    if (failure) config.status.faults.actions.push(failure);
    else if (HEADING.test(line)) {
      [reader.heading, reader.node] = [line, ''];
      markUsed();
    } else if (CONTINUED_ACTION.test(text)) markUsed();
    else readLine(reader, { text, at, indent, markUsed });
  }
  if (config.nodes.length === 0) config.mentionedNodes = nodesMentionedIn(section);
  return withoutActive(config);
}

function nodesMentionedIn(section: Section): NonNullable<PacemakerConfig['mentionedNodes']> {
  return contentLines(section).flatMap(({ text, at }) => {
    const line = text.slice(0, 2_000);
    const [, names = ''] = /^(?:\* )?[A-Z]\w+: \[ ([^\]]*)\]/.exec(line) ?? /\):\s+Started ([\w.-]+)$/.exec(line) ?? [];
    return names.split(' ').flatMap((name) => (name === '' ? [] : { name, at }));
  });
}

function stateOf(words: string): NodeState {
  return {
    presence: (['unclean', 'offline', 'pending'] as const).find((one) => words.toLowerCase().includes(one)) ?? 'online',
    isStandby: /standby/i.test(words),
    isInMaintenance: /maintenance/i.test(words),
  };
}

function readLine(reader: TextReader, line: TextLine): void {
  const { config, heading, clone } = reader;
  const { faults, attributes } = config.status;
  const { text, at, indent, markUsed } = line;
  const [, cloneId, memberId = cloneId] = CLONE.exec(text) ?? [];
  const [, nodeName, state = ''] = NODE.exec(text) ?? [];
  const [, list = '', names] = NODE_LIST.exec(text) ?? INSTANCES.exec(text) ?? [];
  const [, fenced] = /^\w+ of (\S+) failed\b/.exec(text) ?? [];
  const [, counted, count] = /^(\S+): migration-threshold=\d+ fail-count=(\w+)/.exec(text) ?? [];
  if (memberId !== undefined) {
    reader.clone = { memberId, indent, isPromotable: /^Master|\(.*promotable/.test(text.slice(0, 400)) };
    markUsed();
  } else if (nodeName !== undefined) {
    reader.node = nodeName;
    markUsed();
    if (state !== '' && !heading.startsWith('Migration')) addNode(config, nodeName, stateOf(state), at);
  } else if (names !== undefined) {
    markUsed();
    // With details, each name is followed by the node id in parentheses.
    for (const name of names.split(/\s+/).filter((word) => /^[^(]/.test(word))) {
      if (NODE_LIST.test(text)) addNode(config, name, stateOf(list), at);
      else if (clone) addInstance(config.status, { id: clone.memberId, node: name, at }, list);
    }
  } else if (PRIMITIVE.test(text)) {
    markUsed();
    readPrimitive(reader, line);
  } else if (fenced !== undefined) faults.fencing.push({ node: fenced, at });
  else if (/^Current DC: .*WITHOUT quorum/.test(text)) faults.noQuorum.push({ at });
  else if (counted !== undefined && count !== undefined)
    attributes.push({ node: reader.node, name: `fail-count-${withoutInstance(counted)}`, value: count, at });
  else if (heading === 'Node Attributes:') {
    const [, name, value = ''] = /^(\S+)\s+: (\S+)/.exec(text) ?? [];
    if (name !== undefined) attributes.push({ node: reader.node, name, value, at });
  }
}

function readPrimitive({ config, report, heading, node, clone }: TextReader, { text, at, indent }: TextLine): void {
  const [, name = '', agent = '', place = ''] = PRIMITIVE.exec(text) ?? [];
  const id = withoutInstance(name);
  // In a list by node, the resources follow their node.
  const host = RUNNING.exec(place)?.[2] ?? FAILED.exec(place)?.[1] ?? node;
  if (place.includes('FAILED') && !place.includes('failure ignored'))
    config.status.faults.failed.push({ id, node: host, isBlocked: place.includes('blocked'), at });
  addInstance(config.status, { id, node: host, at }, place, agent);
  // Output that is grouped by node does not show the clones.
  const isListed = /^(?:Full list of resources|Active Resources)/i.test(heading);
  if (isListed && !/ORPHANED/.test(place))
    checkAgent({ id: name, agent, at }, clone !== undefined && clone.isPromotable && indent >= clone.indent, report);
}

function traitsOf(agent: string, isOrphan: boolean): Pick<Status['running'][number], 'isFence' | 'isOrphan'> {
  return { ...(agent.startsWith('stonith:') && { isFence: true }), ...(isOrphan && { isOrphan }) };
}

/** Adds a resource whose state starts with a role, such as "Masters" or "Stopped (disabled)". */
function addInstance(
  { running, faults }: Status,
  { id, node, at }: Located & { readonly id: string; readonly node: string },
  state: string,
  agent = '',
): void {
  const [, role] = RUNNING.exec(state) ?? [];
  if (role !== undefined && node !== '') {
    running.push({ id, node, isPromoted: isPromotedRole(role), at, ...traitsOf(agent, state.includes('ORPHANED')) });
    if (/^(?:Slave|Unpromoted)$/.test(role) && !INTENDED.test(state)) faults.unpromoted.push({ id, at });
  } else if (state.startsWith('Stopped') && !INTENDED.test(state)) {
    faults.stopped.push({ id, at });
    // Recent versions show a failed probe here, and not among the failed actions.
    const code = exitCodeOf(/^Stopped \(([^)]*)\)/.exec(state)?.[1] ?? '');
    if (code !== undefined)
      faults.actions.push({ resourceId: id, action: 'probe', node, code, execution: undefined, reason: undefined, at });
  }
}

/**
 * Reads the nodes and the status from the XML of `crm_mon`.
 *
 * @throws ConfigError
 */
export function parseCrmMonXml(section: Section, report: Report): PacemakerConfig {
  const root = readXml(section);
  const config = emptyStatus(root.at);
  const { faults } = config.status;
  const is = (node: XmlNode, name: string): boolean => node.attribute(name) === 'true';
  const nameOf = (node: XmlNode): string => node.attribute('name') ?? '';
  const visit = (element: XmlNode, isPromotable: boolean, host?: XmlNode): void => {
    const { name, children, at } = element;
    if (name !== 'resource') {
      for (const child of children) visit(child, isPromotable || is(element, 'multi_state'), host);
      return;
    }
    const id = withoutInstance(element.attribute('id') ?? '');
    if (!host && !is(element, 'orphaned'))
      checkAgent({ id, agent: element.attribute('resource_agent') ?? '', at }, isPromotable, report);
    const isPromoted = isPromotedRole(element.attribute('role'));
    const [role = '', target = ''] = [element.attribute('role'), element.attribute('target_role')];
    const isIntended = is(element, 'orphaned') || /^(?:stopped|slave|unpromoted)$/i.test(target);
    if (role === 'Stopped' && !isIntended) faults.stopped.push({ id, at });
    if (/^(?:Slave|Unpromoted)$/.test(role) && !isIntended) faults.unpromoted.push({ id, at });
    for (const node of childrenOf(element, 'node').map(nameOf)) {
      const traits = traitsOf(element.attribute('resource_agent') ?? '', is(element, 'orphaned'));
      if (!is(element, 'failed')) config.status.running.push({ id, node, isPromoted, at, ...traits });
      else faults.failed.push({ id, node, isBlocked: is(element, 'blocked'), at });
    }
  };
  for (const node of childrenOf(root, 'nodes', 'node')) {
    if (node.attribute('type') === 'remote') continue;
    const state: NodeState = {
      presence: (['unclean', 'pending', 'online'] as const).find((one) => is(node, one)) ?? 'offline',
      isStandby: is(node, 'standby'),
      isInMaintenance: is(node, 'maintenance'),
    };
    addNode(config, nameOf(node), state, node.at);
    visit(node, false, node);
  }
  for (const resources of childrenOf(root, 'resources')) visit(resources, false);
  for (const node of childrenOf(root, 'node_attributes', 'node')) {
    for (const one of childrenOf(node, 'attribute'))
      config.status.attributes.push({
        node: nameOf(node),
        name: nameOf(one),
        value: one.attribute('value') ?? '',
        at: one.at,
      });
  }
  readXmlFailures(root, faults);
  return withoutActive(config);
}

function readXmlFailures(root: XmlNode, faults: Status['faults']): void {
  for (const one of childrenOf(root, 'failures', 'failure')) {
    const [key, id, node = '', code] = ['op_key', 'id', 'node', 'exitcode'].map((name) => one.attribute(name));
    faults.actions.push(
      failedAction({
        ...readOperationKey(key ?? id ?? ''),
        node,
        code: code === undefined ? undefined : Number(code),
        execution: one.attribute('status'),
        reason: one.attribute('exitreason'),
        at: one.at,
      }),
    );
  }
  for (const event of childrenOf(root, 'fence_history', 'fence_event')) {
    if ((event.attribute('status') ?? event.attribute('state')) === 'failed')
      faults.fencing.push({ node: event.attribute('target') ?? '', at: event.at });
  }
  for (const dc of childrenOf(root, 'summary', 'current_dc'))
    if (dc.attribute('with_quorum') === 'false') faults.noQuorum.push({ at: dc.at });
}

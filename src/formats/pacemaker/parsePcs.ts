import { ConfigError, leaveOut, lineAt, quoted, type Report, type Section, type Setting } from '../config/source.ts';
import { assignmentsIn, splitWords } from '../config/splitWords.ts';
import { flatten, outlineOf, type Outline } from './outline.ts';
import {
  clusterNode,
  emptyConfig,
  operationOf,
  PLACEMENT_SETTING,
  type Operation,
  type PacemakerConfig,
} from './pacemakerConfig.ts';
import { keepText, readPcsConstraint, readPcsLocations } from './pcsConstraints.ts';

const RESOURCE = /^(Resource|Group|Clone|Master|Bundle): (\S+)/;

/**
 * Reads the output of `pcs config`, from pcs 0.9 to 0.12.
 *
 * @throws ConfigError
 */
export function parsePcs(section: Section, report: Report): PacemakerConfig {
  const config = emptyConfig(lineAt(section, 0));
  for (const entry of outlineOf(section)) {
    const { text, at, children } = entry;
    if (isEmpty(entry)) leaveOut(report, { at }, 'This section is empty.', 'detail');
    const heading = text.split(':', 1)[0] ?? '';
    const rest = text.slice(heading.length + 1).trim();
    if (RESOURCE.test(text)) readResource(entry, config);
    else if (heading === 'Cluster Name') {
      if (rest !== '') config.properties.push({ name: 'cluster-name', value: rest, at });
    } else if (heading === 'Pacemaker Nodes') {
      for (const line of children)
        for (const name of line.text.split(/\s+/)) config.nodes.push(clusterNode(name, line.at));
    } else if (heading === 'Resources' || heading === 'Stonith Devices')
      for (const child of children) readResource(child, config);
    else if (heading === 'Fencing Levels') readLevels(entry, config);
    else if (heading === 'Location Constraints') for (const child of children) readPcsLocations(child, config);
    else if (/^(?:Order(?:ing)?|Colocation)(?: Set)? Constraints$/.test(heading)) {
      for (const child of children)
        readPcsConstraint(heading.startsWith('Order') ? 'order' : 'colocation', child, config);
    } else if (heading === 'Cluster Properties') readDefaults(entry, 'crm_config', config.properties, config);
    else if (/^Resources? Defaults$/.test(heading))
      readDefaults(entry, 'rsc_defaults', config.resourceDefaults, config);
    else if (/^Operations? Defaults$/.test(heading))
      readDefaults(entry, 'op_defaults', config.operationDefaults, config);
    else if (heading === 'Node Attributes') readNodeAttributes(entry, config);
    else if (heading === 'Ticket Constraints')
      for (const child of children)
        keepText(child, { kind: 'ticket constraint', section: 'constraints', resourceIds: ['*'] }, config);
    else if (/^(?:Alerts|Tags)$/.test(heading) && !isEmpty(entry))
      for (const child of children)
        keepText(
          child,
          { kind: heading.slice(0, -1).toLowerCase(), section: heading.toLowerCase(), resourceIds: [] },
          config,
        );
    else if (heading === 'Corosync Nodes')
      leaveOut(report, { at }, 'The nodes are taken from the list of Pacemaker.', 'detail');
    else if (!isEmpty(entry)) leaveOut(report, { at }, `${quoted(heading)} was not imported.`);
  }
  return config;
}

function isEmpty(entry: Outline): boolean {
  return flatten(entry).every(({ text }) => text.endsWith(':') || /^No \w+ (?:defined|set)$/.test(text));
}

/** Reads lines of the form `name: value`, or since pcs 0.11 `name=value`. Since 0.11.6 they may end with their id. */
function readDefaults(entry: Outline, section: string, list: Setting[], config: PacemakerConfig): void {
  for (const set of entry.children) {
    const lines = flatten(set);
    const settings = lines.flatMap(({ text, at }) => {
      const [, name, value = ''] = /^([a-z][\w.-]*)(?:=|: )(.*)$/s.exec(text) ?? [];
      return name === undefined
        ? []
        : [{ name, value: value.replace(/ \(id: ?[^ ()]+\)$/, '').replace(/^"(.*)"$/s, '$1'), at }];
    });
    if (lines.some(({ text }) => text.startsWith('Rule:'))) {
      const resourceIds = settings.some(({ name }) => PLACEMENT_SETTING.test(name)) ? ['*'] : [];
      keepText(set, { kind: 'set of settings with a rule', section, resourceIds }, config);
    } else if (set.text === 'Node Attributes:') readNodeAttributes(set, config);
    else for (const setting of settings) list.push(setting);
  }
}

/** Lines such as `alice: standby=on`. */
function readNodeAttributes({ children }: Outline, { nodes }: PacemakerConfig): void {
  const byName = new Map(nodes.map((node) => [`${node.name}:`, node]));
  for (const { text, at } of children) {
    const [name = '', ...words] = splitWords(text, at);
    for (const setting of assignmentsIn(words, at)) byName.get(name)?.attributes.push(setting);
  }
}

function readResource(entry: Outline, config: PacemakerConfig): string[] {
  const { text, at, children } = entry;
  const [, form, id] = RESOURCE.exec(text) ?? [];
  if (id === undefined) return [];
  const settings = (heading: RegExp): Setting[] =>
    children
      .filter((child) => heading.test(child.text))
      .toReversed()
      .flatMap(flatten)
      .flatMap((line) => assignmentsIn(splitWords(line.text, line.at), line.at));
  const meta = settings(/^Meta Attr(?:ibute)?s:/);
  if (form === 'Bundle') keepText(entry, { id, kind: 'bundle', section: 'resources', resourceIds: [id] }, config);
  else if (form === 'Resource') {
    const part = (name: string): string | undefined => new RegExp(`[( ]${name}=([^ )]+)`).exec(text)?.[1];
    const [standard, type] = [part('class'), part('type')];
    if (standard === undefined || type === undefined)
      throw new ConfigError(at, `The resource ${quoted(id)} has no class or type.`);
    const operations = children.filter((child) => child.text.startsWith('Operations:')).flatMap(readOperations);
    const agent = { standard, provider: standard === 'ocf' ? part('provider') : undefined, type };
    config.resources.push({
      form: 'primitive',
      id,
      at,
      agent,
      parameters: settings(/^Attributes:/),
      meta,
      utilization: settings(/^Utilization:/),
      operations,
    });
  } else {
    const memberIds = children.flatMap((child) => readResource(child, config));
    const promotable = form === 'Master' ? [{ name: 'promotable', value: 'true', at }] : [];
    config.resources.push({
      form: form === 'Group' ? 'group' : 'clone',
      id,
      at,
      memberIds,
      meta: [...promotable, ...meta],
      parameters: settings(/^Attributes:/),
    });
  }
  return [id];
}

function readOperations(entry: Outline): Operation[] {
  const operations: Operation[] = [];
  for (const { text, at } of flatten(entry)) {
    const words = text
      .replace(/^Operations:/, '')
      .split(/\s+/)
      .filter(Boolean);
    if (words[0]?.includes('=') === false) operations.push({ name: words[0].replace(/:$/, ''), at, settings: [] });
    for (const setting of assignmentsIn(words, at)) operations.at(-1)?.settings.push(setting);
  }
  return operations.map(({ name, settings, at }) => operationOf(name, settings, at));
}

function readLevels(entry: Outline, config: PacemakerConfig): void {
  let target: string | undefined;
  for (const line of entry.children.flatMap(flatten)) {
    const { text, at } = line;
    const [, index, devices = ''] = /^Level (\d+) ?[-:] (.*)$/s.exec(text) ?? [];
    if (index === undefined) target = /^(?:Node|Target(?: \(node\))?): ([^\s=]+)$/.exec(text)?.[1];
    else if (target === undefined)
      keepText(line, { kind: 'fencing level', section: 'fencing-topology', resourceIds: [] }, config);
    else
      config.levels.push({
        target,
        index: Number(index),
        deviceIds: (devices.split(' (id:', 1)[0] ?? '').split(/[, ]+/),
        at,
      });
  }
}

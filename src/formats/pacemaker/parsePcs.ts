import { ConfigError, lineAt, quoted, type Report, type Section, type Setting } from '../config/source.ts';
import { assignmentsIn, splitWords } from '../config/splitWords.ts';
import { flatten, outlineOf, type Outline } from './outline.ts';
import { emptyConfig, type Operation, type PacemakerConfig } from './pacemakerConfig.ts';
import { readPcsConstraint, readPcsLocations } from './pcsConstraints.ts';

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
    const heading = text.split(':', 1)[0] ?? '';
    const rest = text.slice(heading.length + 1).trim();
    if (RESOURCE.test(text)) readResource(entry, config, report);
    else if (heading === 'Cluster Name') {
      if (rest !== '') config.properties.push({ name: 'cluster-name', value: rest, at });
    } else if (heading === 'Pacemaker Nodes') {
      for (const line of children)
        for (const name of line.text.split(/\s+/)) config.nodes.push({ name, id: undefined, at: line.at });
    } else if (heading === 'Resources' || heading === 'Stonith Devices')
      for (const child of children) readResource(child, config, report);
    else if (heading === 'Fencing Levels') readLevels(entry, config, report);
    else if (heading === 'Location Constraints') for (const child of children) readPcsLocations(child, config, report);
    else if (/^(?:Order(?:ing)?|Colocation)(?: Set)? Constraints$/.test(heading)) {
      for (const child of children)
        readPcsConstraint(heading.startsWith('Order') ? 'order' : 'colocation', child, config);
    } else if (heading === 'Cluster Properties') for (const setting of valuesIn(entry)) config.properties.push(setting);
    else if (/^Resources? Defaults$/.test(heading))
      for (const setting of valuesIn(entry)) config.resourceDefaults.push(setting);
    else if (heading !== 'Corosync Nodes' && !isEmpty(entry)) report(at, `${quoted(heading)} was not imported.`);
  }
  return config;
}

function isEmpty(entry: Outline): boolean {
  return flatten(entry).every(({ text }) => text.endsWith(':') || /^No \w+ (?:defined|set)$/.test(text));
}

/** Lines of the form `name: value`, or since pcs 0.11 `name=value`. */
function valuesIn({ children }: Outline): Setting[] {
  return children.flatMap(flatten).flatMap(({ text, at }) => {
    const [, name, value = ''] = /^([a-z][\w.-]*)(?:=|: )(.*)$/s.exec(text) ?? [];
    return name === undefined ? [] : [{ name, value: value.replace(/^"(.*)"$/s, '$1'), at }];
  });
}

function readResource(entry: Outline, config: PacemakerConfig, report: Report): string[] {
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
  if (form === 'Bundle') {
    report(at, 'Bundles are not supported. This one was not imported.');
    config.resources.push({ form: 'group', id, at, meta: [], memberIds: [] });
  } else if (form === 'Resource') {
    const part = (name: string): string | undefined => new RegExp(`[( ]${name}=([^ )]+)`).exec(text)?.[1];
    const [standard, type] = [part('class'), part('type')];
    if (standard === undefined || type === undefined)
      throw new ConfigError(at, `The resource ${quoted(id)} has no class or type.`);
    const operations = children.filter((child) => child.text.startsWith('Operations:')).flatMap(readOperations);
    const agent = { standard, provider: standard === 'ocf' ? part('provider') : undefined, type };
    config.resources.push({ form: 'primitive', id, at, agent, parameters: settings(/^Attributes:/), meta, operations });
  } else {
    const memberIds = children.flatMap((child) => readResource(child, config, report));
    const promotable = form === 'Master' ? [{ name: 'promotable', value: 'true', at }] : [];
    config.resources.push({
      form: form === 'Group' ? 'group' : 'clone',
      id,
      at,
      memberIds,
      meta: [...promotable, ...meta],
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
  return operations;
}

function readLevels(entry: Outline, config: PacemakerConfig, report: Report): void {
  let target: string | undefined;
  for (const { text, at } of entry.children.flatMap(flatten)) {
    const [, index, devices = ''] = /^Level (\d+) ?[-:] (.*)$/s.exec(text) ?? [];
    if (index === undefined) target = /^(?:Node|Target(?: \(node\))?): ([^\s=]+)$/.exec(text)?.[1];
    else if (target === undefined) report(at, 'Fencing levels for a pattern or a node attribute were not imported.');
    else
      config.levels.push({
        target,
        index: Number(index),
        deviceIds: (devices.split(' (id:', 1)[0] ?? '').split(/[, ]+/),
        at,
      });
  }
}

import { childrenOf, readXml, type XmlNode } from '../config/readXml.ts';
import { ConfigError, leaveOut, quoted, type Report, type Section, type Setting } from '../config/source.ts';
import { INFINITY, isNo, readScore, singleSet, type FlatXml, type ResourceSet } from './cib.ts';
import {
  clusterNode,
  emptyConfig,
  OPERATION_SETTING,
  PLACEMENT_SETTING,
  type Constraint,
  type Location,
  type Operation,
  type ParsedOtherStatement,
  type PacemakerConfig,
  type Primitive,
} from './pacemakerConfig.ts';
import { parseCibStatus } from './parseCibStatus.ts';

interface Reader {
  readonly config: PacemakerConfig;
  readonly report: Report;
  /** The elements by id: resource templates, and whatever `id-ref` can refer to. */
  readonly byId: ReadonlyMap<string, XmlNode>;
}

/** The section or element of the CIB that contains a set of name-value pairs. */
type Owner = Pick<ParsedOtherStatement, 'section' | 'ownerId'>;

/**
 * Reads a CIB of any schema since Pacemaker 1.0, or its `configuration`, `resources` or `constraints` element.
 *
 * @throws ConfigError
 */
export function parseCib(section: Section, report: Report): PacemakerConfig {
  const root = readXml(section);
  const [configuration] = root.name === 'cib' ? childrenOf(root, 'configuration') : [root];
  const reader: Reader = { config: emptyConfig(root.at), report, byId: indexIds(configuration ?? root, new Map()) };
  for (const node of configuration?.name === 'configuration' ? configuration.children : configuration ? [root] : []) {
    const list = listOf(node.name, reader.config);
    if (list) for (const pair of pairsOfSets(node.children, { section: node.name }, reader)) list.push(pair);
    else for (const child of node.children) readEntry(node.name, child, reader);
  }
  const [status] = childrenOf(root, 'status');
  reader.config.status = status && parseCibStatus(status);
  return reader.config;
}

function listOf(section: string, config: PacemakerConfig): Setting[] | undefined {
  if (section === 'crm_config') return config.properties;
  if (section === 'rsc_defaults') return config.resourceDefaults;
  return section === 'op_defaults' ? config.operationDefaults : undefined;
}

function indexIds(node: XmlNode, byId: Map<string, XmlNode>): ReadonlyMap<string, XmlNode> {
  const id = node.attribute('id');
  if (id !== undefined && node.name !== 'obj_ref' && node.name !== 'resource_ref' && node.name !== 'node')
    byId.set(id, node);
  for (const child of node.children) indexIds(child, byId);
  return byId;
}

const KINDS: Readonly<Record<string, string>> = { rsc_ticket: 'ticket constraint', 'fencing-level': 'fencing level' };

function readEntry(section: string, node: XmlNode, reader: Reader): void {
  const { config } = reader;
  const { name, at } = node;
  if (section === 'resources') readResource(node, reader);
  else if (name === 'node') readNode(node, reader);
  else if (/^rsc_(?:location|colocation|order)$/.test(name) && namesTag(node, reader))
    keep(node, { kind: 'constraint on a tag or template', section }, resourcesIn(node, reader), reader);
  else if (name === 'rsc_location') readLocations(node, reader);
  else if (name === 'rsc_colocation' || name === 'rsc_order') config.constraints.push(readConstraint(node, reader));
  else if (name === 'fencing-level' && node.attribute('target') !== undefined) {
    const deviceIds = required(node, 'devices').split(',');
    config.levels.push({ target: required(node, 'target'), index: Number(node.attribute('index')), deviceIds, at });
  } else {
    const kind = Object.hasOwn(KINDS, name) ? (KINDS[name] ?? name) : name.replaceAll('_', ' ');
    keep(node, { kind, section }, name === 'rsc_ticket' ? resourcesIn(node, reader) : [], reader);
  }
}

function keep(
  node: XmlNode,
  what: Owner & Pick<ParsedOtherStatement, 'kind'>,
  resourceIds: readonly string[],
  { config }: Reader,
): void {
  config.others.push({
    id: node.attribute('id') ?? '',
    ...what,
    resourceIds,
    xml: flatten(node, 0),
    at: node.at,
  });
}

function flatten(node: XmlNode, depth: number): FlatXml {
  return [
    { depth, tag: node.name, attributes: node.attributes() },
    ...node.children.flatMap((child) => flatten(child, depth + 1)),
  ];
}

/** The ids that a constraint names. */
function referencesOf(node: XmlNode): readonly string[] {
  return [
    ...['rsc', 'with-rsc', 'first', 'then'].flatMap((name) => node.attribute(name) ?? []),
    ...childrenOf(node, 'resource_set', 'resource_ref').flatMap((member) => member.attribute('id') ?? []),
  ];
}

function namesTag(node: XmlNode, { byId }: Reader): boolean {
  return referencesOf(node).some((id) => /^(?:tag|template)$/.test(byId.get(id)?.name ?? ''));
}

/** The resources that a constraint applies to. With a pattern, a template or a large tag, it may apply to any resource. */
function resourcesIn(node: XmlNode, { byId }: Reader): readonly string[] {
  if (node.attribute('rsc-pattern') !== undefined) return ['*'];
  return referencesOf(node).flatMap((id) => {
    const target = byId.get(id);
    if (target?.name === 'template' || (target?.name === 'tag' && target.children.length > MAX_REFERENCED)) return '*';
    return target?.name === 'tag' ? target.children.flatMap((member) => member.attribute('id') ?? []) : id;
  });
}

function readNode(node: XmlNode, reader: Reader): void {
  const name = node.attribute('uname') ?? required(node, 'id');
  if (node.attribute('type') === 'remote') {
    keep(node, { kind: 'Pacemaker Remote node', section: 'nodes' }, [], reader);
    return;
  }
  const owner = { section: 'node', ownerId: name };
  reader.config.nodes.push({
    ...clusterNode(name, node.at, node.attribute('id')),
    attributes: settingsOf([node], 'instance_attributes', owner, reader),
    utilization: settingsOf([node], 'utilization', owner, reader),
  });
}

function required(node: XmlNode, name: string): string {
  const value = node.attribute(name);
  if (value === undefined)
    throw new ConfigError(node.at, `The element ${quoted(node.name)} has no attribute "${name}".`);
  return value;
}

/** The largest set that may be used by reference. References can repeat a set any number of times, so larger sets are refused. */
export const MAX_REFERENCED = 200;

function resolve(node: XmlNode, { byId }: Reader, attribute = 'id-ref'): XmlNode {
  const id = node.attribute(attribute);
  if (id === undefined) return node;
  const target = byId.get(id);
  if (!target) throw new ConfigError(node.at, `Nothing has the id ${quoted(id)}.`);
  if (target.children.length > MAX_REFERENCED) throw new ConfigError(node.at, `${quoted(id)} has too many entries.`);
  return target;
}

function pairsOf(reference: XmlNode, owner: Owner, reader: Reader): Setting[] {
  const set = resolve(reference, reader);
  const pairs = [...childrenOf(set, 'nvpair'), ...childrenOf(set, 'attributes', 'nvpair')].flatMap((pair) => {
    const id = pair.attribute('id-ref');
    const target = id === undefined ? pair : reader.byId.get(id);
    if (!target) {
      leaveOut(
        reader.report,
        { at: pair.at },
        `Nothing has the id ${quoted(id ?? '')}, so this setting was not imported.`,
      );
      return [];
    }
    return {
      name: pair.attribute('name') ?? required(target, 'name'),
      value: target.attribute('value') ?? '',
      at: pair.at,
    };
  });
  if (childrenOf(set, 'rule').length === 0) return pairs;
  const decides = owner.section === 'node' || pairs.some(({ name }) => PLACEMENT_SETTING.test(name));
  const affected = owner.section === 'resource' ? (owner.ownerId ?? '') : '*';
  keep(reference, { kind: 'set of settings with a rule', ...owner }, decides ? [affected] : [], reader);
  return [];
}

/** Flattens name-value sets so that the winning value comes last. In Pacemaker, the set with the higher score wins, then the earlier set. */
function pairsOfSets(sets: readonly XmlNode[], owner: Owner, reader: Reader): Setting[] {
  const rankOf = (set: XmlNode): number =>
    set.attribute('id') === 'cib-bootstrap-options' ? INFINITY + 1 : readScore(set.attribute('score') ?? '');
  return sets
    .toReversed()
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((set) => pairsOf(set, owner, reader));
}

function settingsOf(nodes: readonly XmlNode[], name: string, owner: Owner, reader: Reader): Setting[] {
  return nodes.flatMap((node) => pairsOfSets(childrenOf(node, name), owner, reader));
}

function readResource(node: XmlNode, reader: Reader): string[] {
  const { name, at } = node;
  if (name === 'primitive') reader.config.resources.push(readPrimitive(node, reader));
  else if (name === 'group' || name === 'clone' || name === 'master') {
    const id = required(node, 'id');
    const owner = { section: 'resource', ownerId: id };
    const meta = settingsOf([node], 'meta_attributes', owner, reader);
    reader.config.resources.push({
      form: name === 'group' ? 'group' : 'clone',
      id,
      at,
      meta: name === 'master' ? [{ name: 'promotable', value: 'true', at }, ...meta] : meta,
      parameters: settingsOf([node], 'instance_attributes', owner, reader),
      memberIds: node.children.flatMap((child) => readResource(child, reader)),
    });
  } else {
    if (name === 'bundle') keep(node, { kind: name, section: 'resources' }, [required(node, 'id')], reader);
    // A template is not a resource itself: each primitive that uses it gets a copy.
    return [];
  }
  return [required(node, 'id')];
}

function readPrimitive(node: XmlNode, reader: Reader): Primitive {
  const template = resolve(node, reader, 'template');
  const nodes = [...new Set([template, node])];
  const standard = required(template, 'class');
  const id = required(node, 'id');
  const owner = { section: 'resource', ownerId: id };
  return {
    form: 'primitive',
    id,
    at: node.at,
    agent: {
      standard,
      provider: standard === 'ocf' ? template.attribute('provider') : undefined,
      type: required(template, 'type'),
    },
    parameters: settingsOf(nodes, 'instance_attributes', owner, reader),
    meta: settingsOf(nodes, 'meta_attributes', owner, reader),
    utilization: settingsOf(nodes, 'utilization', owner, reader),
    operations: nodes
      .flatMap((one) => childrenOf(one, 'operations'))
      .flatMap((operations) => childrenOf(resolve(operations, reader), 'op'))
      .map((op) => readOperation(op, id, reader)),
  };
}

function readOperation(op: XmlNode, ownerId: string, reader: Reader): Operation {
  const owner = { section: 'operation', ownerId };
  const own = op.attributes().flatMap((one) => (OPERATION_SETTING.test(one.name) ? { ...one, at: op.at } : []));
  return {
    name: op.attribute('name') ?? '',
    at: op.at,
    settings: [...settingsOf([op], 'meta_attributes', owner, reader), ...own],
    parameters: settingsOf([op], 'instance_attributes', owner, reader),
  };
}

/** The attributes of an element, except the attributes that match `read`. */
function optionsOf(node: XmlNode, read: RegExp): NonNullable<Location['options']> {
  return node.attributes().filter(({ name }) => name !== 'id' && !read.test(name));
}

/** A constraint with several resources or rules is split into one constraint for each. */
function readLocations(node: XmlNode, reader: Reader): void {
  const ids = resourcesIn(node, reader);
  const rules = childrenOf(node, 'rule').map((reference) => ({ at: reference.at, rule: resolve(reference, reader) }));
  const isPlain = ({ rule }: (typeof rules)[number]): boolean =>
    rule.children.every(
      (one) => one.name === 'expression' && (one.attribute('value-source') ?? 'literal') === 'literal',
    );
  const hasLifetime = childrenOf(node, 'lifetime').length > 0;
  if (ids.includes('*') || !rules.every(isPlain) || hasLifetime || rules.length > MAX_REFERENCED) {
    const kind = ids.includes('*')
      ? 'location constraint for a pattern'
      : 'location rule with a date or nested conditions';
    keep(node, { kind, section: 'constraints' }, ids, reader);
    return;
  }
  const common = {
    id: node.attribute('id') ?? '',
    role: node.attribute('role') ?? childrenOf(node, 'resource_set')[0]?.attribute('role'),
    options: optionsOf(node, /^(?:rsc|node|score|role)$/),
  };
  const ruled = rules.map(({ at, rule }) => ({
    ...common,
    at,
    score: readScore(rule.attribute('score') ?? ''),
    scoreAttribute: rule.attribute('score-attribute'),
    role: rule.attribute('role') ?? common.role,
    rule: {
      isOr: (rule.attribute('boolean-op') ?? rule.attribute('boolean_op')) === 'or',
      expressions: rule.children.map((one) => ({
        attribute: one.attribute('attribute') ?? '',
        operation: one.attribute('operation') ?? '',
        value: one.attribute('value'),
        type: one.attribute('type'),
      })),
    },
  }));
  const all =
    ruled.length > 0
      ? ruled
      : [{ ...common, at: node.at, score: readScore(required(node, 'score')), node: required(node, 'node') }];
  for (const resourceId of ids) for (const one of all) reader.config.locations.push({ ...one, resourceId });
}

function readConstraint(node: XmlNode, reader: Reader): Constraint {
  const isOrder = node.name === 'rsc_order';
  const setNodes = childrenOf(node, 'resource_set').map((reference) => resolve(reference, reader));
  const side = (name: string, qualifier: string | undefined): ResourceSet => singleSet(required(node, name), qualifier);
  const pair = (): ResourceSet[] =>
    isOrder
      ? [
          side('first', node.attribute('first-action')),
          side('then', node.attribute('then-action') ?? node.attribute('first-action')),
        ]
      : [side('rsc', node.attribute('rsc-role')), side('with-rsc', node.attribute('with-rsc-role'))];
  const score = node.attribute('kind') ?? node.attribute('score') ?? setNodes[0]?.attribute('score');
  return {
    id: node.attribute('id') ?? '',
    type: isOrder ? 'order' : 'colocation',
    at: node.at,
    score: score === undefined ? Number(isOrder) * INFINITY : readScore(score),
    sets: setNodes.length > 0 ? setNodes.map((set) => readSet(set, isOrder ? 'action' : 'role')) : pair(),
    options: optionsOf(node, /^(?:(?:with-)?rsc(?:-role)?|(?:first|then)(?:-action)?|score)$/).filter(
      ({ name, value }) => name !== 'kind' || value === 'Serialize',
    ),
  };
}

function readSet(set: XmlNode, qualifier: string): ResourceSet {
  return {
    members: childrenOf(set, 'resource_ref').map((member) => ({
      id: required(member, 'id'),
      qualifier: set.attribute(qualifier),
    })),
    isSequential: !isNo(set.attribute('sequential')),
    options: optionsOf(set, /^(?:role|action|sequential)$/),
  };
}

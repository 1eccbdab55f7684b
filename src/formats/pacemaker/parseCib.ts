import { ConfigError, quoted, type Report, type Section, type Setting } from '../config/source.ts';
import { childrenOf, readXml, type XmlNode } from '../config/readXml.ts';
import {
  emptyConfig,
  INFINITY,
  isPromotedRole,
  matchOfRule,
  readScore,
  singleSet,
  type Constraint,
  type Location,
  type PacemakerConfig,
  type Primitive,
  type ResourceSet,
} from './pacemakerConfig.ts';

interface Reader {
  readonly config: PacemakerConfig;
  readonly report: Report;
  /** Templates, and whatever `id-ref` can refer to. */
  readonly byId: ReadonlyMap<string, XmlNode>;
}

/**
 * Reads a CIB of any schema since Pacemaker 1.0, or its `configuration`, `resources` or `constraints` element.
 *
 * @throws ConfigError
 */
export function parseCib(section: Section, report: Report): PacemakerConfig {
  const root = readXml(section);
  const reader: Reader = { config: emptyConfig(root.at), report, byId: indexIds(root, new Map()) };
  const [configuration] = root.name === 'cib' ? childrenOf(root, 'configuration') : [root];
  for (const node of configuration?.name === 'configuration' ? configuration.children : configuration ? [root] : []) {
    for (const child of node.children) readEntry(node.name, child, reader);
  }
  return reader.config;
}

function indexIds(node: XmlNode, byId: Map<string, XmlNode>): ReadonlyMap<string, XmlNode> {
  const id = node.attribute('id');
  if (id !== undefined && node.name !== 'obj_ref' && node.name !== 'resource_ref' && node.name !== 'node')
    byId.set(id, node);
  for (const child of node.children) indexIds(child, byId);
  return byId;
}

function readEntry(parent: string, node: XmlNode, reader: Reader): void {
  const { config, report } = reader;
  const { at } = node;
  if (parent === 'crm_config') for (const pair of pairsOf(node, reader)) config.properties.push(pair);
  else if (parent === 'rsc_defaults') for (const pair of pairsOf(node, reader)) config.resourceDefaults.push(pair);
  else if (parent === 'resources') readResource(node, reader);
  else if (node.name === 'node') {
    if (node.attribute('type') === 'remote')
      report(at, 'Pacemaker Remote nodes are not supported. This one was not imported.');
    else config.nodes.push({ name: node.attribute('uname') ?? required(node, 'id'), id: node.attribute('id'), at });
    const [attribute] = childrenOf(node, 'instance_attributes', 'nvpair');
    if (attribute) report(attribute.at, 'Node attributes were not imported.');
  } else if (node.name === 'rsc_location')
    for (const location of readLocations(node, reader)) config.locations.push(location);
  else if (node.name === 'rsc_colocation' || node.name === 'rsc_order')
    config.constraints.push(readConstraint(node, reader));
  else if (node.name === 'fencing-level' && node.attribute('target') !== undefined) {
    const deviceIds = required(node, 'devices').split(',');
    config.levels.push({ target: required(node, 'target'), index: Number(node.attribute('index')), deviceIds, at });
  } else report(at, `The element ${quoted(node.name)} in ${quoted(parent)} was not imported.`);
}

function required(node: XmlNode, name: string): string {
  const value = node.attribute(name);
  if (value === undefined)
    throw new ConfigError(node.at, `The element ${quoted(node.name)} has no attribute "${name}".`);
  return value;
}

/** A reference can repeat a set any number of times, so large sets are refused. */
const MAX_REFERENCED = 200;

function resolve(node: XmlNode, { byId }: Reader, attribute = 'id-ref'): XmlNode {
  const id = node.attribute(attribute);
  if (id === undefined) return node;
  const target = byId.get(id);
  if (!target) throw new ConfigError(node.at, `Nothing has the id ${quoted(id)}.`);
  if (target.children.length > MAX_REFERENCED) throw new ConfigError(node.at, `${quoted(id)} has too many entries.`);
  return target;
}

function pairsOf(reference: XmlNode, reader: Reader): Setting[] {
  const set = resolve(reference, reader);
  if (childrenOf(set, 'rule').length > 0) {
    reader.report(set.at, 'Settings that depend on a rule were not imported.');
    return [];
  }
  return [...childrenOf(set, 'nvpair'), ...childrenOf(set, 'attributes', 'nvpair')].flatMap((pair) => {
    const id = pair.attribute('id-ref');
    const target = id === undefined ? pair : reader.byId.get(id);
    if (!target) {
      reader.report(pair.at, `Nothing has the id ${quoted(id ?? '')}, so this setting was not imported.`);
      return [];
    }
    return {
      name: pair.attribute('name') ?? required(target, 'name'),
      value: target.attribute('value') ?? '',
      at: pair.at,
    };
  });
}

/** The first set that has a name wins, so the sets are reversed: among settings, the last one does. */
function settingsOf(nodes: readonly XmlNode[], name: string, reader: Reader): Setting[] {
  return nodes.flatMap((node) =>
    childrenOf(node, name)
      .toReversed()
      .flatMap((set) => pairsOf(set, reader)),
  );
}

function readResource(node: XmlNode, reader: Reader): string[] {
  const { name, at } = node;
  if (name === 'primitive') reader.config.resources.push(readPrimitive(node, reader));
  else if (name === 'group' || name === 'clone' || name === 'master') {
    const meta = settingsOf([node], 'meta_attributes', reader);
    reader.config.resources.push({
      form: name === 'group' ? 'group' : 'clone',
      id: required(node, 'id'),
      at,
      meta: name === 'master' ? [{ name: 'promotable', value: 'true', at }, ...meta] : meta,
      memberIds: node.children.flatMap((child) => readResource(child, reader)),
    });
  } else {
    if (name === 'bundle') {
      reader.report(at, 'Bundles are not supported. This one was not imported.');
      reader.config.resources.push({ form: 'group', id: required(node, 'id'), at, meta: [], memberIds: [] });
    }
    return [];
  }
  return [required(node, 'id')];
}

function readPrimitive(node: XmlNode, reader: Reader): Primitive {
  const template = resolve(node, reader, 'template');
  const nodes = [...new Set([template, node])];
  const standard = required(template, 'class');
  return {
    form: 'primitive',
    id: required(node, 'id'),
    at: node.at,
    agent: {
      standard,
      provider: standard === 'ocf' ? template.attribute('provider') : undefined,
      type: required(template, 'type'),
    },
    parameters: settingsOf(nodes, 'instance_attributes', reader),
    meta: settingsOf(nodes, 'meta_attributes', reader),
    operations: nodes
      .flatMap((one) => childrenOf(one, 'operations'))
      .flatMap((operations) => childrenOf(resolve(operations, reader), 'op'))
      .map((op) => ({
        name: op.attribute('name') ?? '',
        at: op.at,
        settings: ['interval', 'timeout', 'role'].flatMap((name) => {
          const value = op.attribute(name);
          return value === undefined ? [] : [{ name, value, at: op.at }];
        }),
      })),
  };
}

function readLocations(node: XmlNode, reader: Reader): Location[] {
  const { at } = node;
  const single = node.attribute('rsc');
  const ids =
    single === undefined
      ? setsOf(node, 'role', reader).flatMap(({ members }) => members.map(({ id }) => id))
      : [single];
  if (ids.length === 0) reader.report(at, 'A location constraint for a pattern of resources was not imported.');
  const rules = childrenOf(node, 'rule')
    .slice(0, MAX_REFERENCED)
    .map((reference) => {
      const rule = resolve(reference, reader);
      const expressions = rule.children.map((one) =>
        ['attribute', 'operation', 'value'].map((name) => one.attribute(name) ?? ''),
      );
      return {
        at: reference.at,
        score: readScore(rule.attribute('score') ?? ''),
        isForPromoted: isPromotedRole(rule.attribute('role') ?? node.attribute('role')),
        ...matchOfRule(expressions, (rule.attribute('boolean-op') ?? rule.attribute('boolean_op')) === 'or'),
      };
    });
  const plain = (): Omit<Location, 'resourceId'> => ({
    at,
    score: readScore(required(node, 'score')),
    isForPromoted: isPromotedRole(node.attribute('role')),
    match: 'nodes',
    names: [required(node, 'node')],
  });
  return ids.flatMap((resourceId) => (rules.length > 0 ? rules : [plain()]).map((rule) => ({ ...rule, resourceId })));
}

function readConstraint(node: XmlNode, reader: Reader): Constraint {
  const isOrder = node.name === 'rsc_order';
  const sets = setsOf(node, isOrder ? 'action' : 'role', reader);
  const side = (name: string, qualifier: string | undefined): ResourceSet => singleSet(required(node, name), qualifier);
  const pair = (): ResourceSet[] =>
    isOrder
      ? [
          side('first', node.attribute('first-action')),
          side('then', node.attribute('then-action') ?? node.attribute('first-action')),
        ]
      : [side('rsc', node.attribute('rsc-role')), side('with-rsc', node.attribute('with-rsc-role'))];
  const score = node.attribute('kind') ?? node.attribute('score');
  return {
    type: isOrder ? 'order' : 'colocation',
    at: node.at,
    score: score === undefined ? Number(isOrder) * INFINITY : readScore(score),
    sets: sets.length > 0 ? sets : pair(),
  };
}

function setsOf(node: XmlNode, qualifier: string, reader: Reader): ResourceSet[] {
  return childrenOf(node, 'resource_set').map((reference) => {
    const set = resolve(reference, reader);
    return {
      members: childrenOf(set, 'resource_ref').map((member) => ({
        id: required(member, 'id'),
        qualifier: set.attribute(qualifier),
      })),
      isSequential: set.attribute('sequential') !== 'false',
    };
  });
}

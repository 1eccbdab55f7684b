import type { SourceLine } from '#core/model/imported.ts';
import { ConfigLimitError, leaveOut, quoted, type Report, type Setting } from '../config/source.ts';
import { INFINITY } from './cib.ts';
import {
  clusterNode,
  emptyConfig,
  type ClusterNode,
  type ClusterResource,
  type Collection,
  type Constraint,
  type Location,
  type PacemakerConfig,
} from './pacemakerConfig.ts';

/** Applies pcs or crm commands to a configuration in order. A new definition replaces an earlier definition of the same object. */
export interface ConfigEditor {
  /** The lists that commands only append to. */
  readonly lists: Pick<
    PacemakerConfig,
    'properties' | 'resourceDefaults' | 'operationDefaults' | 'levels' | 'others' | 'missingAgents'
  >;
  readonly report: Report;
  /** Finds the node or adds it. */
  node(name: string, at: SourceLine): ClusterNode;
  /** Like `node`, but reports a node that is not in the list of all nodes, if there is one. */
  requireNode(name: string, at: SourceLine): ClusterNode | undefined;
  /** Adds a node from a list of all nodes. */
  putNode(node: ClusterNode): void;
  nodes(): readonly ClusterNode[];
  /** Adds the statements of a configuration. They replace those with the same id. */
  load(config: PacemakerConfig): void;
  put(resource: ClusterResource): void;
  find(id: string): ClusterResource | undefined;
  /** Finds a resource, and reports it if no command has created it. */
  require(id: string, at: SourceLine): ClusterResource | undefined;
  parentOf(id: string): Collection | undefined;
  /** Moves a resource into a group, which is added if necessary. Without `position` it goes to the end. */
  addToGroup(groupId: string, id: string, at: SourceLine, position?: number): void;
  leaveParent(id: string): void;
  /** Adds a constraint. The parts of a location constraint share its id and its `SourceLine`. */
  constrain(constraint: Location | Constraint): void;
  /** Adds the constraint with which `crm_resource` keeps a resource on a node or off it. */
  pin(kind: 'prefer' | 'ban', resourceId: string, place: Pick<Location, 'node' | 'role' | 'at'>): void;
  unpin(resourceId: string): void;
  /** Removes a resource with its constraints, a constraint or a node. The members of a group or a clone remain. */
  remove(id: string, at: SourceLine): void;
  finish(): PacemakerConfig;
}

/** The most members of a group, and the most settings in an edited list. The limit keeps each change cheap. */
export const MAX_EDITED = 500;

export function createConfigEditor(start: SourceLine, report: Report): ConfigEditor {
  const lists = emptyConfig(start);
  const nodes = new Map<string, ClusterNode>();
  const resources = new Map<string, ClusterResource>();
  const parents = new Map<string, Collection>();
  const constraints = new Map<string, (Location | Constraint)[]>();
  /** For each resource, the constraints that name it and the ids of the constraints that pin it. */
  const uses = new Map<string, (Location | Constraint)[]>();
  const pins = new Map<string, string[]>();
  let hasAllNodes = false;
  const removed = new Set<Location | Constraint>();

  const drop = (id: string): void => {
    leaveParent(id);
    const resource = resources.get(id);
    for (const member of resource && resource.form !== 'primitive' ? resource.memberIds : []) parents.delete(member);
    resources.delete(id);
    for (const constraint of uses.get(id) ?? []) removed.add(constraint);
    uses.delete(id);
  };
  const leaveParent = (id: string): void => {
    const parent = parents.get(id);
    parents.delete(id);
    if (!parent?.memberIds.includes(id)) return;
    parent.memberIds.splice(parent.memberIds.indexOf(id), 1);
    // Deeper nesting is not valid, and would only make the recursion unbounded.
    const isNestable = parent.form === 'clone' ? !parents.has(parent.id) : parents.get(parent.id)?.form !== 'group';
    if (parent.memberIds.length === 0 && isNestable && resources.get(parent.id) === parent) drop(parent.id);
  };
  const put: ConfigEditor['put'] = (resource) => {
    resources.set(resource.id, resource);
    if (resource.form === 'primitive') return;
    requireListCapacity(resource.memberIds, resource.at);
    for (const id of resource.memberIds) parents.set(id, resource);
  };
  const constrain: ConfigEditor['constrain'] = (constraint) => {
    if (constraints.get(constraint.id)?.[0]?.at !== constraint.at) constraints.delete(constraint.id);
    addConstraint(constraint);
  };
  const addConstraint = (constraint: Location | Constraint): void => {
    append(constraints, constraint.id, constraint);
    if ('resourceId' in constraint && constraint.id.startsWith('cli-'))
      append(pins, constraint.resourceId, constraint.id);
    const named =
      'sets' in constraint ? constraint.sets.flatMap(({ members }) => members) : [{ id: constraint.resourceId }];
    for (const { id } of named) append(uses, id, constraint);
  };
  const requireResource: ConfigEditor['require'] = (id, at) => {
    if (!resources.has(id))
      leaveOut(report, { at }, `No earlier command creates ${quoted(id)}, so this one was not imported.`);
    return resources.get(id);
  };
  const findOrAddNode: ConfigEditor['node'] = (name, at) => {
    const node = nodes.get(name) ?? clusterNode(name, at);
    nodes.set(name, node);
    return node;
  };
  const putNode: ConfigEditor['putNode'] = (node) => {
    hasAllNodes = true;
    nodes.set(node.name, node);
  };
  const load: ConfigEditor['load'] = (config) => {
    const loaded = [...config.locations, ...config.constraints];
    for (const node of config.nodes) putNode(node);
    for (const resource of config.resources) put(resource);
    // Some printed constraints have no id.
    for (const { id } of loaded) if (id !== '') constraints.delete(id);
    for (const constraint of loaded) addConstraint(constraint);
    for (const name of ['properties', 'resourceDefaults', 'operationDefaults'] as const)
      for (const setting of config[name]) lists[name].push(setting);
    for (const level of config.levels) lists.levels.push(level);
    for (const other of config.others) lists.others.push(other);
  };
  return {
    putNode,
    load,
    nodes: () => [...nodes.values()],
    lists,
    report,
    put,
    constrain,
    leaveParent,
    node: findOrAddNode,
    requireNode: (name, at) => {
      if (nodes.has(name) || !hasAllNodes) return findOrAddNode(name, at);
      leaveOut(report, { at }, `The cluster has no node named ${quoted(name)}, so this command was not imported.`);
      return undefined;
    },
    find: (id) => resources.get(id),
    require: requireResource,
    parentOf: (id) => parents.get(id),
    addToGroup: (groupId, id, at, position = MAX_EDITED) => {
      leaveParent(id);
      const known = resources.get(groupId);
      const group: Collection =
        known?.form === 'group' ? known : { form: 'group', id: groupId, at, memberIds: [], meta: [] };
      requireListCapacity(group.memberIds, at);
      group.memberIds.splice(position, 0, id);
      resources.set(groupId, group);
      parents.set(id, group);
    },
    pin: (kind, resourceId, place) => {
      if (!requireResource(resourceId, place.at)) return;
      const id = kind === 'ban' ? `cli-ban-${resourceId}-on-${place.node}` : `cli-prefer-${resourceId}`;
      constrain({ id, resourceId, score: kind === 'ban' ? -INFINITY : INFINITY, ...place });
    },
    unpin: (resourceId) => {
      for (const id of pins.get(resourceId) ?? []) constraints.delete(id);
      pins.delete(resourceId);
    },
    remove: (id, at) => {
      if (resources.has(id)) drop(id);
      else if (!constraints.delete(id) && !nodes.delete(id))
        leaveOut(report, { at }, `No earlier command creates ${quoted(id)}, so its removal was not imported.`);
    },
    finish: () => {
      const kept = [...constraints.values()].flat().filter((one) => !removed.has(one));
      return {
        ...lists,
        mayLackNodes: !hasAllNodes,
        properties: lastOf(lists.properties),
        resourceDefaults: lastOf(lists.resourceDefaults),
        operationDefaults: lastOf(lists.operationDefaults),
        nodes: [...nodes.values()],
        resources: [...resources.values()],
        locations: kept.flatMap((one) => ('sets' in one ? [] : one)),
        constraints: kept.flatMap((one) => ('sets' in one ? one : [])),
      };
    },
  };
}

/** Changes a list of settings. An empty value removes its setting. */
export function changeSettings(list: Setting[] | undefined, changes: readonly Setting[]): void {
  if (!list || !changes[0]) return;
  const changed = lastOf([...list, ...changes]);
  requireListCapacity(changed, changes[0].at);
  list.splice(0, list.length, ...changed);
}

/** @throws ConfigLimitError if the list is past the limit. */
export function requireListCapacity(list: readonly unknown[], at: SourceLine): void {
  if (list.length > MAX_EDITED)
    throw new ConfigLimitError(at, `The limit is ${MAX_EDITED} members or settings for a resource.`);
}

/** Reports a command that changes the cluster but is not supported by the import. */
export function reportUnsupportedCommand({ report }: ConfigEditor, at: SourceLine): void {
  leaveOut(report, { at }, 'This command was not imported. For its result, add the output of cibadmin --query.');
}

function lastOf(settings: readonly Setting[]): Setting[] {
  return [...new Map(settings.map((setting) => [setting.name, setting])).values()].filter(({ value }) => value !== '');
}

function append<T>(lists: Map<string, T[]>, key: string, item: T): void {
  if (lists.get(key)?.push(item) === undefined) lists.set(key, [item]);
}

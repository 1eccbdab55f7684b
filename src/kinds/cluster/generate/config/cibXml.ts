import type { ConfigLine } from '../../../../bundle/files/configFragment.ts';
import type { TargetOs } from '../../../../core/model/design.ts';
import { xmlLines, type XmlNode } from '../../../../bundle/files/xmlLines.ts';
import type { ManagedResource } from '../../../../core/resources/managedResource.ts';
import type { Unit } from '../../model/units.ts';
import { cloneOptions } from './cloneOptions.ts';
import type { OwnedConstraint } from './constraints.ts';
import { fenceLevels, type FenceLevel } from './fenceLevels.ts';
import { metaAttributes } from './metaAttributes.ts';
import { checkLevelOf, operationAttributes, type CibOperation } from './operations.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { FencePlan } from './planFence.ts';
import { propertiesOf, resourceDefaults } from './properties.ts';
import { TARGET_SYSTEMS } from '../../../common/index.ts';

/**
 * The CIB, for the schema and feature set of the oldest Pacemaker of the target system. Newer versions
 * upgrade it (Pacemaker Explained, validate-with). Ids follow the conventions of pcs.
 */
export function cibXml(
  plan: ClusterPlan,
  constraints: readonly OwnedConstraint[],
  targetOs: TargetOs,
): readonly ConfigLine[] {
  const { cluster, members } = plan;
  const { schema, featureSet } = TARGET_SYSTEMS[targetOs].cib;
  const levels = fenceLevels(plan);
  const configuration = [
    node('crm_config', {}, [nvset('cluster_property_set', 'cib-bootstrap-options', propertiesInCib(plan), '')]),
    node(
      'nodes',
      {},
      members.map(({ member, host }) => ({
        ...node('node', { id: String(member.nodeId), uname: host }),
        elementIds: [member.id, member.serverId],
      })),
    ),
    node('resources', {}, [...plan.fences.map(fenceNode), ...plan.units.map(unitNode)]),
    node('constraints', {}, constraints.map(constraintNode)),
    ...(levels.length === 0 ? [] : [node('fencing-topology', {}, levels.map(levelNode))]),
    node('rsc_defaults', {}, [nvset('meta_attributes', 'rsc_defaults', resourceDefaults(cluster))]),
  ];
  const attributes = {
    crm_feature_set: featureSet,
    'validate-with': schema,
    epoch: '1',
    num_updates: '0',
    admin_epoch: '0',
  };
  const cib = node('cib', attributes, [node('configuration', {}, configuration), node('status', {})]);
  return xmlLines({ ...cib, elementIds: [cluster.id] });
}

/** Pacemaker sets have-watchdog when SBD runs. A CIB that replaces the running one must keep it. */
function propertiesInCib(plan: ClusterPlan): Readonly<Record<string, string>> {
  return { ...propertiesOf(plan), ...(plan.sbd ? { 'have-watchdog': 'true' } : {}) };
}

function node(tag: string, attributes: Readonly<Record<string, string>>, children: readonly XmlNode[] = []): XmlNode {
  return { tag, attributes, children };
}

/** A set of name-value pairs with the id `<owner><suffix>`. The suffix defaults to `-<tag>`. */
function nvset(tag: string, owner: string, values: Readonly<Record<string, string>>, suffix = `-${tag}`): XmlNode {
  const id = `${owner}${suffix}`;
  const pairs = Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1));
  return node(
    tag,
    { id },
    pairs.map(([name, value]) => node('nvpair', { id: `${id}-${name}`, name, value })),
  );
}

function nvsetIfAny(tag: string, owner: string, values: Readonly<Record<string, string>>): readonly XmlNode[] {
  return Object.keys(values).length > 0 ? [nvset(tag, owner, values)] : [];
}

function fenceNode({ id, agent, device, parameters, meta }: FencePlan): XmlNode {
  const operations = [operationNode(id, { name: 'monitor', interval: '60s' })];
  const children = [
    nvset('instance_attributes', id, parameters),
    ...nvsetIfAny('meta_attributes', id, meta),
    node('operations', {}, operations),
  ];
  return { ...node('primitive', { id, class: 'stonith', type: agent }, children), elementIds: [device.id] };
}

function levelNode({ host, level, fences }: FenceLevel): XmlNode {
  const devices = fences.map(({ id }) => id).join(',');
  const attributes = { id: `fl-${host}-${level}`, target: host, index: String(level), devices };
  return { ...node('fencing-level', attributes), elementIds: fences.map(({ device }) => device.id) };
}

function unitNode(unit: Unit): XmlNode {
  const [first] = unit.resources;
  const elementIds = unit.resources.flatMap((resource) => resource.elementIds);
  if (unit.type === 'group')
    return { ...node('group', { id: unit.id }, unit.resources.map(primitiveNode)), elementIds };
  if (unit.type === 'primitive') return primitiveNode(first);
  const id = `${unit.id}-clone`;
  const children = [primitiveNode(first), nvset('meta_attributes', id, cloneOptions(first))];
  return { ...node('clone', { id }, children), elementIds };
}

function primitiveNode(resource: ManagedResource): XmlNode {
  const { id, agent, parameters, operations, elementIds } = resource;
  const meta = metaAttributes(resource);
  const provider: Record<string, string> = agent.provider === undefined ? {} : { provider: agent.provider };
  const children = [
    ...nvsetIfAny('instance_attributes', id, parameters),
    ...nvsetIfAny('meta_attributes', id, meta),
    node(
      'operations',
      {},
      operations.map((operation) => operationNode(id, operation)),
    ),
  ];
  return { ...node('primitive', { id, class: agent.standard, ...provider, type: agent.type }, children), elementIds };
}

function operationNode(owner: string, operation: CibOperation): XmlNode {
  const { name, interval, checkLevel } = operation;
  const id = `${owner}-${name}-interval-${interval}`;
  const children = checkLevel === undefined ? [] : [nvset('instance_attributes', id, checkLevelOf(checkLevel))];
  return node('op', { id, name, ...operationAttributes(operation) }, children);
}

function constraintNode(constraint: OwnedConstraint): XmlNode {
  return { ...bareConstraint(constraint), elementIds: constraint.elementIds };
}

function bareConstraint(constraint: OwnedConstraint): XmlNode {
  switch (constraint.type) {
    case 'location': {
      const { id, host, score } = constraint;
      return node('rsc_location', { id: `location-${id}-${host}-${score}`, rsc: id, node: host, score });
    }
    case 'no-promotion':
      return banNode(constraint.id, constraint.host);
    case 'attribute':
      return attributeNode(constraint.id, constraint.attribute);
    case 'colocation': {
      const { id, withId, score, promoted } = constraint;
      const [role, withRole] =
        promoted === 'primary' ? (['Started', 'Promoted'] as const) : (['Promoted', 'Started'] as const);
      const roles: Record<string, string> = promoted ? { 'rsc-role': role, 'with-rsc-role': withRole } : {};
      const own = { id: `colocation-${id}-${withId}-${score}`, rsc: id, 'with-rsc': withId, score };
      return node('rsc_colocation', { ...own, ...roles });
    }
    case 'order': {
      const { firstId, thenId, promoted } = constraint;
      return node('rsc_order', {
        id: `order-${firstId}-${thenId}-mandatory`,
        first: firstId,
        'first-action': promoted ? 'promote' : 'start',
        then: thenId,
        'then-action': 'start',
      });
    }
  }
}

function attributeNode(id: string, attribute: string): XmlNode {
  const base = `location-${id}-needs-${attribute}`;
  const rule = node('rule', { id: `${base}-rule`, 'boolean-op': 'or', score: '-INFINITY' }, [
    node('expression', { id: `${base}-missing`, attribute, operation: 'not_defined' }),
    node('expression', { id: `${base}-down`, attribute, operation: 'lt', value: '1' }),
  ]);
  return node('rsc_location', { id: base, rsc: id }, [rule]);
}

function banNode(id: string, host: string): XmlNode {
  const base = `location-${id}-not-promoted-on-${host}`;
  const expression = node('expression', { id: `${base}-expr`, attribute: '#uname', operation: 'eq', value: host });
  const rule = node('rule', { id: `${base}-rule`, role: 'Promoted', score: '-INFINITY' }, [expression]);
  return node('rsc_location', { id: base, rsc: id }, [rule]);
}

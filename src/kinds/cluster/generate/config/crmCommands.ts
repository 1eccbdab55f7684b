import type { ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { isCrmshWord, quoteCrmsh } from '#formats/pacemaker/quoteCrmsh.ts';
import type { Unit } from '../../model/units.ts';
import { agentName } from './agentName.ts';
import { cloneOptions } from '../../model/cloneOptions.ts';
import { fenceLevels } from './fenceLevels.ts';
import { metaAttributes } from '../../model/metaAttributes.ts';
import { operationWords } from '../../model/operations.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { FencePlan } from './planFence.ts';
import { assignments, propertiesOf, resourceDefaults } from './properties.ts';

/**
 * The equivalent of cib.xml for `crm configure load update FILE` (crm(8)), for a running cluster.
 *
 * @throws ConfigProblem if a value contains characters that crmsh cannot represent.
 */
export function crmCommands(plan: ClusterPlan, constraints: readonly OwnedConstraint[]): readonly ConfigLine[] {
  const { cluster } = plan;
  return [
    command(['property', 'cib-bootstrap-options:', ...assignments(propertiesOf(plan))], [cluster.id]),
    command(['rsc_defaults', 'rsc_defaults-meta_attributes:', ...assignments(resourceDefaults(cluster))], [cluster.id]),
    ...plan.fences.map(fenceCommand),
    ...levelCommands(plan),
    ...plan.units.flatMap(unitCommands),
    ...constraints.map((constraint) => command(constraintWords(constraint), constraint.elementIds)),
  ];
}

function command(words: readonly string[], elementIds: readonly ElementId[]): ConfigLine {
  const at = { elementId: elementIds[0] ?? '', field: 'name' };
  return { text: words.map((word) => quoteCrmsh(requireGrammar(word, isCrmshWord, at))).join(' '), elementIds };
}

function titled(title: string, values: Readonly<Record<string, string>>): readonly string[] {
  const words = assignments(values);
  return words.length === 0 ? [] : [title, ...words];
}

function fenceCommand({ id, agent, device, parameters, meta }: FencePlan): ConfigLine {
  const words = [...titled('params', parameters), ...titled('meta', meta), 'op', 'monitor', 'interval=60s'];
  return command(['primitive', id, `stonith:${agent}`, ...words], [device.id]);
}

/** One command for the levels of all hosts, in order. Devices of the same level are separated by commas. */
function levelCommands(plan: ClusterPlan): readonly ConfigLine[] {
  const levels = fenceLevels(plan);
  if (levels.length === 0) return [];
  const words = levels.flatMap(({ host, fences }, at) => [
    ...(levels[at - 1]?.host === host ? [] : [`${host}:`]),
    fences.map(({ id }) => id).join(','),
  ]);
  const elementIds = levels.flatMap(({ fences }) => fences.map(({ device }) => device.id));
  return [command(['fencing_topology', ...words], [...new Set(elementIds)])];
}

function unitCommands(unit: Unit): readonly ConfigLine[] {
  const elementIds = unit.resources.flatMap((resource) => resource.elementIds);
  const ids = unit.resources.map(({ id }) => id);
  const primitives = unit.resources.map(primitiveCommand);
  if (unit.type === 'group') return [...primitives, command(['group', unit.id, ...ids], elementIds)];
  if (unit.type === 'primitive') return primitives;
  const options = titled('meta', cloneOptions(unit.resources[0]));
  return [...primitives, command(['clone', `${unit.id}-clone`, ...ids, ...options], elementIds)];
}

function primitiveCommand(resource: ManagedResource): ConfigLine {
  const { id, parameters, operations, elementIds } = resource;
  const words = [
    ...titled('params', parameters),
    ...operations.flatMap(operationWords),
    ...titled('meta', metaAttributes(resource)),
  ];
  return command(['primitive', id, agentName(resource), ...words], elementIds);
}

function constraintWords(constraint: OwnedConstraint): readonly string[] {
  switch (constraint.type) {
    case 'location': {
      const { id, host, score } = constraint;
      return ['location', `location-${id}-${host}-${score}`, id, `${score}:`, host];
    }
    case 'no-promotion': {
      const { id, host } = constraint;
      const rule = ['rule', '$role=Promoted', '-INFINITY:', '#uname', 'eq', host];
      return ['location', `location-${id}-not-promoted-on-${host}`, id, ...rule];
    }
    case 'attribute': {
      const { id, attribute } = constraint;
      const rule = ['rule', '-INFINITY:', 'not_defined', attribute, 'or', attribute, 'lt', '1'];
      return ['location', `location-${id}-needs-${attribute}`, id, ...rule];
    }
    case 'colocation': {
      const { id, withId, score, roles } = constraint;
      const sides = roles ? [`${id}:${roles[0]}`, `${withId}:${roles[1]}`] : [id, withId];
      return ['colocation', `colocation-${id}-${withId}-${score}`, `${score}:`, ...sides];
    }
    case 'order': {
      const { firstId, thenId, promoted } = constraint;
      const first = `${firstId}:${promoted ? 'promote' : 'start'}`;
      return ['order', `order-${firstId}-${thenId}-mandatory`, first, `${thenId}:start`];
    }
  }
}

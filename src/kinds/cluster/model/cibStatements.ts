import type { ElementId } from '#core/model/element.ts';
import type { Option } from '#core/model/optionList.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import {
  INFINITY,
  readScore,
  singleSet,
  type Cib,
  type CibConstraint,
  type CibLocation,
  type CibOperation,
  type CibPrimitive,
  type CibResource,
} from '#formats/pacemaker/cib.ts';
import { cloneOptions } from './cloneOptions.ts';
import { metaAttributes } from './metaAttributes.ts';
import { checkLevelOf, operationAttributes, type CibOperation as PlannedOperation } from './operations.ts';
import type { Host, OwnedConstraint } from './unitConstraints.ts';
import type { Unit } from './units.ts';

// What a design generates for Pacemaker, as statements of a CIB. Ids follow the conventions of pcs.

export function toOptions(values: Readonly<Record<string, string>>): readonly Option[] {
  return Object.entries(values).map(([name, value]) => ({ name, value }));
}

/** The CIB resources and constraints for the given groups, clones and primitives, without fencing and cluster properties. */
export function constraintsCib(
  units: readonly Unit[],
  constraints: readonly OwnedConstraint[],
  hosts: readonly Host[],
): Cib {
  const statements = constraints.map((constraint, rank) => ({
    ...constraintStatement(constraint),
    elementIds: constraint.elementIds,
    rank,
  }));
  return {
    nodes: hosts.map(({ host }) => ({ name: host, attributes: [], utilization: [] })),
    properties: [],
    resourceDefaults: [],
    operationDefaults: [],
    resources: units.flatMap(unitResources),
    locations: statements.filter((one) => 'resourceId' in one),
    constraints: statements.filter((one) => 'sets' in one),
    levels: [],
    others: [],
  };
}

function unitResources({ id, type, resources }: Unit): readonly CibResource[] {
  const primitives = resources.map(primitiveOf);
  const elementIds: readonly ElementId[] = resources.flatMap((resource) => resource.elementIds);
  const memberIds = primitives.map((one) => one.id);
  if (type === 'primitive') return primitives;
  return type === 'group'
    ? [...primitives, { form: 'group', id, memberIds, meta: [], elementIds }]
    : [
        ...primitives,
        { form: 'clone', id: `${id}-clone`, memberIds, meta: toOptions(cloneOptions(resources[0])), elementIds },
      ];
}

export function primitiveOf(resource: ManagedResource): CibPrimitive {
  const { id, agent, parameters, operations, elementIds } = resource;
  return {
    form: 'primitive',
    id,
    agent,
    parameters: toOptions(parameters),
    meta: toOptions(metaAttributes(resource)),
    operations: operations.map(operationOf),
    elementIds,
  };
}

export function operationOf(operation: PlannedOperation): CibOperation {
  const { name, checkLevel } = operation;
  return {
    name,
    settings: toOptions(operationAttributes(operation)),
    ...(checkLevel !== undefined && { parameters: toOptions(checkLevelOf(checkLevel)) }),
  };
}

function constraintStatement(constraint: OwnedConstraint): CibLocation | CibConstraint {
  switch (constraint.type) {
    case 'location': {
      const { id, host, score } = constraint;
      return { id: `location-${id}-${host}-${score}`, resourceId: id, node: host, score: readScore(score) };
    }
    case 'no-promotion': {
      const id = `location-${constraint.id}-not-promoted-on-${constraint.host}`;
      const expressions = [{ id: `${id}-expr`, attribute: '#uname', operation: 'eq', value: constraint.host }];
      return { id, resourceId: constraint.id, role: 'Promoted', score: -INFINITY, rule: { isOr: false, expressions } };
    }
    case 'attribute': {
      const { attribute } = constraint;
      const id = `location-${constraint.id}-needs-${attribute}`;
      const expressions = [
        { id: `${id}-missing`, attribute, operation: 'not_defined' },
        { id: `${id}-down`, attribute, operation: 'lt', value: '1' },
      ];
      return { id, resourceId: constraint.id, score: -INFINITY, rule: { isOr: true, expressions } };
    }
    case 'colocation': {
      const { id, withId, score, roles } = constraint;
      const sets = [singleSet(id, roles?.[0]), singleSet(withId, roles?.[1])];
      return { id: `colocation-${id}-${withId}-${score}`, type: 'colocation', score: readScore(score), sets };
    }
    case 'order': {
      const { firstId, thenId, promoted } = constraint;
      const sets = [singleSet(firstId, promoted ? 'promote' : 'start'), singleSet(thenId, 'start')];
      return { id: `order-${firstId}-${thenId}-mandatory`, type: 'order', score: INFINITY, sets };
    }
  }
}

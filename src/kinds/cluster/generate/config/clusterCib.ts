import { ConfigProblem } from '../../../../bundle/files/configProblem.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import {
  isPromotedRole,
  valueOf,
  type Cib,
  type CibPrimitive,
  type CibResource,
} from '../../../../formats/pacemaker/cib.ts';
import { constraintsCib, operationOf, toOptions } from '../../model/cibStatements.ts';
import { importedCibOf } from '../../model/effectiveCib.ts';
import { fenceFields, type ImportedCib } from '../../model/importedCib.ts';
import { mergeCib } from '../../model/mergeCib.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import { fenceLevels } from './fenceLevels.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { FencePlan } from './planFence.ts';
import { propertiesOf, resourceDefaults } from './properties.ts';

/**
 * The configuration of a cluster: the generated one, or the imported one with the edits since.
 *
 * @throws ConfigProblem if an imported statement cannot be written.
 */
export function clusterCib(plan: ClusterPlan, constraints: readonly OwnedConstraint[]): Cib {
  const generated = generatedCib(plan, constraints);
  const imported = importedCibOf(plan.cluster);
  if (!imported) return generated;
  const cib = withImported(plan, imported, generated);
  requireWritable(cib, plan);
  return cib;
}

function generatedCib(plan: ClusterPlan, constraints: readonly OwnedConstraint[]): Cib {
  const base = constraintsCib(plan.units, constraints, []);
  return {
    ...base,
    nodes: plan.members.map(({ member, host }) => ({
      id: String(member.nodeId),
      name: host,
      attributes: [],
      utilization: [],
      elementIds: [member.id, member.serverId],
    })),
    // Pacemaker sets have-watchdog when SBD runs. A CIB that replaces the running one must keep it.
    properties: toOptions({ ...propertiesOf(plan), ...(plan.sbd ? { 'have-watchdog': 'true' } : {}) }),
    resourceDefaults: toOptions(resourceDefaults(plan.cluster)),
    resources: [...plan.fences.map(fencePrimitive), ...base.resources],
    levels: fenceLevels(plan).map(({ host, level, fences }) => ({
      target: host,
      index: level,
      deviceIds: fences.map(({ id }) => id),
      elementIds: fences.map(({ device }) => device.id),
    })),
  };
}

function fencePrimitive({ id, agent, device, parameters, meta }: FencePlan): CibPrimitive {
  return {
    form: 'primitive',
    id,
    agent: { standard: 'stonith', type: agent },
    parameters: toOptions(parameters),
    meta: toOptions(meta),
    operations: [operationOf({ name: 'monitor', interval: '60s' })],
    elementIds: [device.id],
  };
}

function withImported(plan: ClusterPlan, imported: ImportedCib, generated: Cib): Cib {
  const fences = new Map(plan.fences.map((fence) => [fence.device.id, fence]));
  const importedIds = new Map<ElementId, string>();
  const deleted = new Set<string>();
  const resources = imported.resources.flatMap((one): CibResource[] => {
    if (one.form === 'primitive' && one.bootIds) {
      const elementId = one.bootIds.find((id) => plan.hasElement(id));
      if (elementId !== undefined)
        refuse(`Pacemaker runs ${one.id}, but the design starts it at boot. Delete it from the design.`, plan);
      deleted.add(one.id);
    }
    if (one.form !== 'primitive' || !one.fence) return [one];
    const fence = fences.get(one.fence.deviceId);
    if (!plan.hasElement(one.fence.deviceId)) deleted.add(one.id);
    if (!fence) return [one];
    importedIds.set(fence.device.id, one.id);
    const { agent, parameters, elementIds } = fencePrimitive(fence);
    if (one.fence.fields !== fenceFields(fence.device)) return [{ ...one, agent, parameters, elementIds }];
    // The import removes passwords. The agent reads them from a file on the host instead.
    const hasSecret = one.parameters.some(({ value }) => value.includes(PLACEHOLDER));
    const secrets = hasSecret
      ? parameters.filter(({ name, value }) => name.endsWith('_script') || value.includes(PLACEHOLDER))
      : [];
    return [
      {
        ...one,
        elementIds,
        parameters: [...one.parameters.filter(({ value }) => !value.includes(PLACEHOLDER)), ...secrets],
      },
    ];
  });
  const hostOf = (id: ElementId): string | undefined => plan.members.find(({ member }) => member.serverId === id)?.host;
  const { cib } = mergeCib({
    imported: { ...imported, resources },
    generated,
    units: plan.units,
    hostOf,
    withAbsentUnits: false,
    deleted,
  });
  const added = plan.fences.filter(({ device }) => !importedIds.has(device.id) && !device.imported);
  const idOf = (id: string): string => importedIds.get(plan.fences.find((one) => one.id === id)?.device.id ?? '') ?? id;
  const isFencingEdited =
    added.length + deleted.size > 0 ||
    imported.resources.some((one) => {
      const link = one.form === 'primitive' ? one.fence : undefined;
      const fence = link && fences.get(link.deviceId);
      return fence !== undefined && link?.fields !== fenceFields(fence.device);
    });
  return {
    ...cib,
    properties: [...generated.properties, ...cib.properties],
    // Without a default, a clone has a stickiness of 1.
    resourceDefaults: [...generated.resourceDefaults.filter(({ value }) => value !== '0'), ...cib.resourceDefaults],
    resources: [...added.map(fencePrimitive), ...cib.resources].map(withCurrentRoles),
    locations: [
      ...cib.locations,
      ...generated.locations.filter(({ resourceId }) => added.some(({ id }) => id === resourceId)),
    ],
    levels: isFencingEdited
      ? generated.levels.map((level) => ({ ...level, deviceIds: level.deviceIds.map(idOf) }))
      : cib.levels,
  };
}

/** The roles of monitors under the names that all target systems accept. */
function withCurrentRoles(resource: CibResource): CibResource {
  if (resource.form !== 'primitive') return resource;
  const operations = resource.operations.map((operation) => {
    const role = valueOf(operation.settings, 'role');
    const value = isPromotedRole(role) ? 'Promoted' : /^slave$/i.test(role ?? '') ? 'Unpromoted' : undefined;
    return value === undefined
      ? operation
      : { ...operation, settings: [...operation.settings, { name: 'role', value }] };
  });
  return { ...resource, operations };
}

const PLACEHOLDER = 'CHANGE_ME';

function refuse(cause: string, { cluster }: ClusterPlan): never {
  throw new ConfigProblem(
    `${cause} Or choose "Discard imported configuration" for ${cluster.name}.`,
    cluster.id,
    'importedCib',
  );
}

function requireWritable({ others, resources }: Cib, plan: ClusterPlan): void {
  const text = others.find(({ xml, section }) => !xml || section === 'operation');
  if (text) {
    const place = text.at ? ` at ${text.at.file}:${text.at.line}` : '';
    refuse(
      `The ${text.kind}${place} cannot be written from the imported text. Import the output of cibadmin -Q.`,
      plan,
    );
  }
  const secret =
    resources.find((one) => !one.elementIds && one.parameters?.some(({ value }) => value.includes(PLACEHOLDER))) ??
    others.find(({ xml }) =>
      xml?.some(({ attributes }) => attributes.some(({ value }) => value.includes(PLACEHOLDER))),
    );
  if (secret)
    refuse(
      `The import removed a secret from ${secret.id}, which has no element. Remove it from the files and import them again.`,
      plan,
    );
}

import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Option } from '#core/model/optionList.ts';
import {
  isPromotedRole,
  lastOptionValue,
  type Cib,
  type CibPrimitive,
  type CibResource,
} from '#formats/pacemaker/cib.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { CHANGE_ME } from '#secrets/replaceSecrets.ts';
import { constraintsCib, operationOf, toOptions } from '../../model/cibStatements.ts';
import { usesStonithPlugin } from '../../model/fenceTexts.ts';
import {
  deletedIds,
  fenceFields,
  importedCibOf,
  onlyTargetIn,
  type ImportedCib,
  type ImportedPrimitive,
} from '../../model/importedCib.ts';
import { mergeCib, mergeOptions } from '../../model/mergeCib.ts';
import { isDiskless } from '../../model/sbdTimings.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import { fenceLevels } from './fenceLevels.ts';
import { findLostEdit } from './findLostEdit.ts';
import type { ClusterPlan } from './planCluster.ts';
import type { FencePlan } from './planFence.ts';
import { propertiesOf, resourceDefaults } from './properties.ts';
import { secretName } from './secretName.ts';

/** A cluster's CIB: generated, or imported with later edits applied. */
export function clusterCib(plan: ClusterPlan, constraints: readonly OwnedConstraint[]): Cib {
  const generated = generatedCib(plan, constraints);
  const imported = importedCibOf(plan.cluster);
  return imported ? withImported(plan, imported, generated) : generated;
}

/** @throws ConfigProblem if the CIB of an imported cluster cannot be written as a whole. */
export function requireWholeCib(
  plan: ClusterPlan,
  constraints: readonly OwnedConstraint[],
  context: ViewContext,
): void {
  const { device } = plan.fences.find((fence) => usesStonithPlugin(fence.device)) ?? {};
  if (device) {
    const message = `${device.name} uses the STONITH plugin ${device.agentName}. A bundle requires an agent whose name starts with fence_.`;
    throw new ConfigProblem(message, device.id, 'agentName');
  }
  const imported = importedCibOf(plan.cluster);
  if (!imported) return;
  const atBoot = imported.resources.find((one) => one.form === 'primitive' && one.bootIds?.some(plan.hasElement));
  if (atBoot)
    refuse(
      `The bundle cannot keep ${atBoot.id}: it does not fail over, so the generated files would also start it at boot. Correct its constraints and import the files again.`,
      plan,
    );
  const cib = clusterCib(plan, constraints);
  const lost = findLostEdit(cib, plan, context);
  if (lost !== undefined) refuse(lost, plan);
  requireWritable(cib, plan);
  requireCurrent(cib, imported, plan);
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
  const deleted = deletedIds(imported, plan.hasElement);
  const oldNames = new Map(imported.nodes.map(({ serverId, name }) => [serverId, name]));
  const hasNewDelay = plan.cluster.priorityDelay !== undefined && !plan.cluster.imported?.fields?.['priorityDelay'];
  const isEdited = ({ fence: link }: ImportedPrimitive): boolean => {
    const fence = link && fences.get(link.deviceId);
    return (
      fence !== undefined &&
      (link?.fields !== fenceFields(fence.device) ||
        fence.targets.some(({ serverId, host }) => oldNames.get(serverId) !== host))
    );
  };
  /** For each device that must avoid another node than before, the node that was its only target. */
  const retargeted = new Map<string, string | undefined>();
  const hostOf = (id: ElementId): string | undefined => plan.members.find(({ member }) => member.serverId === id)?.host;
  const resources = imported.resources.flatMap((one): CibResource[] => {
    if (one.form !== 'primitive' || !one.fence) return [one];
    const fence = fences.get(one.fence.deviceId);
    if (!fence) return [one];
    importedIds.set(fence.device.id, one.id);
    const { agent, parameters, elementIds, meta: wanted } = fencePrimitive(fence);
    // Unfencing follows the device, and its priority follows a priority fencing delay that was added after the import.
    const follows = ({ name }: Option): boolean =>
      name === 'priority' ? hasNewDelay : name === 'provides' && isEdited(one);
    const meta = mergeOptions(one.meta, one.meta.filter(follows), wanted.filter(follows));
    const target = hostOf(onlyTargetIn(one.fence.fields) ?? '');
    if (isEdited(one) && target !== fence.avoids) retargeted.set(one.id, target);
    if (isEdited(one)) return [{ ...one, agent, parameters, meta, elementIds }];
    // The import removes passwords. The runbook puts them back, so that the device keeps its parameters and is not restarted.
    const restored = one.parameters.map(({ name, value }) => {
      const part = /^(?:passwd|password|community)$/.test(name)
        ? undefined
        : name === 'snmp_priv_passwd'
          ? 'privacy'
          : name;
      return { name, value: value.replaceAll(/CHANGE_ME(?!_)/g, `${CHANGE_ME}_${secretName(fence.device, part)}`) };
    });
    return [{ ...one, elementIds, meta, parameters: restored }];
  });
  const { cib } = mergeCib({
    imported: { ...imported, resources },
    generated,
    units: plan.units,
    hostOf,
    withAbsentUnits: false,
    deleted,
  });
  // Diskless SBD works without a resource.
  const added = plan.fences.filter(
    ({ device }) => !importedIds.has(device.id) && !(device.imported && isDiskless(device)),
  );
  const idOf = (id: string): string => importedIds.get(plan.fences.find((one) => one.id === id)?.device.id ?? '') ?? id;
  const isFencingEdited =
    added.length + deleted.size > 0 || imported.resources.some((one) => one.form === 'primitive' && isEdited(one));
  return {
    ...cib,
    properties: [...generated.properties, ...cib.properties],
    // Omit a default of 0: without a default, clones have a stickiness of 1, which an explicit 0 would override.
    resourceDefaults: [...generated.resourceDefaults.filter(({ value }) => value !== '0'), ...cib.resourceDefaults],
    resources: [...added.map(fencePrimitive), ...cib.resources].map(withCurrentRoles).map(withNamedSecrets),
    locations: [
      ...cib.locations.filter(
        ({ resourceId, node, score }) => !node || score >= 0 || retargeted.get(resourceId) !== node,
      ),
      ...generated.locations
        .map((one) => ({ ...one, resourceId: idOf(one.resourceId) }))
        .filter(
          ({ resourceId, node }) =>
            retargeted.has(resourceId) &&
            !cib.locations.some((old) => old.resourceId === resourceId && old.node === node && old.score < 0),
        ),
      ...generated.locations.filter(({ resourceId }) => added.some(({ id }) => id === resourceId)),
    ],
    levels: isFencingEdited
      ? generated.levels.map((level) => ({ ...level, deviceIds: level.deviceIds.map(idOf) }))
      : cib.levels,
  };
}

/** A secret that the import removed from the parameters of a service becomes a secret of the bundle. */
function withNamedSecrets(resource: CibResource): CibResource {
  if (resource.form !== 'primitive' || !resource.elementIds) return resource;
  const parameters = resource.parameters.map(({ name, value }) => {
    let count = 0;
    const nextName = (): string => [CHANGE_ME, resource.id, name, (count += 1)].join('_').replace(/\W/g, '_');
    return { name, value: value.replaceAll(/CHANGE_ME(?!\w)/g, nextName) };
  });
  return { ...resource, parameters };
}

/** Names the roles of monitors in the form that all target systems accept. */
function withCurrentRoles(resource: CibResource): CibResource {
  if (resource.form !== 'primitive') return resource;
  const operations = resource.operations.map((operation) => {
    const role = lastOptionValue(operation.settings, 'role');
    const value = isPromotedRole(role) ? 'Promoted' : /^slave$/i.test(role ?? '') ? 'Unpromoted' : undefined;
    return value === undefined
      ? operation
      : { ...operation, settings: [...operation.settings, { name: 'role', value }] };
  });
  return { ...resource, operations };
}

function refuse(cause: string, { cluster }: ClusterPlan): never {
  throw new ConfigProblem(
    `${cause} Or choose "Discard imported configuration" for ${cluster.name}.`,
    cluster.id,
    'manager',
  );
}

/** Rejects statements kept as raw XML that name a removed or renamed resource or node, because edits do not update them. */
export function requireCurrent({ others, resources }: Cib, imported: ImportedCib, plan: ClusterPlan): void {
  const ids = new Set(resources.map(({ id }) => id));
  const hosts = new Map(plan.members.map(({ member, host }) => [member.serverId, host]));
  const stale = new Set([
    ...imported.resources.flatMap(({ id }) => (ids.has(id) ? [] : id)),
    ...imported.nodes.flatMap(({ serverId, name }) => (hosts.get(serverId) === name ? [] : name)),
  ]);
  for (const { kind, id, section, ownerId = '', xml = [] } of others) {
    const named = [
      section === 'node' ? ownerId : '',
      ...xml.flatMap(({ attributes }) => attributes.flatMap(({ value }) => value.split(','))),
    ];
    const name = named.find((one) => stale.has(one));
    if (name !== undefined)
      refuse(`The imported ${kind} ${id} refers to ${name}, which was renamed or deleted. Undo that change.`, plan);
  }
}

function requireWritable({ others, resources, nodes, properties }: Cib, plan: ClusterPlan): void {
  const text = others.find(({ xml, section }) => !xml || section === 'operation');
  if (text) {
    const place = text.at ? ` at ${text.at.file}:${text.at.line}` : '';
    refuse(
      `The ${text.kind}${place} cannot be written from the imported text. Import the output of cibadmin -Q.`,
      plan,
    );
  }
  // Find removed secrets that the user cannot re-enter. An element's parameters are skipped, because they have form fields.
  const lists = [
    ...resources.map((one) => {
      const own = one.form === 'primitive' ? one.operations.flatMap(({ parameters = [] }) => parameters) : [];
      return [one.id, [...own, ...one.meta, ...(one.elementIds ? [] : (one.parameters ?? []))]] as const;
    }),
    ...nodes.map(({ name, attributes }) => [name, attributes] as const),
    ...others.map(({ id, xml = [] }) => [id, xml.flatMap(({ attributes }) => attributes)] as const),
    ['the cluster properties', properties] as const,
  ];
  const [owner] = lists.find(([, options]) => options.some(({ value }) => /CHANGE_ME(?!_)/.test(value))) ?? [];
  if (owner !== undefined)
    refuse(
      `The import removed a secret from ${owner} that no field can hold. Remove it from the files and import them again.`,
      plan,
    );
}

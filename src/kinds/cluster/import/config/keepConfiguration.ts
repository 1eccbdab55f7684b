import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { ConfigError } from '#formats/config/source.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import { lastOptionValue, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import { REMOVED } from '#secrets/removeSecrets.ts';
import { Mount, Service, subnetFormat, uniqueNames } from '#kinds/common/index.ts';
import { Cluster, FenceDevice, Member } from '../../model/elements.ts';
import {
  fenceFields,
  importedCibOf,
  importedCibSchema,
  withImportedCib,
  type ImportedCib,
} from '../../model/importedCib.ts';
import { describeUnits, type Generated } from '../../model/mergeCib.ts';
import { arrangeUnits } from '../../model/units.ts';
import type { ClusterScope } from './clusterScope.ts';

/** Stores the Pacemaker configuration in the cluster element. `hasField` selects the properties that map to a field. */
export function keepConfiguration(
  { draft, hosts, cluster, servers, config }: ClusterScope,
  hasField: (name: string) => boolean,
): void {
  const nodes = new Map(config.nodes.toReversed().map((node) => [hosts.find(node.name), node]));
  const ids = uniqueNames([...config.resources, ...config.others].map(({ id }) => id));
  const { status } = config;
  const known = new Set(config.resources.map(({ id }) => id));
  const kept = {
    nodes: servers.map((server) => ({
      name: server.hostName,
      attributes: [],
      utilization: [],
      ...nodes.get(server),
      serverId: server.id,
    })),
    properties: config.properties.filter(({ name }) => !hasField(name)),
    resourceDefaults: config.resourceDefaults.filter(
      ({ name }) => name !== 'resource-stickiness' || draft.isUnknown(cluster, 'stickiness'),
    ),
    operationDefaults: config.operationDefaults,
    resources: config.resources,
    locations: config.locations.map((one) => ({ ...one, id: ids(one.id || `location-${one.resourceId}`) })),
    constraints: config.constraints.map((one) => ({
      ...one,
      id: ids(one.id || `${one.type}-${one.sets[0]?.members[0]?.id}`),
    })),
    levels: config.levels.filter(({ index }) => Number.isSafeInteger(index)),
    others: config.others,
    status: status && {
      running: status.running.flatMap(({ id, node, isPromoted }) => (known.has(id) ? { id, node, isPromoted } : [])),
      attributes: status.attributes.filter(({ name }) => !name.startsWith('last-failure-')),
      isSummary: status.isSummary,
    },
    absentKeys: [],
  };
  const statements = importedCibSchema.safeParse(withoutLineTexts(kept));
  if (!statements.success)
    throw new ConfigError(
      config.at,
      `The Pacemaker configuration has an invalid value at ${statements.error.issues[0]?.path.join('.')}.`,
    );
  draft.keep(cluster, statements.data);
}

/** A copy without the source locations of settings and operations. Only statements keep their source file and line number. */
function withoutLineTexts(kept: object): unknown {
  return JSON.parse(
    JSON.stringify(kept, function (this: Record<string, unknown>, key, value: unknown) {
      if (typeof value === 'string') return value.replaceAll(REMOVED, 'CHANGE_ME');
      if (key !== 'at')
        return Array.isArray(value) &&
          value.length === 0 &&
          /^(?:options|parameters|utilization)$/.test(key) &&
          !isRequired(this, key)
          ? undefined
          : value;
      const { file, line } = value as { readonly file: string; readonly line: number };
      return 'value' in this || 'settings' in this ? undefined : { file, line };
    }),
  );
}

function isRequired(owner: Record<string, unknown>, key: string): boolean {
  return key === 'parameters' ? owner['form'] === 'primitive' : 'serverId' in owner;
}

/** The clusters, with each imported primitive linked to the resource that the design generates for it. */
export function linkConfigurations(index: DesignIndex, managed: readonly ManagedResource[]): readonly Cluster[] {
  const managedIds = new Set(managed.flatMap(({ elementIds }) => elementIds));
  const atBoot = groupBy(
    [...index.all(Mount), ...index.all(Service)].filter(({ id }) => !managedIds.has(id)),
    ({ name, imported }) => `${imported?.file} ${imported?.line} ${name}`,
  );
  return index.all(Cluster).flatMap((cluster) => {
    const imported = importedCibOf(cluster);
    if (!imported) return [];
    const memberIds = index.by(Member, 'clusterId', cluster.id).map(({ serverId }) => serverId);
    const described = describeUnits(arrangeUnits(managed, memberIds));
    const matches = matchPrimitives(imported, described, index);
    const devices = new Map(index.by(FenceDevice, 'clusterId', cluster.id).map((device) => [device.name, device]));
    const resources = imported.resources.map((one) => {
      if (one.form !== 'primitive') return one;
      const [match, device] = [matches.get(one), kindOf(one) === 'fence' ? devices.get(one.id) : undefined];
      if (device) return { ...one, fence: { deviceId: device.id, fields: fenceFields(device) } };
      if (match) return { ...one, baseline: match.baseline };
      const name =
        kindOf(one) === 'filesystem' ? lastOptionValue(one.parameters, 'directory')?.replace(/(?<=.)\/$/, '') : one.id;
      const bootIds = atBoot.get(`${one.at?.file} ${one.at?.line} ${name}`)?.map(({ id }) => id);
      return bootIds ? { ...one, bootIds } : one;
    });
    const linked = new Set(matches.values());
    const absentKeys = described.flatMap((one) => (linked.has(one) ? [] : one.baseline.key));
    return [withImportedCib(cluster, { ...imported, resources, absentKeys })];
  });
}

/** The parameters that distinguish resources with the same agent. */
const IDENTIFYING = [
  ['directory'],
  ['ip', 'ipv6addr'],
  ['drbd_resource'],
  ['vgname', 'volgrpname'],
  ['iqn', 'target_iqn'],
  ['lun'],
  ['action'],
];

function identityOf(primitive: Pick<CibPrimitive, 'agent' | 'parameters'>): string {
  const kind = kindOf(primitive);
  const values = IDENTIFYING.map((names) => lastOptionValue(primitive.parameters, ...names)?.replace(/(?<=.)\/$/, ''));
  return [kind === 'service' ? primitive.agent.type : kind, ...values].join(' ');
}

function withClients(primitive: Pick<CibPrimitive, 'agent' | 'parameters'>): string {
  return `${identityOf(primitive)} ${subnetFormat(lastOptionValue(primitive.parameters, 'clientspec') ?? '').text}`;
}

/** Matches imported primitives to managed resources: a service by its name, other resources by their agent and parameters. */
function matchPrimitives(
  imported: ImportedCib,
  described: readonly Generated[],
  index: DesignIndex,
): ReadonlyMap<CibPrimitive, Generated> {
  const matches = new Map<CibPrimitive, Generated>();
  const taken = new Set<Generated>();
  const lineOf = ({ resource }: Generated): number | undefined => index.get(resource.elementIds[0])?.imported?.line;
  const nameOf = ({ resource }: Generated): string | undefined =>
    resource.isAuxiliary ? undefined : index.find(Service, resource.elementIds[0])?.name;
  const passes: readonly (readonly [(primitive: CibPrimitive) => string, (generated: Generated) => string])[] = [
    [(one) => (kindOf(one) === 'export' ? withClients(one) : ''), ({ baseline }) => withClients(baseline)],
    [({ id, agent }) => `${id} ${agent.type}`, (one) => `${nameOf(one)} ${one.resource.agent.type}`],
    [(one) => `${identityOf(one)} ${one.at?.line}`, (one) => `${identityOf(one.baseline)} ${lineOf(one)}`],
    [({ id }) => id, (one) => nameOf(one) ?? ''],
    [identityOf, ({ baseline }) => identityOf(baseline)],
  ];
  for (const [keyOfPrimitive, keyOfGenerated] of passes) {
    const candidates = groupBy(described.filter((one) => !taken.has(one)).reverse(), keyOfGenerated);
    for (const primitive of imported.resources) {
      if (primitive.form !== 'primitive' || matches.has(primitive)) continue;
      const match = (candidates.get(keyOfPrimitive(primitive)) as Generated[] | undefined)?.pop();
      if (!match) continue;
      taken.add(match);
      matches.set(primitive, match);
    }
  }
  return matches;
}

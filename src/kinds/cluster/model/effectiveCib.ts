import { memoize } from '#core/lazy.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Cib } from '#formats/pacemaker/cib.ts';
import { constraintsCib } from './cibStatements.ts';
import type { Cluster } from './elements.ts';
import { importedCibOf, type ImportedCib } from './importedCib.ts';
import { mergeCib, type MergedCib, type MergeInput } from './mergeCib.ts';
import { isSimulatedOption } from './metaAttributes.ts';
import { unitConstraints, type Host } from './unitConstraints.ts';
import type { Unit } from './units.ts';

const cache = memoize((_units: readonly Unit[]) => new WeakMap<Cluster, MergedCib>());

/** The CIB that the simulation uses. Its nodes are in the order of `memberIds`, the same member list that `units` was built from. */
export function effectiveCib(cluster: Cluster, units: readonly Unit[], memberIds: readonly ElementId[]): MergedCib {
  const merged = cache(units).get(cluster) ?? buildCib(cluster, units, memberIds);
  cache(units).set(cluster, merged);
  return merged;
}

function generatedCib(units: readonly Unit[], hosts: readonly Host[]): Cib {
  return constraintsCib(
    units,
    units.flatMap((unit) => unitConstraints(unit, units, hosts)),
    hosts,
  );
}

/** The imported resources and constraints with later edits applied. The nodes keep their imported names. */
export function mergedCib(
  imported: ImportedCib,
  units: readonly Unit[],
  memberIds: readonly ElementId[],
  options: Pick<MergeInput, 'withAbsentUnits' | 'deleted'>,
): MergedCib {
  const names = new Map(imported.nodes.map(({ serverId, name }) => [serverId, name]));
  const hosts = memberIds.map((serverId) => ({ serverId, host: names.get(serverId) ?? serverId }));
  const hostOf = (id: ElementId): string | undefined => hosts.find(({ serverId }) => serverId === id)?.host;
  return mergeCib({ imported, generated: generatedCib(units, hosts), units, hostOf, ...options });
}

function buildCib(cluster: Cluster, units: readonly Unit[], memberIds: readonly ElementId[]): MergedCib {
  const imported = importedCibOf(cluster);
  const { cib, primitiveIds } = imported
    ? mergedCib(imported, units, memberIds, { withAbsentUnits: true })
    : {
        cib: withSimulatedOptions(
          generatedCib(
            units,
            memberIds.map((serverId) => ({ serverId, host: serverId })),
          ),
          units,
          cluster,
        ),
        primitiveIds: new Map(units.flatMap(({ resources }) => resources.map(({ id }) => [id, id]))),
      };
  const stickiness =
    cluster.stickiness === 0 ? [] : [{ name: 'resource-stickiness', value: String(cluster.stickiness) }];
  return { cib: { ...cib, resourceDefaults: [...cib.resourceDefaults, ...stickiness] }, primitiveIds };
}

/** Of the extra options of a design drawn in the editor, keeps those that are simulated. */
function withSimulatedOptions(cib: Cib, units: readonly Unit[], { extraProperties = [] }: Cluster): Cib {
  const extras = new Map(units.flatMap(({ resources }) => resources.map(({ id, metaOptions }) => [id, metaOptions])));
  const resources = cib.resources.map((one) => ({
    ...one,
    meta: one.meta.filter(
      ({ name }) => isSimulatedOption(name) || !extras.get(one.id)?.some((extra) => extra.name === name),
    ),
  }));
  return { ...cib, resources, properties: extraProperties.filter(({ name }) => isSimulatedOption(name)) };
}

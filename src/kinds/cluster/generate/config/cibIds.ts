import type { ElementId } from '../../../../core/model/element.ts';
import { mergedCib } from '../../model/effectiveCib.ts';
import type { Cluster } from '../../model/elements.ts';
import { importedCibOf } from '../../model/importedCib.ts';
import { constrainedId } from '../../model/unitConstraints.ts';
import type { Unit } from '../../model/units.ts';

/** The ids in the CIB of a cluster. Those of an imported cluster differ from the generated ones. */
export interface CibIds {
  /** The primitive of a managed resource. Undefined if the imported cluster does without it. */
  primitiveOf(managedId: string): string | undefined;
  /** The group or clone around a unit, or else its primitive. */
  outermostOf(unit: Unit): string;
  /** The primitives that the cluster was imported with. */
  readonly imported: readonly string[];
}

export function cibIds(cluster: Cluster, units: readonly Unit[], memberIds: readonly ElementId[]): CibIds {
  const imported = importedCibOf(cluster);
  if (!imported) return { primitiveOf: (id) => id, outermostOf: constrainedId, imported: [] };
  const { cib, primitiveIds } = mergedCib(imported, units, memberIds, false);
  const parents = new Map(
    cib.resources.flatMap((one) => (one.form === 'primitive' ? [] : one.memberIds.map((id) => [id, one.id] as const))),
  );
  return {
    primitiveOf: (id) => primitiveIds.get(id),
    outermostOf: (unit) => {
      const [id = unit.id] = unit.resources.flatMap((resource) => primitiveIds.get(resource.id) ?? []);
      const parent = parents.get(id) ?? id;
      return parents.get(parent) ?? parent;
    },
    imported: cib.resources.flatMap(({ form, id }) => (form === 'primitive' ? id : [])),
  };
}

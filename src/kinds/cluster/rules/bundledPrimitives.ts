import type { RuleContext } from '#core/rules/rule.ts';
import type { CibPrimitive } from '#formats/pacemaker/cib.ts';
import { mergedCib } from '../model/effectiveCib.ts';
import { Member, type Cluster } from '../model/elements.ts';
import { importedCibOf } from '../model/importedCib.ts';
import { arrangeUnits, type Unit } from '../model/units.ts';

interface BundledPrimitives {
  /** What the design would generate. The runbook follows from these. */
  readonly units: readonly Unit[];
  readonly primitives: readonly CibPrimitive[];
  /** The primitive that stands for a resource of `units`. */
  primitiveOf(managedId: string): CibPrimitive | undefined;
}

/** The primitives in the `cib.xml` of an imported cluster. Undefined for any other cluster. */
export function bundledPrimitives(cluster: Cluster, { index, managed }: RuleContext): BundledPrimitives | undefined {
  const imported = importedCibOf(cluster);
  if (!imported) return undefined;
  const memberIds = index.by(Member, 'clusterId', cluster.id).map(({ serverId }) => serverId);
  const units = arrangeUnits(managed, memberIds);
  const { cib, primitiveIds } = mergedCib(imported, units, memberIds, { withAbsentUnits: false });
  const primitives = cib.resources.filter((one) => one.form === 'primitive');
  const byId = new Map(primitives.map((one) => [one.id, one]));
  return { units, primitives, primitiveOf: (id) => byId.get(primitiveIds.get(id) ?? '') };
}

import type { ElementBase } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { placeholderText } from '#core/model/unknownFields.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import type { Cib } from '#formats/pacemaker/cib.ts';
import { isBelow } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { fenceFields, importedCibOf } from '../../model/importedCib.ts';
import type { ClusterPlan } from './planCluster.ts';

/** Describes an edit of an imported element that `cib`, the merged configuration of its cluster, does not reflect. */
export function findLostEdit(cib: Cib, plan: ClusterPlan, context: ViewContext): string | undefined {
  return findIdleFence(plan, context) ?? findSplitGroup(cib, plan) ?? findPinned(cib, plan, context);
}

function findIdleFence(plan: ClusterPlan, { index }: ViewContext): string | undefined {
  for (const one of importedCibOf(plan.cluster)?.resources ?? []) {
    const link = one.form === 'primitive' ? one.fence : undefined;
    const device = index.get(link?.deviceId);
    if (device && fenceFields(device) !== link?.fields && !plan.fences.some((fence) => fence.device.id === device.id))
      return `${device.name} fences no node of ${plan.cluster.name}. Select its targets, or delete it.`;
  }
  return undefined;
}

/** Finds members of a group that the design ran together at the import, and now places separately. */
export function findSplitGroup({ resources }: Cib, { cluster, units, ids }: ClusterPlan): string | undefined {
  const before = new Map(
    importedCibOf(cluster)?.resources.map((one) => [one.id, one.form === 'primitive' ? one.baseline?.unit : undefined]),
  );
  const now = new Map(units.flatMap((unit) => unit.resources.map(({ id }) => [ids.primitiveOf(id), unit])));
  for (const group of resources) {
    const linked = group.form === 'group' ? group.memberIds.filter((id) => before.get(id) !== undefined) : [];
    const isApart = (a: string, b: string): boolean => {
      const [one, other] = [now.get(a), now.get(b)];
      return before.get(a) === before.get(b)
        ? one !== other
        : Boolean(one?.prefersFirst && other?.prefersFirst) && one?.serverIds[0] !== other?.serverIds[0];
    };
    for (const first of linked) {
      const other = linked.find((id) => isApart(first, id));
      if (other !== undefined)
        return `The design now places ${first} and ${other} separately, but both are in the imported group ${group.id}. Undo that change, or split the group on the hosts and import the files again.`;
    }
  }
  return undefined;
}

function findPinned(cib: Cib, plan: ClusterPlan, { index, managed }: ViewContext): string | undefined {
  const elsewhere = new Set(managed.flatMap(({ elementIds }) => elementIds));
  for (const { elementIds } of plan.units.flatMap(({ resources }) => resources))
    for (const id of elementIds) elsewhere.delete(id);
  for (const element of index.elements) {
    const { id, type, name, imported } = element;
    if (!imported?.pinned || elsewhere.has(id) || isRegenerated(cib, element)) continue;
    for (const [field, text] of Object.entries(imported.pinned)) {
      const [value, schema] = [fieldValue(element, field), index.catalog.get(type)?.fields[field]];
      if (!schema || placeholderText(value) === text || usesPath(cib, element, value)) continue;
      const { file, line } = imported.fields?.[field] ?? imported;
      return `The bundle cannot apply the edit of “${metadataOf(schema)?.label}” of ${name} to ${file}:${line}. Undo it, or make the change there and import the files again.`;
    }
  }
  return undefined;
}

/** True if a resource of the element has the new path after all, because its parameter was edited too. */
function usesPath({ resources }: Cib, { id }: ElementBase, path: unknown): boolean {
  return (
    typeof path === 'string' &&
    path.startsWith('/') &&
    resources.some((one) => one.elementIds?.includes(id) && one.parameters?.some(({ value }) => isBelow(value, path)))
  );
}

/** True for a service with another agent than at the import, whose resource is therefore generated as a whole. */
function isRegenerated({ resources }: Cib, { id }: ElementBase): boolean {
  return resources.some(
    (one) => one.form === 'primitive' && one.elementIds?.[0] === id && kindOf(one) === 'service' && !one.at,
  );
}

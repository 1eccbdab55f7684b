import { putElement } from '#core/edits/edit.ts';
import type { ManagedResource } from '#core/resources/managedResource.ts';
import { defineRule } from '#core/rules/rule.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import { lastOptionValue, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import { Cluster } from '../../model/elements.ts';
import { importedCibOf, withImportedCib } from '../../model/importedCib.ts';
import { bundledPrimitives } from '../bundledPrimitives.ts';

export const rule = defineRule({
  id: 'cluster/runbook-contradicts-cib',
  title: 'Imported resources do not match the storage setup',
  severity: 'error',
  remedy:
    'Use controld, lvmlockd and LVM-activate, and import the files again. Or discard the imported configuration. If you deploy no bundle, waive this finding.',
  sources: [{ title: 'lvmlockd(8)' }, { title: 'lvmsystemid(7)' }, { title: 'ocf_heartbeat_LVM-activate(7)' }],
  appliesTo: [Cluster],
  needsImport: true,
  yieldsTo: ['cluster/lock-manager-missing'],
  check: (cluster, context) => {
    const bundled = bundledPrimitives(cluster, context);
    if (!bundled) return [];
    const obsolete = bundled.primitives.filter(isClvmd).map(({ id, at }) => ({
      at,
      message: `${id} runs clvmd, which LVM 2.03 has replaced with lvmlockd, so it cannot start on the target OS.`,
    }));
    // A resource that only a status shows may be the one that seems to be missing.
    const isExcerpt = importedCibOf(cluster)?.others.some(({ kind }) => kind === 'resource');
    const different = bundled.units
      .flatMap(({ resources }) => resources)
      .filter((one) => obsolete.length === 0 || kindOf(one) === 'dlm')
      .flatMap((resource) => {
        const primitive = bundled.primitiveOf(resource.id);
        const message = describeDifference(resource, primitive, bundled.primitives);
        return message === undefined || (isExcerpt && !primitive)
          ? []
          : { at: primitive?.at, message, related: resource.elementIds };
      });
    return [...obsolete, ...different].map(({ at, ...violation }) => ({
      ...violation,
      ...(at && { origin: { ...at, text: '' } }),
      alternatives: [
        {
          label: `Discard the imported configuration of ${cluster.name}`,
          edit: (design) => putElement(design, withImportedCib(design.elements[cluster.id] ?? cluster, undefined)),
        },
      ],
    }));
  },
});

function isClvmd(primitive: CibPrimitive): boolean {
  return kindOf(primitive) === 'lock-daemon' && primitive.agent.type.startsWith('clvm');
}

/** The runbook disables the lock daemons at boot, and creates each volume group for one way of activating it. */
function describeDifference(
  resource: ManagedResource,
  primitive: CibPrimitive | undefined,
  all: readonly CibPrimitive[],
): string | undefined {
  const kind = kindOf(resource);
  if (kind === 'dlm' || kind === 'lock-daemon') {
    const isRun = all.some((one) => kindOf(one) === kind && (kind === 'dlm' || one.agent.type.startsWith('lvmlockd')));
    const daemon = kind === 'dlm' ? 'DLM' : 'lvmlockd';
    return isRun ? undefined : `The runbook leaves the start of ${daemon} to the cluster, but no resource starts it.`;
  }
  if (kind !== 'volume-group') return undefined;
  const { vgname, vg_access_mode: wanted } = resource.parameters;
  if (!primitive)
    return `The runbook leaves the activation of the volume group ${vgname} to the cluster, but no resource activates it.`;
  const mode = lastOptionValue(primitive.parameters, 'vg_access_mode');
  const isOldAgent = primitive.agent.type === 'LVM';
  // A missing mode has its own rule.
  if (!isOldAgent && (mode ?? wanted) === wanted) return undefined;
  const way = isOldAgent ? 'the agent LVM' : `vg_access_mode=${mode}`;
  return `${primitive.id} activates ${vgname} with ${way}, but the runbook sets it up for LVM-activate with vg_access_mode=${wanted}.`;
}

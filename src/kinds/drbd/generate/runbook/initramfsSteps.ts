import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isLogicalVolumePath, LVM_FILE, rebuildInitramfs } from '#kinds/common/index.ts';
import { hiddenDisks } from '../config/hiddenDisks.ts';
import type { ResourcePlan } from '../config/planResource.ts';

export const INITRAMFS_TITLE = 'Rebuild the initramfs with the LVM filter';

/** Puts the LVM filter into the initramfs, which can activate volume groups before the root filesystem is mounted. */
export function initramfsSteps(plans: readonly ResourcePlan[], index: DesignIndex): readonly RunbookStep[] {
  const hidden = plans
    .flatMap(({ replicas }) => replicas)
    .flatMap((one) => hiddenDisks(one, index).map((disk) => ({ ...disk, hostId: one.replica.serverId })))
    .filter(({ path }) => !isLogicalVolumePath(path));
  if (hidden.length === 0) return [];
  return [
    {
      ...rebuildInitramfs([`/${LVM_FILE}`], index.design.targetOs),
      title: INITRAMFS_TITLE,
      hostIds: [...new Set(hidden.map(({ hostId }) => hostId))],
      elementIds: [...new Set(hidden.map(({ volume }) => volume.id))],
    },
  ];
}

import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import { requireGrammar } from '#bundle/files/configProblem.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeUnitName } from '#formats/systemd.ts';
import { isClusterMount, isFloating, isDeviceMapperName, mountsOf, rawUsersOf } from '#kinds/common/index.ts';
import type { Lun } from '../../model/elements.ts';
import { isWwid } from '../../model/isWwid.ts';
import { lunDevice } from '../../model/lunDevice.ts';
import { hasMultipath } from '../../model/pathSettings.ts';
import type { SanClient } from '../../model/sanClients.ts';
import { iscsiUnit } from './iscsiUnit.ts';

/** A drop-in for resource-agents-deps.target, which Pacemaker starts after and stops before (resource-agents). */
export const BOOT_ORDER_PATH = 'etc/systemd/system/resource-agents-deps.target.d/quorate-storage.conf';

/**
 * Makes Pacemaker start after its LUNs appear and stop before the sessions close. By default they start in parallel,
 * and a start without the device fails. `Wants` times out after 90 seconds for a missing LUN
 * (systemd.unit(5), systemd.device(5)). Empty if no cluster mounts a LUN.
 *
 * @throws ConfigProblem for an alias or WWID that is invalid.
 */
export function bootOrder({ server, arrays, luns }: SanClient, index: DesignIndex): readonly ConfigLine[] {
  const used = luns.filter(
    (lun) =>
      rawUsersOf(index, lun.id).length > 0 ||
      mountsOf(index, lun.id).some((mount) => isFloating(mount) || isClusterMount(mount, index)),
  );
  if (used.length === 0) return [];
  const own = arrays.filter(({ id }) => used.some(({ arrayId }) => arrayId === id));
  const units = [
    ...(own.some(({ transport }) => transport === 'iscsi') ? [`${iscsiUnit(index.design.targetOs)}.service`] : []),
    ...(own.some(hasMultipath) ? ['multipathd.service'] : []),
  ];
  const daemons = units.flatMap((unit) => linesOf(`Wants=${unit}\nAfter=${unit}`, ...own.map(({ id }) => id)));
  return [...linesOf('[Unit]', server.id), ...daemons, ...used.flatMap((lun) => deviceLines(lun, index))];
}

function deviceLines(lun: Lun, index: DesignIndex): readonly ConfigLine[] {
  const device = lunDevice(lun, index);
  if (device === undefined) return [];
  requireGrammar(lun.alias, isDeviceMapperName, { elementId: lun.id, field: 'alias' });
  requireGrammar(lun.wwid, isWwid, { elementId: lun.id, field: 'wwid' });
  const unit = `${escapeUnitName(device.slice(1))}.device`;
  return linesOf(`Wants=${unit}\nAfter=${unit}`, lun.id);
}

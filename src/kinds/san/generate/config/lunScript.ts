import { linesOf, type ConfigLine } from '../../../../bundle/files/configFragment.ts';
import { requireGrammar } from '../../../../bundle/files/configProblem.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import {
  Filesystem,
  groupGuards,
  hasDevicesFile,
  isClusterFilesystem,
  isMapName,
  joinGroup,
  logicalVolume,
  makeGroup,
  mkfsLine,
  prepareHead,
  volumeGroupUse,
  type NewVolumeGroup,
  type PreparedDevice,
} from '../../../common/index.ts';
import type { Lun } from '../../model/elements.ts';
import { floatingMountsOn } from '../../model/floatingMountsOn.ts';
import { isWwid } from '../../model/isWwid.ts';
import { lunDevice } from '../../model/lunDevice.ts';

/**
 * The script that creates the volume group and logical volume of one LUN, run once on one server. It also creates the
 * filesystem, unless the cluster mounts it. A LUN that is not empty is rejected. Empty if there is nothing to create.
 *
 * @throws ConfigProblem for an alias, WWID or volume group that is invalid.
 */
export function lunScript(lun: Lun, index: DesignIndex): readonly ConfigLine[] {
  const usesLvm = lun.volumeGroup !== '';
  const isMounted = floatingMountsOn(index, lun).length > 0;
  const filesystem = index.by(Filesystem, 'backingId', lun.id).find((candidate) => !isClusterFilesystem(candidate));
  if (!usesLvm && (isMounted || !filesystem)) return [];
  const disk = deviceOf(lun, index);
  const group = usesLvm ? groupOf(lun, index) : undefined;
  const device = group ? logicalVolume(group.name) : disk.device;
  const mkfs = filesystem && !isMounted ? mkfsLine(filesystem, device) : undefined;
  return [
    ...linesOf(prepareHead(disk, group ? groupGuards(group) : []), lun.id),
    ...(group ? linesOf(makeGroup(group), lun.id) : []),
    ...(filesystem && mkfs !== undefined ? linesOf(mkfs, filesystem.id, lun.id) : []),
  ];
}

/**
 * The script that makes a LUN's volume group available on the other servers. Empty if they find it automatically.
 *
 * @throws ConfigProblem for an alias, WWID or volume group that is invalid.
 */
export function joinLunScript(lun: Lun, index: DesignIndex): readonly ConfigLine[] {
  if (lun.volumeGroup === '') return [];
  const group = groupOf(lun, index);
  const text = joinGroup(deviceOf(lun, index), group, hasDevicesFile(group.targetOs));
  return text === undefined ? [] : linesOf(text, lun.id);
}

function deviceOf(lun: Lun, index: DesignIndex): PreparedDevice {
  const name = requireGrammar(lun.alias, isMapName, { elementId: lun.id, field: 'alias' });
  requireGrammar(lun.wwid, isWwid, { elementId: lun.id, field: 'wwid' });
  return { what: `the LUN ${name}`, device: lunDevice(lun, index) ?? '', hint: 'log in to the array first' };
}

function groupOf(lun: Lun, index: DesignIndex): NewVolumeGroup {
  return {
    name: requireGrammar(lun.volumeGroup, isMapName, { elementId: lun.id, field: 'volumeGroup' }),
    use: volumeGroupUse(lun.id, index),
    targetOs: index.design.targetOs,
  };
}

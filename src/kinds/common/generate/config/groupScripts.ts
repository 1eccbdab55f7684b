import { requireGrammar } from '#bundle/files/configProblem.ts';
import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import { quoteShell } from '#formats/shell.ts';
import { isDeviceMapperName } from '../../model/values/isDeviceMapperName.ts';
import { isLogicalVolumeName, logicalVolumesOn, type LogicalVolume } from '../../model/storage/logicalVolumes.ts';
import { volumeGroupOn, volumeGroupUse, type VolumeGroupUse } from '../../model/storage/volumeGroups.ts';
import { activationId } from '../../simulation/manageVolumeGroup.ts';
import { TARGET_SYSTEMS } from '../../model/system/targetSystems.ts';

/** A device that a script prepares. All strings are validated. */
export interface PreparedDevice {
  /** A description: "the LUN kolab". */
  readonly what: string;
  readonly device: string;
  /** What to do if the device is missing: "log in to the array first". */
  readonly hint: string;
}

/** A volume group that a script creates. All strings are validated. */
export interface NewVolumeGroup {
  readonly name: string;
  readonly use: VolumeGroupUse;
  readonly targetOs: TargetOs;
  readonly volumes: readonly LogicalVolume[];
}

/**
 * The volume group on a block device.
 *
 * @throws ConfigProblem for an invalid name of the group or of a logical volume.
 */
export function newVolumeGroup(storage: ElementBase, index: DesignIndex): NewVolumeGroup {
  const volumes = logicalVolumesOn(storage.id, index);
  for (const { name, ownerId, row } of volumes) {
    requireGrammar(name, isLogicalVolumeName, {
      elementId: ownerId,
      field: row === undefined ? 'logicalVolume' : 'rawVolumes',
    });
  }
  return {
    name: requireGrammar(volumeGroupOn(storage), isDeviceMapperName, { elementId: storage.id, field: 'volumeGroup' }),
    use: volumeGroupUse(storage.id, index),
    targetOs: index.design.targetOs,
    volumes,
  };
}

/**
 * The start of a script that prepares a device. It exits if one of the shell guards fails or the device is not empty,
 * regardless of CONFIRM: the design might specify another application's LUN.
 */
export function prepareScriptHeader({ what, device, hint }: PreparedDevice, guards: readonly string[]): string {
  return `#!/bin/bash
# Initializes ${what}. Run it once, on one server.
# Existing data is never overwritten. If it is no longer needed, wipe the device first.
set -euo pipefail
disk=${quoteShell(device)}
[ -b "$disk" ] || { echo "$disk does not exist; ${hint}" >&2; exit 1; }${guards.map((guard) => `\n${guard}`).join('')}
# blkid exits with status 2 and no output for an empty disk. No other result proves that it is empty. It does not know the header of SBD.
rc=0
found=$(blkid -p -o export "$disk") || rc=$?
if [ "$rc" -ne 2 ] || [ -n "$found" ] || cmp -s -n 8 "$disk" - <<<SBD_SBD_; then
  echo "$disk is not empty. Check its contents, which might belong to another host. Erase it with wipefs only if the data is no longer needed" >&2
  exit 1
fi`;
}

/** Shell guards that reject a server without Quorate's LVM settings. Without them, any server that sees the group could use it. */
export function groupGuards({ use }: NewVolumeGroup): readonly string[] {
  if (use !== 'shared') return [demandSetting('global/system_id_source', '"uname"')];
  return [
    demandSetting('global/use_lvmlockd', '1'),
    `pgrep -x lvmlockd >/dev/null || { echo "lvmlockd is not running on this host; wait for the cluster to start it" >&2; exit 1; }`,
  ];
}

/**
 * Creates the volume group and its logical volumes on `$disk`. A shared group gets its locks from the running cluster
 * (lvmlockd(8), vgcreate(8) --shared). Autoactivation is disabled for a group that the cluster activates.
 */
export function createVolumeGroupScript(group: NewVolumeGroup): string {
  const { name, use, targetOs } = group;
  if (use === 'shared') return [`vgcreate --shared ${name} "$disk"`, ...createVolumes(group)].join('\n');
  const options = use === 'by-turns' && hasAutoactivation(targetOs) ? '--setautoactivation n ' : '';
  return [
    'pvcreate "$disk"',
    ...(use === 'by-turns' && !hasAutoactivation(targetOs) ? [activatesItself(targetOs)] : []),
    `vgcreate ${options}${name} "$disk"`,
    ...createVolumes(group),
  ].join('\n');
}

/** Volumes with a fixed size are created first. The remaining volumes share the free space. */
function createVolumes({ name: group, use, volumes }: NewVolumeGroup): readonly string[] {
  const create = (name: string, size: string): string =>
    `lvcreate --yes ${use === 'shared' ? '--activate sy ' : ''}--name ${name} ${size} ${group}`;
  const sharing = volumes.filter(({ size }) => size === undefined);
  return [
    ...volumes.flatMap(({ name, size }) =>
      size === undefined ? [] : [create(name, `--size ${Math.ceil(size / 1024 ** 2)}m`)],
    ),
    ...sharing.map(({ name }, at) =>
      create(name, `--extents ${Math.max(1, Math.floor(100 / (sharing.length - at)))}%FREE`),
    ),
  ];
}

/**
 * The script that makes a new group available on another server, or undefined if LVM finds it automatically. If LVM
 * uses a devices file (`isListed`), each server has its own (lvmdevices(8)).
 */
export function joinVolumeGroupScript(
  { device, hint }: PreparedDevice,
  { name, use }: NewVolumeGroup,
  isListed: boolean,
): string | undefined {
  if (use !== 'shared' && !isListed) return undefined;
  return [
    '#!/bin/bash',
    `# Makes the volume group ${name} available on this server. Create the group on one server, then run this on each of the others.`,
    'set -euo pipefail',
    `disk=${quoteShell(device)}`,
    `[ -b "$disk" ] || { echo "$disk does not exist; ${hint}" >&2; exit 1; }`,
    ...(isListed ? ['lvmdevices --yes --adddev "$disk"'] : []),
    ...(use === 'shared'
      ? [`# The cluster also does this before it starts ${activationId(name)}.`, `vgchange --lock-start ${name}`]
      : []),
    use === 'shared' ? `vgs ${name}` : `vgs --foreign ${name}`,
  ].join('\n');
}

/** True if LVM uses a devices file instead of filters by default (lvmdevices(8)). */
export function hasDevicesFile(targetOs: TargetOs): boolean {
  return TARGET_SYSTEMS[targetOs].lvm.hasDevicesFile;
}

/** False if LVM is older than 2.03.12, which introduced the autoactivation property. */
function hasAutoactivation(targetOs: TargetOs): boolean {
  return TARGET_SYSTEMS[targetOs].lvm.hasAutoactivation;
}

function demandSetting(setting: string, value: string): string {
  const wanted = quoteShell(`${setting.replace(/^.*\//, '')}=${value}`);
  return `[ "$(lvmconfig ${setting})" = ${wanted} ] || { echo "install etc/lvm/lvmlocal.conf for this host first" >&2; exit 1; }`;
}

function activatesItself(targetOs: TargetOs): string {
  return `# LVM on ${TARGET_OS[targetOs]} does not support --setautoactivation, so the group is activated at boot on the server that owns it.`;
}

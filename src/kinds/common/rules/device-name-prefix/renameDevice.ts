import { patchElement } from '#core/edits/edit.ts';
import { unusedPrefixFreeNumber } from '#core/edits/unused.ts';
import type { ElementBase } from '#core/model/element.ts';
import type { Fix, Violation } from '#core/rules/rule.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { Filesystem, type Mount } from '../../model/elements/index.ts';
import { logicalVolumesOn } from '../../model/storage/logicalVolumes.ts';
import { mountedDeviceOf } from './mountedDeviceOf.ts';

/** The fields by which the storage of other kinds names its device. */
interface NamedStorage extends ElementBase {
  readonly minor?: number;
  readonly alias?: string;
}

/** Gives the device of a mount a name with which none of `devices` begins. Empty if the design does not choose the name. */
export function renameDevice(
  mount: Mount,
  devices: readonly string[],
  paths: PathContext,
): Pick<Violation, 'fix' | 'alternatives'> {
  const { index } = paths;
  const filesystem = index.find(Filesystem, mount.sourceId);
  const storage: NamedStorage | undefined = index.get(filesystem?.backingId);
  if (!filesystem || !storage) return {};
  const volumes = logicalVolumesOn(storage.id, index);
  const volume = volumes.find(({ ownerId }) => ownerId === filesystem.id);
  const device = mountedDeviceOf(mount, paths) ?? '';
  const extend = (name: string, taken: readonly (string | undefined)[]): string | undefined =>
    SUFFIXES.filter((suffix) => !devices.some((other) => other.startsWith(`${device}${suffix}`)))
      .map((suffix) => `${name}${suffix}`)
      .find((longer) => !taken.includes(longer));
  if (volume) {
    const logicalVolume = extend(
      volume.name,
      volumes.map(({ name }) => name),
    );
    if (logicalVolume === undefined) return {};
    const label = `Rename the logical volume to ${logicalVolume}`;
    // The name identifies the data on running hosts, so this is never applied automatically.
    return { alternatives: [{ label, edit: (design) => patchElement(design, filesystem.id, { logicalVolume }) }] };
  }
  if (storage.minor !== undefined)
    return nextMinor(storage.id, index.elements) === storage.minor ? {} : { fix: renumber(storage) };
  const alias =
    storage.alias &&
    extend(
      storage.alias,
      index.elements.map((one: NamedStorage) => one.alias),
    );
  if (!alias) return {};
  return {
    fix: { label: `Change the alias to ${alias}`, edit: (design) => patchElement(design, storage.id, { alias }) },
  };
}

const SUFFIXES = ['_fs', '_vol', '_dev'] as const;

function nextMinor(id: string, all: readonly NamedStorage[]): number {
  return unusedPrefixFreeNumber(all.flatMap((one) => (one.id === id ? [] : (one.minor ?? []))));
}

function renumber({ id, name, minor }: NamedStorage): Fix {
  return {
    label: `Assign another minor number to ${name}`,
    edit: (design) => {
      const all: readonly NamedStorage[] = Object.values(design.elements);
      if (all.find((one) => one.id === id)?.minor !== minor) return design;
      const next = nextMinor(id, all);
      return next === minor ? design : patchElement(design, id, { minor: next });
    },
  };
}

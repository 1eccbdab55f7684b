import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import type { Service } from '../elements/index.ts';
import { logicalVolumesOn } from './logicalVolumes.ts';

type RawVolume = NonNullable<Service['rawVolumes']>[number];

/** A raw volume with the values that are in effect. The defaults of its LUN and logical volume depend on its position. */
export interface RawVolumeRow {
  readonly volume: RawVolume;
  readonly lun: number;
  readonly logicalVolume: string | undefined;
}

/** A row of an edited service, and the row that had the same data before the edit. */
export interface RawVolumeMatch {
  readonly now: RawVolumeRow;
  /** Undefined for a new row. */
  readonly old: RawVolumeRow | undefined;
  /** True if it can be any of several rows, some of which were removed. */
  readonly isAmbiguous: boolean;
}

type Version = readonly [service: Service, index: DesignIndex];

/** Matches the rows of two versions of a service by their storage. `idOf` gives the id that an element has in the first. */
export function matchRawVolumes(
  before: Version,
  after: Version,
  idOf: (id: ElementId) => ElementId = (id) => id,
): readonly RawVolumeMatch[] {
  const rows = rowsOf(after);
  const olds = groupBy(rowsOf(before), ({ volume }) => volume.storageId);
  const partners = new Map<RawVolumeRow, RawVolumeRow | undefined>();
  const ambiguous = new Set<RawVolumeRow>();
  for (const [storageId, own] of groupBy(rows, ({ volume }) => idOf(volume.storageId))) {
    const free = new Set(olds.get(storageId));
    const open = (): readonly RawVolumeRow[] => own.filter((row) => !partners.has(row));
    const candidatesOf = ({ volume, logicalVolume }: RawVolumeRow): readonly RawVolumeRow[] =>
      [...free].filter((old) => !volume.logicalVolume || !logicalVolume || old.logicalVolume === logicalVolume);
    const take = (row: RawVolumeRow, old: RawVolumeRow | undefined): void => {
      partners.set(row, old);
      if (old) free.delete(old);
    };
    for (const isSame of EVIDENCE) {
      for (const row of open()) {
        const [old, other] = candidatesOf(row).filter((one) => isSame(row.volume, one));
        if (old && !other && !open().some((one) => one !== row && isSame(one.volume, old))) take(row, old);
      }
    }
    // Rows that nothing distinguishes keep their order, which is their identity unless one of them was removed.
    const count = open().length;
    for (const row of open().filter((one) => candidatesOf(one).length > count)) ambiguous.add(row);
    for (const row of open()) take(row, ambiguous.has(row) ? undefined : candidatesOf(row)[0]);
  }
  return rows.map((now) => ({ now, old: partners.get(now), isAmbiguous: ambiguous.has(now) }));
}

/** What shows that a row is an earlier one on the same storage, best first. */
const EVIDENCE: readonly ((volume: RawVolume, old: RawVolumeRow) => boolean)[] = [
  (volume, old) => volume === old.volume,
  ({ logicalVolume }, old) => logicalVolume !== undefined && logicalVolume === old.logicalVolume,
  ({ lun }, old) => lun === old.lun,
  ({ size }, old) => size === old.volume.size,
];

function rowsOf([{ id, rawVolumes = [] }, index]: Version): readonly RawVolumeRow[] {
  return rawVolumes.map((volume, row) => ({
    volume,
    lun: volume.lun ?? row,
    logicalVolume: logicalVolumesOn(volume.storageId, index).find((one) => one.ownerId === id && one.row === row)?.name,
  }));
}

/** A row with its former LUN and logical volume written out, where its defaults would now differ from them. */
export function withKeptDefaults({ now, old }: RawVolumeMatch, { role }: Service): RawVolume {
  const { volume } = now;
  const keepsLun = old && role === 'iscsi' && volume.lun === undefined && old.lun !== now.lun;
  const name = volume.logicalVolume === undefined && now.logicalVolume !== undefined ? old?.logicalVolume : undefined;
  const keepsName = name !== undefined && name !== now.logicalVolume;
  return keepsLun || keepsName
    ? { ...volume, ...(keepsLun && { lun: old.lun }), ...(keepsName && { logicalVolume: name }) }
    : volume;
}

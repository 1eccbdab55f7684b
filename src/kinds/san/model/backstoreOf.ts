import { Lun } from './elements.ts';

/** The device behind a LUN of a Linux host. */
export function backstoreOf({ targetDevice, alias }: Lun): string {
  return targetDevice || (alias && `/dev/vg_san/${alias}`);
}

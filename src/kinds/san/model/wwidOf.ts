import type { Lun } from './elements.ts';
import { wwidFormat } from './formats.ts';

/** The WWID of a LUN as the hosts report it. Arrays often show it in upper case, which multipath would never match. */
export function wwidOf({ wwid }: Pick<Lun, 'wwid'>): string {
  return wwidFormat(wwid).text;
}

import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { listHardware, listPurchases, type HardwareRow, type HardwareUnit, type Material } from './listHardware.ts';

export type { Material };

/** The totals of what must be bought. What is already owned is left out. */
export function billOfMaterials(index: DesignIndex): readonly Material[] {
  return totalsOf(listPurchases(index), ({ isOwned }) => !isOwned);
}

/** What the second design needs beyond the first, whoever owns it: "2 × Switch". A specified device does not replace an implied one. */
export function addedMaterials(before: DesignIndex, after: DesignIndex): readonly string[] {
  const [old, now] = [listHardware(before), listHardware(after)];
  const added = [false, true].flatMap((isImplied) => {
    const isCounted = (unit: HardwareUnit): boolean => unit.isImplied === isImplied;
    const present = totalsOf(old, isCounted);
    return totalsOf(now, isCounted).map(({ item, quantity }) => ({
      item,
      quantity: Math.max(0, quantity - quantityOf(item, present)),
    }));
  });
  return sum(added).map(({ item, quantity }) => `${quantity} × ${item}`);
}

function totalsOf(rows: readonly HardwareRow[], isCounted: (unit: HardwareUnit) => boolean): readonly Material[] {
  return sum(rows.flatMap(({ units, materials }) => units.filter(isCounted).flatMap(() => materials)));
}

function sum(materials: readonly Material[]): readonly Material[] {
  return [...groupBy(materials, ({ item }) => item)]
    .map(([item, alike]) => ({ item, quantity: alike.reduce((total, { quantity }) => total + quantity, 0) }))
    .filter(({ quantity }) => quantity > 0);
}

function quantityOf(item: string, bill: readonly Material[]): number {
  return bill.find((one) => one.item === item)?.quantity ?? 0;
}

import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { printSize } from '#core/model/size.ts';
import { COMPONENTS } from '#core/resilience/assumptions.ts';
import { Address, Disk, FailureDomain, physicalLinkOf, switchesOf } from '#kinds/common/index.ts';
import { classOf, isPlaceholderHardware } from './components.ts';

/** One line of a bill of materials. */
export interface Material {
  readonly item: string;
  readonly quantity: number;
  /** The elements that need this material, or the servers that contain them. */
  readonly users: readonly ElementBase[];
}

/** The fewest disks of each RAID level. */
const RAID_DISKS = { none: 1, 'raid-0': 2, 'raid-1': 2, 'raid-5': 3, 'raid-6': 4, 'raid-10': 4 } as const;

/** The hardware and the locations of a design. */
export function billOfMaterials(index: DesignIndex): readonly Material[] {
  const parts = index.elements.flatMap((element) =>
    isPlaceholderHardware(element, index) ? [] : [...materialOf(element, index), ...powerSuppliesOf(element, index)],
  );
  return [...groupBy(parts, ({ item }) => item)].map(([item, alike]) => ({
    item,
    quantity: alike.reduce((sum, { quantity }) => sum + quantity, 0),
    users: [...new Set(alike.flatMap(({ users }) => users))],
  }));
}

/** What the second design needs beyond the first: "2 × Switch". */
export function addedMaterials(before: DesignIndex, after: DesignIndex): readonly string[] {
  const present = new Map(billOfMaterials(before).map(({ item, quantity }) => [item, quantity]));
  return billOfMaterials(after).flatMap(({ item, quantity }) => {
    const added = quantity - (present.get(item) ?? 0);
    return added > 0 ? `${added} × ${item}` : [];
  });
}

function materialOf(element: ElementBase, index: DesignIndex): readonly Material[] {
  const users = [index.parentOf(element) ?? element];
  if (isA(Address, element)) {
    const quantity = element.linkType === 'bond' ? Math.max(2, switchesOf(element, index).length) : 1;
    return physicalLinkOf(element, index) === element ? [{ item: 'Network port', quantity, users }] : [];
  }
  if (isA(Disk, element)) {
    const { purpose, raid = 'none', raidDisks = RAID_DISKS[raid], size } = element;
    // For a striped RAID set, the size of the individual disks is unknown.
    const each = size !== undefined && (raid === 'none' || raid === 'raid-1') ? `, ${printSize(size)}` : '';
    return [
      { item: `${purpose === 'os' ? 'OS' : 'Data'} disk${each}`, quantity: raid === 'none' ? 1 : raidDisks, users },
    ];
  }
  const componentClass = classOf(element, index);
  return componentClass ? [{ item: COMPONENTS[componentClass].label, quantity: 1, users: [element] }] : [];
}

/** A device needs another power supply for each feed after its first. */
function powerSuppliesOf(
  element: ElementBase & { readonly domainIds?: readonly ElementId[] },
  index: DesignIndex,
): readonly Material[] {
  const feeds = [...new Set(element.domainIds)].filter((id) => index.find(FailureDomain, id)?.sort === 'power-feed');
  return feeds.length > 1 ? [{ item: 'Redundant power supply', quantity: feeds.length - 1, users: [element] }] : [];
}

/** The items whose quantities differ between two designs, each with both quantities. */
export function changedMaterials(before: DesignIndex, after: DesignIndex): string[][] {
  const bills = [before, after].map(billOfMaterials);
  return [...new Set(bills.flat().map(({ item }) => item))]
    .map((item) => [item, ...bills.map((bill) => String(bill.find((one) => one.item === item)?.quantity ?? 0))])
    .filter(([, old, now]) => old !== now);
}

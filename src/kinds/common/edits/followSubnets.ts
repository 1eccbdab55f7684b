import { putElements, type Edit } from '../../../core/edits/edit.ts';
import { textsIn } from '../../../core/edits/unused.ts';
import type { Design } from '../../../core/model/design.ts';
import type { DesignIndex } from '../../../core/model/designIndex.ts';
import { isA, type ElementBase } from '../../../core/model/element.ts';
import { fieldValue } from '../../../core/model/fieldValue.ts';
import { addressIn, narrowestSubnet } from '../../../core/network/addressAllocation.ts';
import { isInSubnet, parseSubnet } from '../../../core/network/subnet.ts';
import { Network } from '../model/elements/index.ts';

/**
 * A network that gets another subnet takes along every address in it, whichever element holds it: each keeps its host
 * number. So does the subnet itself, where storage is open to all of it. What the new subnet has no room for, or has already,
 * stays as it is, and a rule tells.
 */
export function followSubnets(before: DesignIndex, after: DesignIndex): Edit {
  const moves = after.all(Network).flatMap(({ id, cidr }) => {
    const old = before.find(Network, id);
    const isMoved = old !== undefined && old.cidr !== cidr && parseSubnet(old.cidr) && parseSubnet(cidr);
    return isMoved ? [{ old, cidr }] : [];
  });
  return (design) => moves.reduce(renumber, design);
}

function renumber(design: Design, { old, cidr }: { readonly old: Network; readonly cidr: string }): Design {
  const elements = Object.values(design.elements);
  const taken = textsIn({ elements });
  const others = elements.flatMap((element) => (isA(Network, element) && element.id !== old.id ? [element.cidr] : []));
  const nextText = (text: string): string => {
    if (text === old.cidr) return cidr;
    if (!isInSubnet(text, old.cidr) || isInSubnet(text, cidr)) return text;
    const next = addressIn(cidr, text, old.cidr);
    return next === undefined || taken.has(next) ? text : next;
  };
  // What names no network may belong to another one whose subnet is the same, or lies within this one.
  const nextTextOfAnyone = (text: string): string => {
    const isOurs = !others.includes(old.cidr) && narrowestSubnet(text, [old.cidr, ...others]) === old.cidr;
    return isOurs || (text === old.cidr && !others.includes(text)) ? nextText(text) : text;
  };
  const renumbered = elements.flatMap((element) => {
    const networkId = fieldValue(element, 'networkId');
    if (isA(Network, element) || (networkId !== undefined && networkId !== old.id)) return [];
    const next = withTexts(element, networkId === undefined ? nextTextOfAnyone : nextText);
    return next === element ? [] : [next];
  });
  return putElements(design, renumbered);
}

/** The element with other texts in its fields and lists; itself if none changes. */
function withTexts(element: ElementBase, nextText: (text: string) => string): ElementBase {
  const next = (value: unknown): unknown => {
    if (typeof value === 'string') return nextText(value);
    return Array.isArray(value)
      ? value.map((entry: unknown) => (typeof entry === 'string' ? nextText(entry) : entry))
      : value;
  };
  const entries = Object.entries(element).map(
    ([field, value]: [string, unknown]) => [field, value, next(value)] as const,
  );
  const changed = entries.filter(([, value, now]) => JSON.stringify(value) !== JSON.stringify(now));
  return changed.length === 0
    ? element
    : { ...element, ...Object.fromEntries(changed.map(([field, , now]) => [field, now])) };
}

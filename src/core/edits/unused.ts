import { isUnclaimed } from '../claims/allocate.ts';
import type { Namespace } from '../claims/claim.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';

/** The first candidate that is not in `taken`. `candidate` is called with 0, 1, 2 … and must not repeat a value. */
export function firstFree(taken: Iterable<string>, candidate: (at: number) => string): string {
  const known = taken instanceof Set ? taken : new Set(taken);
  for (let at = 0; ; at += 1) {
    const text = candidate(at);
    if (!known.has(text)) return text;
  }
}

/** The first candidate that is neither the name of an element nor claimed in the namespace. */
export function firstUnusedName(index: DesignIndex, candidate: (at: number) => string, namespace?: Namespace): string {
  const names = new Set(index.elements.map(({ name }) => name.toLowerCase()));
  for (let at = 0; ; at += 1) {
    const text = candidate(at);
    if (!names.has(text.toLowerCase()) && (!namespace || isUnclaimed(index, { namespace }, text))) return text;
  }
}

/** The lowest number from `lowest` on that is not among `taken`. */
export function unusedNumber(taken: Iterable<number>, lowest: number): number {
  const known = new Set(taken);
  let number = lowest;
  while (known.has(number)) number += 1;
  return number;
}

/**
 * The lowest number whose digits neither begin nor continue those of a taken one. It skips 9 and 90 to 99, so that 900 to 999 remain for
 * later. If there is none below 1000, it is the lowest unused number.
 */
export function unusedPrefixFreeNumber(taken: readonly number[]): number {
  const whole = new Set(taken.map(String));
  const beginnings = new Set([...whole].flatMap(prefixesOf));
  for (let number = 0; number < 1000; number += 1) {
    const text = String(number);
    if (!/^9\d?$/.test(text) && !beginnings.has(text) && !prefixesOf(text).some((one) => whole.has(one))) return number;
  }
  return unusedNumber(taken, 0);
}

function prefixesOf(text: string): readonly string[] {
  return Array.from({ length: text.length }, (_, at) => text.slice(0, at + 1));
}

/** A name for one more sibling: the stem, then "stem 2", "stem 3". */
export function unusedName(siblings: readonly ElementBase[], stem: string): string {
  return firstFree(namesOf(siblings), (at) => (at === 0 ? stem : `${stem} ${at + 1}`));
}

/**
 * The name for a copy, with its number incremented: "Kolab Server 2", "Kolab Server 3". The digit in a name such as POP3 is not a
 * counter.
 */
export function nextName(taken: ReadonlySet<string>, name: string): string {
  const [, stem, digits] = /^(.*?(?<![A-Z\d]))(\d+)$/s.exec(name) ?? [];
  const numbered = (at: number): string => {
    // The number in "fence_web1" belongs to the hostname. "fence_web2" would suggest another host.
    if (/^[a-z]+_/.test(name)) return `${name}_${at + 1}`;
    return stem === undefined ? `${name} ${at + 1}` : `${stem}${Number(digits) + at}`;
  };
  return firstFree(taken, (at) => (at === 0 ? name : numbered(at)));
}

export function namesOf(siblings: readonly ElementBase[]): Set<string> {
  return new Set(siblings.map((sibling) => sibling.name));
}

import { allocationFor, claimsOn, isUnclaimed } from '#core/claims/allocate.ts';
import { claimsOf, claimTypesOf, keyOf, type ClaimType } from '#core/claims/claim.ts';
import { createClaimTable } from '#core/claims/claimTable.ts';
import type { RenameMap } from '#core/edits/derivedName.ts';
import { putElements } from '#core/edits/edit.ts';
import { nextFreeValue } from '#core/edits/nextValue.ts';
import { memoize } from '#core/lazy.ts';
import { indexDesign, type DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { defaultSubnet, translateAddress, narrowestSubnet, nextAddress } from '#core/network/addressAllocation.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { parseIp, parseSubnet } from '#core/network/subnet.ts';

/** Whether a value is free for a copy. */
interface Availability {
  /** Neither the design nor the new value of an earlier copy claims it. */
  canKeep(value: string | number): boolean;
  /** No copy claims it either. */
  isFree(value: string | number): boolean;
}

/** Returns a function that gives a copy unclaimed values. It keeps those that are free, and records replaced texts in `renamed`. */
export function createValueAssigner(
  there: DesignIndex,
  copies: readonly ElementBase[],
  renamed: Map<string, string>,
): (copy: ElementBase) => ElementBase {
  const whole = indexDesign(putElements(there.design, copies), there.catalog);
  const assigned = memoize(createClaimTable);
  const subnets = [...subnetsOf(there.elements)];
  const searchOf = memoize((_type: ClaimType) => createSearch(subnets));
  const numberRunOf = memoize((_type: ClaimType): number[] => []);
  const assign = (copy: ElementBase, type: ClaimType): ElementBase => {
    const { field, namespace } = type;
    if (field === undefined) return copy;
    const allocation = allocationFor(copy, type, whole);
    const isUnassigned = (value: string | number): boolean =>
      claimsOn(whole, allocation, value, assigned(namespace)).length === 0;
    const available: Availability = {
      canKeep: (value) =>
        isUnassigned(value) && claimsOn(whole, allocation, value).every(({ element }) => !there.get(element.id)),
      isFree: (value) => isUnassigned(value) && isUnclaimed(whole, allocation, value),
    };
    return claimsOf(copy, type, whole).reduce((current, claim) => {
      const old = fieldValue(current, field);
      const isGlobal = !type.scopesOf || type.isAllocatedGlobally === true;
      const next =
        typeof old === 'number'
          ? ownNumber(old, available, isGlobal ? numberRunOf(type) : [])
          : ownText(claim.text, available, {
              renamed,
              isGlobal,
              search: isGlobal ? searchOf(type) : createSearch(subnets),
            });
      const text = String(next);
      if (text === claim.text) return current;
      assigned(namespace).add({ ...claim, text, key: keyOf(namespace, text) ?? '' });
      return { ...current, [field]: Array.isArray(old) ? old.with(old.indexOf(claim.text), next) : next };
    }, copy);
  };
  return (copy) => {
    const done = claimTypesOf(there.catalog, copy.type).reduce(assign, copy);
    subnets.push(...subnetsOf([done]));
    return done;
  };
}

/** `run` is the first and the last of the numbers that earlier searches found taken. They are skipped, and it is updated. */
function ownNumber(value: number, { canKeep, isFree }: Availability, run: number[]): number {
  if (canKeep(value)) return value;
  const [first = value, last = value] = run;
  const isInRun = first <= value && value <= last;
  let next = (isInRun ? last : value) + 1;
  while (!isFree(next)) next += 1;
  run.splice(0, 2, isInRun ? first : value, next);
  return next;
}

type Search = (wanted: string, isFree: Availability['isFree']) => string | undefined;

/** Finds the next free value. It skips the values that the last search of a series found taken, or many copies would take quadratic time. */
function createSearch(subnets: readonly string[]): Search {
  const runs = new Map<string, readonly [first: bigint, last: bigint, lastText: string]>();
  return (wanted, isFree) => {
    const place = placeInSeries(wanted, subnets);
    if (!place) return nextFreeValue(wanted, isFree, subnets);
    const run = runs.get(place.series);
    const [first, , from] = run && run[0] <= place.number && place.number <= run[1] ? run : [place.number, 0n, wanted];
    const next = nextFreeValue(from, isFree, subnets);
    const last = next === undefined ? undefined : placeInSeries(next, subnets);
    if (next !== undefined && last) runs.set(place.series, [first, last.number, next]);
    return next;
  };
}

/** The series of an address, or of a text that ends in a number without leading zeros. */
function placeInSeries(
  text: string,
  subnets: readonly string[],
): { readonly series: string; readonly number: bigint } | undefined {
  if (isIpAddress(text))
    return {
      series: `address ${narrowestSubnet(text, subnets) ?? defaultSubnet(text)}`,
      number: parseIp(text)?.value ?? 0n,
    };
  const [, stem, digits, domain] = /^([^.]*[^.\d])([1-9]\d{0,5}|0)(\.[a-z][a-z\d.-]*)?$/i.exec(text) ?? [];
  // Only a hostname is counted before its first dot, and a manufacturer's identifier is not counted at all.
  if (digits === undefined || nextFreeValue(text, () => true) !== `${stem}${Number(digits) + 1}${domain ?? ''}`)
    return undefined;
  return { series: `${stem}#${domain ?? ''}`, number: BigInt(digits) };
}

interface TextContext {
  readonly renamed: Map<string, string>;
  readonly search: Search;
  /** True if the value must be unique in the whole design. */
  readonly isGlobal: boolean;
}

function ownText(value: string, { canKeep, isFree }: Availability, { renamed, search, isGlobal }: TextContext): string {
  // A value without a conflict in its new place, such as a path on another server, is kept because others refer to it.
  const wanted = !isGlobal && canKeep(value) ? value : (movedAddress(value, renamed) ?? reword(value, renamed));
  const next = canKeep(wanted) ? wanted : (search(wanted, isFree) ?? '');
  // Record unchanged values too, so that no word inside a name derived from them is replaced by mistake.
  if (next !== '' && (next !== value || !renamed.has(value))) renamed.set(value, next);
  return next;
}

export function subnetsOf(elements: readonly ElementBase[]): readonly string[] {
  return elements.flatMap((element) =>
    Object.values(element).filter((value: unknown) => typeof value === 'string' && parseSubnet(value) !== undefined),
  );
}

/** Maps the subnets of the source design to their replacements in this one. */
export function movedSubnets(
  likes: readonly { readonly needed: ElementBase; readonly like: ElementBase | undefined }[],
): Map<string, string> {
  const pairs = likes.flatMap(({ needed, like }) => {
    const [[old], [next]] = [subnetsOf([needed]), subnetsOf(like ? [like] : [])];
    return old === undefined || next === undefined ? [] : [[old, next] as const];
  });
  return new Map(pairs);
}

/** The address with the same host number in the replacement subnet, if that subnet is large enough. */
function movedAddress(value: string, renamed: RenameMap): string | undefined {
  if (!isIpAddress(value)) return undefined;
  const old = narrowestSubnet(
    value,
    [...renamed.keys()].filter((text) => text.includes('/')),
  );
  const next = old === undefined ? undefined : renamed.get(old);
  if (old === undefined || next === undefined) return undefined;
  return translateAddress(next, value, old) ?? nextAddress(next, () => true);
}

/** Replaces renamed whole words in a value, in a single pass. */
function reword(text: string, renamed: RenameMap): string {
  const whole = renamed.get(text);
  if (whole !== undefined) return whole;
  const olds = [...renamed.keys()].filter((old) => text.includes(old)).sort((a, b) => b.length - a.length);
  if (olds.length === 0) return text;
  const pattern = olds.map((old) => old.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&')).join('|');
  const words = new RegExp(`(?<![A-Za-z0-9])(?:${pattern})(?![A-Za-z0-9])`, 'g');
  return text.replace(words, (old) => renamed.get(old) ?? old);
}

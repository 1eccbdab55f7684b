import { putElements, type Edit } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import {
  translateAddress,
  countFreeHosts,
  reservedAddressType,
  narrowestSubnet,
  nextAddress,
} from '#core/network/addressAllocation.ts';
import { canonicalIp, isInSubnet, parseSubnet } from '#core/network/subnet.ts';
import { Subnet, Address, Network } from '../../model/elements/index.ts';

/** A network as it was before the edit, and its new subnet. */
interface Move {
  readonly old: Network | Subnet;
  readonly cidr: string;
}

/** An address or subnet in an element that must be updated when a network's subnet changes. */
interface Follower {
  readonly element: ElementBase;
  readonly text: string;
  readonly move: Move;
}

/**
 * Renumbers the addresses of each network that gets another subnet, whichever element holds them, and replaces the subnet
 * itself in access lists. An address keeps its host number if that is free in the new subnet, and gets a free one otherwise.
 * If the subnet is full, the address stays and a rule reports it. Values that the edit itself has set are left alone.
 */
export function followSubnets(before: DesignIndex, after: DesignIndex): Edit {
  const moves = [...after.all(Network), ...after.all(Subnet)].flatMap(({ id, cidr }) => {
    const old = before.find(Network, id) ?? before.find(Subnet, id);
    const isMoved = old !== undefined && old.cidr !== cidr && parseSubnet(old.cidr) && parseSubnet(cidr);
    return isMoved ? [{ old, cidr }] : [];
  });
  return (design) => (moves.length === 0 ? design : renumber(design, before, moves));
}

function renumber(design: Design, before: DesignIndex, moves: readonly Move[]): Design {
  // Servers come first, in case the subnet is too small for all addresses.
  const elements = before.elements
    .flatMap(({ id }) => design.elements[id] ?? [])
    .toSorted((a, b) => Number(isA(Address, b)) - Number(isA(Address, a)));
  const followers = elements.flatMap((element) => followersIn(element, before, moves));
  const leaving = new Set(followers.map(({ element, text }) => `${element.id} ${text}`));
  const staying = Object.values(design.elements).flatMap((element) =>
    textsOf(element).filter((text) => !leaving.has(`${element.id} ${text}`)),
  );
  const replacement = allocate(followers, staying);
  const changed = new Map<string, ElementBase>();
  for (const { element } of followers) {
    const own = followers.filter((follower) => follower.element === element);
    const next = new Map(own.map((follower) => [follower.text, replacement(follower)]));
    changed.set(
      element.id,
      replaceTexts(element, (text) => next.get(text) ?? text),
    );
  }
  return putElements(design, [...changed.values()]);
}

function followersIn(element: ElementBase, before: DesignIndex, moves: readonly Move[]): Follower[] {
  const old = before.get(element.id);
  if (!old || isA(Network, element) || isA(Subnet, element)) return [];
  const unchanged = new Set(textsOf(old));
  return textsOf(element).flatMap((text) => {
    const move = moves.find((candidate) => belongsTo(candidate.old, text, element, before));
    if (!move || !unchanged.has(text)) return [];
    const isUsable = isInSubnet(text, move.cidr) && reservedAddressType(text, move.cidr) === undefined;
    return isUsable ? [] : [{ element, text, move }];
  });
}

function belongsTo(network: Network | Subnet, text: string, element: ElementBase, index: DesignIndex): boolean {
  if (text !== network.cidr && !isInSubnet(text, network.cidr)) return false;
  const networkId = fieldValue(element, 'networkId');
  if (networkId !== undefined) return networkId === (isA(Subnet, network) ? network.networkId : network.id);
  // An element that names no network may belong to another one whose subnet is the same or narrower.
  const others = index.all(Network).flatMap(({ id, cidr }) => (id === network.id ? [] : [cidr]));
  if (others.includes(network.cidr)) return false;
  return text === network.cidr || narrowestSubnet(text, [network.cidr, ...others]) === network.cidr;
}

/** Chooses the new value of each address or subnet. Values that were equal within a network stay equal. */
function allocate(followers: readonly Follower[], staying: readonly string[]): (follower: Follower) => string {
  const taken = new Set(staying.flatMap((text) => canonicalIp(text) ?? []));
  const isFree = (address: string): boolean => !taken.has(canonicalIp(address) ?? address);
  const keyOf = ({ move, text }: Follower): string => `${move.old.id} ${text}`;
  const chosen = new Map<string, string>();
  const assign = (choose: (follower: Follower) => string | undefined): void => {
    for (const follower of followers) {
      const next = chosen.has(keyOf(follower)) ? undefined : choose(follower);
      if (next === undefined) continue;
      chosen.set(keyOf(follower), next);
      taken.add(canonicalIp(next) ?? next);
    }
  };
  assign(({ text, move }) => {
    if (text === move.old.cidr) return move.cidr;
    const sameHost = translateAddress(move.cidr, text, move.old.cidr);
    return sameHost !== undefined && isFree(sameHost) ? sameHost : undefined;
  });
  // The first address is left to a router, unless the subnet is a point-to-point link.
  assign(({ move }) => nextAddress(move.cidr, isFree, countFreeHosts(move.cidr) > 2 ? 2 : 0));
  return (follower) => chosen.get(keyOf(follower)) ?? follower.text;
}

/** The texts in the fields and lists of an element, without its note. */
function textsOf(element: ElementBase): string[] {
  const values = Object.entries(element).flatMap(([field, value]: [string, unknown]) =>
    field === 'note' ? [] : value,
  );
  return [...new Set(values.filter((value) => typeof value === 'string'))];
}

function replaceTexts(element: ElementBase, replace: (text: string) => string): ElementBase {
  const next = (value: unknown): unknown =>
    typeof value === 'string' ? replace(value) : Array.isArray(value) ? value.map(next) : value;
  const entries = Object.entries(element).map(([field, value]: [string, unknown]) => [field, next(value)] as const);
  return { ...element, ...Object.fromEntries(entries) };
}

import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isInSubnet, parseSubnet, subnetAround } from '#core/network/subnet.ts';
import { Address, Network, openNetworks, subnetFormat, subnetOf } from '#kinds/common/index.ts';
import { NOTE, SUBNETS, textFor, type PlacedRow, type SheetColumn, type SheetValue } from './sheet.ts';

export interface PlacedAddresses {
  readonly rows: readonly PlacedRow[];
  /** With the target that each column of addresses turned out to have. */
  readonly columns: readonly SheetColumn[];
  /** True if a column has one subnet for each site, which makes it one routed network. */
  readonly isSplitBySite: boolean;
}

interface Context {
  readonly index: DesignIndex;
  /** The server of each row, if the design has it. */
  readonly serverIds: readonly (string | undefined)[];
  /** The elements whose address Quorate made up. */
  readonly exampleIds: ReadonlySet<string>;
  readonly remarks: string[];
}

/** Loopback and link-local addresses, which inventory tools list too. They are in no network of a design. */
const LOCAL_ADDRESS = /^(?:127\.|169\.254\.|fe80:|::1$)/i;

/** What a network of the design can be for, if it takes the addresses of a column whose own network the design lacks. */
const STAND_INS: Readonly<Record<string, Network['purpose']>> = {
  'new storage': 'replication',
  'new replication': 'storage',
};

type Place = Pick<SheetValue, 'target' | 'subnet'>;

/**
 * Gives each address its network. A column fills the network that its title names, or else the client network. Its other subnets go to the networks
 * that have them, or to new ones, unless the user has chosen one network for the column.
 */
export function placeAddresses(
  rows: readonly PlacedRow[],
  sheetColumns: readonly SheetColumn[],
  { index, serverIds, exampleIds, remarks }: Context,
): PlacedAddresses {
  const networks = index.all(Network);
  const real = index.all(Address).filter(({ id }) => !exampleIds.has(id));
  const realSubnets = [...groupBy(real, (one) => subnetOf(one, index))];
  const taken = new Set(real.map(({ networkId }) => networkId));
  const claimed = new Set(sheetColumns.map(({ target }) => target));
  const [places, bySubnet] = [new Map<SheetValue, Place>(), new Map<string, Place>()];
  let isSplitBySite = false;

  const columns = sheetColumns.map((column, at): SheetColumn => {
    const isNamed = column.target !== SUBNETS;
    const usual = networks.find(({ purpose }) => networks.length === 1 || purpose === 'client')?.id;
    // Storage that is added to the hosts of a sheet uses its storage or replication network, so the storage of a template does too.
    const standIn =
      column.basis === 'choice'
        ? undefined
        : openNetworks(index).find(
            ({ id, purpose }) => purpose === STAND_INS[column.target] && !claimed.has(id) && !taken.has(id),
          );
    const main = isNamed
      ? (standIn?.id ?? column.target)
      : usual !== undefined && !claimed.has(usual)
        ? usual
        : 'new client';
    const purpose = purposeOf(main, index);
    if (purpose === undefined) return column;
    claimed.add(main);
    const all = rows.flatMap((row, nth) =>
      row.values.flatMap((value) => (value.at === at ? { value, site: textFor(row, 'site'), nth } : [])),
    );
    const entries = all.filter(({ value }) => !LOCAL_ADDRESS.test(value.text));
    const groups = groupBy(entries, ({ value }) =>
      subnetOfText(
        value.text,
        realSubnets.map(([one]) => one?.cidr),
      ),
    );
    const subnets = [...groups.keys()].filter((cidr) => cidr !== undefined);
    const sites = subnets.map((cidr) => new Set(groups.get(cidr)?.map(({ site }) => site.toLowerCase())));
    const isRouted =
      subnets.length > 1 &&
      sites.every((own) => own.size === 1 && !own.has('')) &&
      new Set(sites.flatMap((own) => [...own])).size === subnets.length &&
      new Set(subnets.map((cidr) => parseSubnet(cidr)?.prefix)).size === 1;
    isSplitBySite ||= isRouted;
    const mainPlace = { target: main, subnet: main.startsWith('new ') ? `column ${at}` : undefined };
    const hasMain = ({ nth }: { readonly nth: number }): boolean =>
      index.by(Address, 'serverId', serverIds[nth] ?? '').some(({ networkId }) => networkId === main);
    let isMainFree = !taken.has(main) && !entries.some(hasMain);
    for (const cidr of subnets) {
      const group = groups.get(cidr) ?? [];
      const isMain = isRouted || (isNamed && (column.basis === 'choice' || group.some(hasMain)));
      const knownId = realSubnets.find(([one]) => one?.cidr === cidr)?.[1][0]?.networkId;
      const known = isMain
        ? mainPlace
        : (bySubnet.get(cidr) ?? (knownId === undefined ? undefined : { target: knownId }));
      const place =
        known ?? (isMainFree || group.some(hasMain) ? mainPlace : { target: `new ${purpose}`, subnet: cidr });
      isMainFree &&= place !== mainPlace;
      bySubnet.set(cidr, place);
      for (const { value } of group) places.set(value, place);
    }
    // Text that is no address is reported in a cell of the column's first network.
    const [first = mainPlace, ...others] = new Set(entries.flatMap(({ value }) => places.get(value) ?? []));
    for (const { value } of groups.get(undefined) ?? []) places.set(value, first);
    if (isRouted) remarks.push(`Column “${column.title}” has a subnet for each site. They become one routed network.`);
    if (others.length === 0) return { ...column, target: first.target ?? main };
    const shown = subnets.length > 6 ? [...subnets.slice(0, 5), '…'] : subnets;
    remarks.push(`Column “${column.title}” fills ${others.length + 1} networks: ${shown.join(', ')}.`);
    return { ...column, target: SUBNETS };
  });

  const surplus = new Set<string | undefined>();
  const placed = rows.map(({ line, values }) => {
    const filled = new Map<string, string>();
    return {
      line,
      values: values.flatMap((value) => {
        const one = { ...value, ...places.get(value) };
        const key = `${one.target} ${one.subnet}`;
        if (filled.get(key) === one.text) return [];
        if ((filled.has(key) || LOCAL_ADDRESS.test(one.text)) && one.target !== NOTE) {
          surplus.add(columns[one.at]?.title);
          return { ...one, target: NOTE };
        }
        filled.set(key, one.text);
        return one;
      }),
    };
  });
  for (const title of surplus)
    remarks.push(
      `Column “${title}” has local addresses, or second values for one network or field. They are kept in the notes of their servers.`,
    );
  const kept = placed.flatMap(({ values }, nth) => addressesLeftBehind(values, serverIds[nth] ?? '', index));
  if (kept.length > 0)
    remarks.push(`These addresses are not in the sheet, and stay until you delete them: ${kept.join(', ')}.`);
  return { rows: placed, columns, isSplitBySite };
}

/** The addresses that a server may have moved away from: its row has none in their network, but one in another network of that purpose. */
function addressesLeftBehind(values: readonly SheetValue[], serverId: string, index: DesignIndex): readonly string[] {
  const own = index.by(Address, 'serverId', serverId);
  const gained = values.flatMap(({ target }) =>
    own.some(({ networkId }) => networkId === target) ? [] : purposeOf(target, index),
  );
  return own
    .filter(
      ({ networkId }) =>
        gained.includes(purposeOf(networkId, index)) && values.every(({ target }) => target !== networkId),
    )
    .map(({ ip }) => `${ip} of ${index.get(serverId)?.name}`);
}

/** Undefined for a target that is not a network. */
function purposeOf(target: string | undefined, index: DesignIndex): string | undefined {
  return index.find(Network, target)?.purpose ?? /^new (\w+)$/.exec(target ?? '')?.[1];
}

/** The subnet that an address states, or the known one that has it, or else its /24 or /64. Undefined for any other text. */
function subnetOfText(text: string, known: readonly (string | undefined)[]): string | undefined {
  const [address = '', prefix] = subnetFormat(text).text.split('/');
  if (prefix !== undefined) return subnetAround(address, Number(prefix));
  return (
    known.find((cidr) => isInSubnet(address, cidr ?? '')) ?? subnetAround(address, address.includes(':') ? 64 : 24)
  );
}

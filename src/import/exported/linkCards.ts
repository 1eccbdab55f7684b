import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { isReplicationLabel } from '../dotFacts.ts';
import type { ImportProblem } from '../draft.ts';
import { MAX_DOT_EDGES } from '../limits.ts';
import { detailOf, type DrawnLink, type DrawnPart } from './drawnTopology.ts';
import { visibleEdges, type EdgeEnd, type VisibleEdge } from './graphParts.ts';
import { plainText, type TableRow } from './readCardTable.ts';

/** A machine, switch, volume or network in the workbench style. Collapsed clients share a node. */
export interface Card {
  readonly node: string;
  readonly subgraphs: readonly string[];
  /** Identifies the cards that are drawn side by side. */
  readonly block: string;
  readonly part: DrawnPart;
  /** The rows that state an address, a number of paths, or the network of a switch. */
  readonly facts: TableRow[];
  /** The other rows, by port, without standbys. */
  readonly rows: Map<string, DrawnPart>;
}

/** A connection between two cards. An edge that ends at a frame represents one connection per card in the frame. */
interface Connection {
  readonly edge: VisibleEdge;
  readonly from: Card;
  readonly to: Card;
}

interface Linking {
  readonly cards: readonly Card[];
  /** The connections of a card, each oriented to start at that card. */
  connectionsOf(card: Card): readonly Connection[];
  readonly links: DrawnLink[];
  readonly problems: ImportProblem[];
}

/**
 * Derives the links between drawn parts from table rows and edges. Most appear twice, as a row that names the other part and as an edge; any
 * disagreement after a manual edit is reported. `networks` are named only in rows.
 */
export function linkCards(
  graph: DotGraph,
  cards: readonly Card[],
): Pick<Linking, 'links' | 'problems'> & { readonly networks: readonly DrawnPart[] } {
  const [links, problems]: [DrawnLink[], ImportProblem[]] = [[], []];
  const byNode = groupBy(cards, (card) => card.node);
  const framed = groupBy(
    cards
      .filter(({ part }) => part.role !== 'network')
      .flatMap((card) => card.subgraphs.map((name) => ({ name, card }))),
    ({ name }) => name,
  );
  const cardsAt = ({ node, border }: EdgeEnd): readonly Card[] =>
    framed.get(border)?.map(({ card }) => card) ?? byNode.get(node) ?? [];
  const connections: Connection[] = [];
  for (const edge of visibleEdges(graph)) {
    const [starts, ends] = [cardsAt(edge.from), cardsAt(edge.to)];
    const count = starts.length * ends.length;
    const link = /\d$/.test(edge.from.port) || /\d$/.test(edge.to.port) ? linkRows(edge, starts[0], ends[0]) : 'cards';
    if (link === undefined || count === 0) {
      problems.push({
        place: edge.place,
        message: 'The edge ends at a card or row that is not drawn. It was not imported.',
      });
    } else if (link !== 'cards') links.push(link);
    else if (connections.length + count > 10 * MAX_DOT_EDGES) {
      problems.push({ place: edge.place, message: 'The edge represents too many connections. It was not imported.' });
    } else for (const from of starts) for (const to of ends) connections.push({ edge, from, to });
  }
  const turned = connections.map(({ edge, from, to }) => ({ edge, from: to, to: from }));
  const byCard = groupBy([...connections, ...turned], ({ from }) => from);
  const linking: Linking = { cards, connectionsOf: (card) => byCard.get(card) ?? [], links, problems };

  const networks = linkAddresses(linking);
  for (const card of cards) linkPaths(card, linking);
  const usedCards = linkUses(linking);
  for (const connection of connections) linkRest(connection, usedCards, linking);
  return { links, problems, networks };
}

function linkRows(edge: VisibleEdge, start: Card | undefined, end: Card | undefined): DrawnLink | undefined {
  const [from, to] = [start?.rows.get(edge.from.port), end?.rows.get(edge.to.port)];
  if (!from || !to) return undefined;
  const label = plainText(edge.label);
  const link = { from, to, label, place: edge.place, isTwoWay: edge.heads === 'both' };
  if (edge.heads === 'none') {
    const isReversed = from.details.includes('diskless');
    return { ...link, ...(isReversed && { from: to, to: from }), meaning: 'line', label: 'Tiebreaker' };
  }
  return { ...link, meaning: link.isTwoWay && !isReplicationLabel(label) ? 'mirror' : 'replication' };
}

function linkAddresses({ cards, connectionsOf, links, problems }: Linking): DrawnPart[] {
  const buses = groupBy(
    cards.map(({ part }) => part).filter(({ role }) => role === 'network'),
    ({ name }) => name,
  );
  const named = new Map<string, DrawnPart>();
  // The cable to an iSCSI switch also connects a server to the network of that switch.
  const networksAt = ({ from, to: { part, facts } }: Connection): DrawnPart[] =>
    from.part.role === 'server' && part.role === 'switch'
      ? facts.map(({ label: name, details }) => {
          const key = [name, ...details].join(' · ');
          const network = named.get(key) ?? { role: 'network', name, place: part.place, details, within: [] };
          named.set(key, network);
          return network;
        })
      : [part].filter(({ role }) => role === 'network');
  for (const card of cards.filter(({ part }) => part.role !== 'network')) {
    const { part: to } = card;
    const lines = connectionsOf(card).flatMap((one) => networksAt(one).map((bus) => ({ edge: one.edge, bus })));
    const stated = new Set<DrawnPart>();
    for (const { label, details } of card.facts.filter((fact) => isIpAddress(fact.label))) {
      const [name = '', ...options] = details;
      const place = `${to.place}, row "${label}"`;
      const connected = lines.find(({ bus }) => bus.name === name)?.bus;
      if (!connected && buses.size > 0) {
        problems.push({ place, message: `No edge leads to a network named "${name}". The row was used.` });
      }
      const from = connected ??
        buses.get(name)?.[0] ??
        named.get(name) ?? { role: 'network', name, place, details: [], within: [] };
      if (!connected && !buses.has(name)) named.set(name, from);
      stated.add(from);
      links.push({ meaning: 'line', from, to, label: [label, ...options].join(', '), place });
    }
    for (const { edge, bus } of lines) {
      if (!stated.has(bus)) links.push({ meaning: 'line', from: bus, to, label: '', place: edge.place });
      stated.add(bus);
    }
  }
  return [...named.values()];
}

function linkPaths(card: Card, { connectionsOf, links, problems }: Linking): void {
  if (card.part.role !== 'server') return;
  const facts = new Set(card.facts.filter((fact) => !isIpAddress(fact.label)));
  for (const { edge, to } of connectionsOf(card).filter((one) => one.to.part.role === 'switch')) {
    const fact = [...facts].find(({ details }) => details[0] === `via ${to.part.name}`);
    if (fact) facts.delete(fact);
    else
      problems.push({
        place: edge.place,
        message: `No row of ${card.part.name} lists paths via ${to.part.name}. The edge was used.`,
      });
    links.push({ meaning: 'line', from: card.part, to: to.part, label: fact?.label ?? '', place: edge.place });
  }
  for (const { label, details } of facts) {
    const message = `No edge matches "${[label, ...details].join(' ')}". These paths were not imported.`;
    problems.push({ place: card.part.place, message });
  }
}

interface Target {
  readonly card: Card;
  readonly part: DrawnPart;
}

/** The names by which a row can refer to this part after the word "on", such as "Volume data". */
function namesOf(part: DrawnPart, card: Card): string[] {
  if (part.role === 'volume') return [`Volume ${part.name}`];
  if (part.role === 'mount') return [detailOf(part, /^\/.*/) ?? part.name];
  if (part.role === 'export') {
    const servers = [...card.rows.values()].filter(({ role }) => role === 'nfs-server');
    return [
      card.part.role === 'filer' ? card.part.hostName : undefined,
      ...servers.map(({ details }) => details[0]),
    ].flatMap((host) => (host === undefined ? [] : [`${host}:`]));
  }
  return ['disk', 'layer', 'lun'].includes(part.role) ? [detailOf(part, /^DRBD .*/) ?? part.name] : [];
}

/** Links each row to the part named after "on" in its text. Returns, for each card, the other cards that its rows use. */
function linkUses(linking: Linking): ReadonlyMap<Card, ReadonlySet<Card>> {
  const { cards, links, problems } = linking;
  const targets = groupBy(
    cards.flatMap((card) =>
      [card.part, ...card.rows.values()].flatMap((part) => namesOf(part, card).map((name) => ({ name, card, part }))),
    ),
    ({ name }) => name,
  );
  const claimed = new Set<DrawnPart>();
  const usedCards = new Map(cards.map((card) => [card, new Set<Card>()]));
  for (const card of cards) {
    for (const from of card.rows.values()) {
      const name = detailOf(from, /^on (.+)/);
      if (name === undefined) continue;
      const { place } = from;
      const named =
        targets.get(name) ??
        narrow(targets.get(name.replace(/:.*/, ':')) ?? [], ({ part }) => name.endsWith(`:${part.name}`));
      const reachable = named.filter(
        ({ card: other, part }) => part !== from && (other === card || !/^(disk|layer|mount)$/.test(part.role)),
      );
      const candidates = narrow(reachable, (target) => isConnected(card, target.card, linking));
      const [target] = narrow(
        narrow(candidates, ({ part }) => part.details.length < 2),
        ({ part }) => !claimed.has(part),
      );
      if (!target) {
        problems.push({
          place,
          message: `The row is on "${name}", which is not drawn. It was imported without storage.`,
        });
        continue;
      }
      if (candidates.length > 1) {
        problems.push({
          place,
          message: `"${name}" is ambiguous: ${candidates.length} rows match. The first unused one was assumed.`,
        });
      }
      const doubt = doubtAbout(from, card, target, linking);
      if (doubt !== undefined)
        problems.push({ place, message: `The row is on "${name}", but ${doubt}. The row was used.` });
      claimed.add(target.part);
      usedCards.get(card)?.add(target.card);
      links.push({ meaning: 'use', from, to: target.part, label: name, place });
    }
  }
  return usedCards;
}

/** The items that pass the test, or all of them if none does. */
function narrow<T>(items: readonly T[], test: (item: T) => boolean): readonly T[] {
  const passing = items.filter(test);
  return passing.length > 0 ? passing : items;
}

/** True if two cards are in one block or already connected by lines, directly or through a switch. Quorate draws no arrow then. */
function isConnected(card: Card, other: Card, { connectionsOf }: Linking): boolean {
  const leadsThere = ({ to }: Connection): boolean => to === other;
  const own = connectionsOf(card);
  return (
    card.block === other.block ||
    own.some(leadsThere) ||
    own.some(({ to }) => to.part.role === 'switch' && connectionsOf(to).some(leadsThere))
  );
}

function doubtAbout(row: DrawnPart, card: Card, target: Target, linking: Linking): string | undefined {
  if (!isConnected(card, target.card, linking)) return 'no edge leads there';
  const labels = linking
    .connectionsOf(card)
    .filter(({ edge, to }) => to === target.card && edge.heads === 'forward' && edge.label !== '')
    .flatMap(({ edge }) => edge.label.split('\\n').map(plainText));
  const [path = ''] = namesOf(row, card);
  const isListed = labels.some((label) => label === path || /^and \d+ more$/.test(label));
  return row.role !== 'mount' || labels.length === 0 || isListed ? undefined : `the edge does not list ${path}`;
}

/** Creates links for the edges that have no matching row. Edges that no element kind imports are reported later. */
function linkRest(
  { edge, from, to }: Connection,
  usedCards: ReadonlyMap<Card, ReadonlySet<Card>>,
  { links }: Linking,
): void {
  const roles = [from.part.role, to.part.role];
  if (roles.includes('network') || (roles.includes('server') && roles.includes('switch'))) return;
  const link = {
    from: from.part,
    to: to.part,
    label: plainText(edge.label),
    place: edge.place,
    ...(edge.from.border + edge.to.border === '' && { source: edge.source }),
  };
  const devices = link.label === 'quorum vote' ? [...from.rows.values()].filter(({ role }) => role === 'quorum') : [];
  if (edge.heads !== 'forward') links.push({ ...link, meaning: 'line' });
  else if (devices.length > 0)
    links.push(...devices.map((device) => ({ ...link, meaning: 'use' as const, from: device })));
  else if (usedCards.get(from)?.has(to) !== true) links.push({ ...link, meaning: 'use' });
}

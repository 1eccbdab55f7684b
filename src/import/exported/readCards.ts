import { createDisjointSets } from '#core/model/disjointSets.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { HTML_LABEL } from '#formats/dot/dotAst.ts';
import type { DotEdge, DotGraph, DotNode, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { isInvisible } from '../dotFacts.ts';
import type { ImportProblem } from '../draft.ts';
import { MAX_DOT_NODES } from '../limits.ts';
import { framePlace } from '../sketch/sketch.ts';
import { detailOf, type DrawnPart, type DrawnTopology, type PartRole } from './drawnTopology.ts';
import { edgeLabelOf, nestingOf } from './graphParts.ts';
import { linkCards, type Card } from './linkCards.ts';
import { expandClients, plainText, readCardTable, type CardTable, type TableRow } from './readCardTable.ts';

const STANDBY = /^(standby|unavailable)$/;
const STATE =
  /^(active|passive|failed|fenced|cut off|running|stopped|standby|unavailable|read-write|read-only|no access)$/;
const SERVICE_DETAIL = /^(on|LV|LUN|with|apart from|after|needs|failover by) |^live migration$/;

/** Reads a Quorate DOT file in the workbench style, where each machine is a table with one row per component. */
export function readCards(source: DotGraph): DrawnTopology {
  const graph = withNetworkNodes(source);
  const nesting = nestingOf(graph);
  const outlines = nestingOf(graph, () => true).nodes;
  const frames = createFrames();
  const blockOf = findBlocks(source);
  const problems: ImportProblem[] = [];
  const isCompact = isOverview(graph);
  if (isCompact)
    problems.push({
      place: 'the whole graph',
      message: 'The graph shows no disks or mounts, so no storage was imported.',
    });
  const rows: PlacedRow[] = [];
  const cards: Card[] = [];
  for (const node of graph.nodes.filter(({ attributes }) => !isInvisible(attributes))) {
    const around = nesting.nodes.get(node.name) ?? [];
    const table = readCardTable(node.attributes[HTML_LABEL] ?? '');
    const block = blockOf(node.name);
    const tables = table ? expandClients(table, MAX_DOT_NODES - cards.length - rows.length) : [undefined];
    for (const one of tables) {
      const within = frames.around(around, one?.frames ?? [], block);
      const part = one ? cardPart(node, one, within) : plainPart(node, within);
      const card: Card = {
        node: node.name,
        subgraphs: (outlines.get(node.name) ?? []).map(({ name }) => name),
        block,
        part,
        facts: [],
        rows: new Map(),
      };
      cards.push(card);
      for (const row of (one?.rows ?? []).filter((own) => !isNetworkPort(own))) {
        const role = rowRole(row, part);
        if (role === undefined) card.facts.push(row);
        else
          for (const label of isCompact ? row.label.split(', ') : [row.label])
            rows.push({ card, row: { ...row, label }, role });
      }
    }
  }
  // A location can hold only boxes.
  for (const [subgraph, around] of nesting.clusters) frames.around([subgraph, ...around], [], '');
  const rowParts = placeRows(rows, problems);
  const linked = linkCards(graph, cards);
  return {
    name: graph.name,
    direction: 'TB',
    titles: 'names',
    parts: [...frames.all(), ...cards.map(({ part }) => part), ...linked.networks, ...rowParts],
    links: linked.links,
    problems: [...problems, ...linked.problems],
  };
}

/** In the overview, a card has at most one row, which lists its services. */
function isOverview({ nodes }: DotGraph): boolean {
  return nodes.every(({ attributes }) => !/port="(?!service0"|below_)/.test(attributes[HTML_LABEL] ?? ''));
}

/** Replaces each chain of lines between address rows by a node for its network, and an edge from each card to that node. */
function withNetworkNodes(graph: DotGraph): DotGraph {
  const isNetwork = ({ attributes }: DotEdge): boolean =>
    !isInvisible(attributes) && ['tailport', 'headport'].every((end) => /^fact\d/.test(attributes[end] ?? ''));
  const lines = graph.edges.filter(isNetwork);
  const labelOf = (line: DotEdge): string => edgeLabelOf(line) || 'network';
  const { join, find } = createDisjointSets();
  for (const line of lines) join(`${labelOf(line)} at ${line.tail}`, `${labelOf(line)} at ${line.head}`);
  const chains = [...groupBy(lines, (line) => find(`${labelOf(line)} at ${line.tail}`))];
  const nodes = chains.map(([name, [first]]) => ({ name, attributes: { class: 'network', label: labelOf(first) } }));
  const edges = chains.flatMap(([head, own]) =>
    [...new Set(own.flatMap((line) => [line.tail, line.head]))].map((tail) => ({
      tail,
      head,
      attributes: { dir: 'none' },
    })),
  );
  return {
    ...graph,
    nodes: [...graph.nodes, ...nodes],
    edges: [...graph.edges.filter((edge) => !isNetwork(edge)), ...edges],
  };
}

/** Where the address is hidden, the line of a network ends at a row that only names the network. */
function isNetworkPort({ port, label, details }: TableRow): boolean {
  return port.startsWith('fact') && !isIpAddress(label) && details.join() === 'network';
}

/** Returns a function that maps a node to its block of side-by-side cards. Such cards are chained by edges between rows or invisible edges. */
function findBlocks(graph: DotGraph): (node: string) => string {
  const { join, find } = createDisjointSets();
  for (const { tail, head, attributes } of graph.edges) {
    if (isInvisible(attributes) || 'headport' in attributes) join(tail, head);
  }
  return find;
}

interface Frames {
  /** The frames around a card, innermost first. */
  around(subgraphs: readonly DotSubgraph[], tableTitles: readonly string[], block: string): DrawnPart[];
  all(): Iterable<DrawnPart>;
}

/** A frame is drawn in several pieces if its cards are not adjacent. All pieces map to the same part. */
function createFrames(): Frames {
  const known = new Map<string, DrawnPart & { readonly aliases: string[] }>();
  return {
    all: () => known.values(),
    around: (subgraphs, tableTitles, block) => {
      const drawn = subgraphs.toReversed().filter(({ name }) => !name.endsWith('~peers'));
      const pieces = [
        ...drawn.map(({ name, attributes }) => ({
          title: plainText(attributes['label'] ?? ''),
          isSite: /dashed/.test(attributes['style'] ?? ''),
          owner: name,
        })),
        ...tableTitles.map((title) => ({
          title,
          isSite: !/\b(Pacemaker|drbd-reactor)\b|gluster/i.test(title),
          owner: block,
        })),
      ];
      let within: DrawnPart[] = [];
      for (const { title, isSite, owner } of pieces) {
        const frame = readFrameTitle(plainText(title.replace(/ \(failed\)$/, '')), isSite);
        const sites = within.filter(({ role }) => role === 'site');
        const key = JSON.stringify([frame, isSite ? sites.map(({ name }) => name) : owner]);
        const part = known.get(key) ?? { ...frame, place: `frame "${title}"`, within: sites, aliases: [] };
        if (owner !== block && !part.aliases.includes(framePlace(owner))) part.aliases.push(framePlace(owner));
        known.set(key, part);
        within = [part, ...within];
      }
      return within;
    },
  };
}

function readFrameTitle(title: string, isSite: boolean): Pick<DrawnPart, 'role' | 'name' | 'details'> {
  if (isSite) return { role: 'site', name: title, details: [] };
  const { name, manager } =
    (
      /^(?<manager>Pacemaker|drbd-reactor) cluster (?<name>.*)$/.exec(title) ??
      /^(?<name>.*) \((?<manager>Pacemaker|drbd-reactor)\)$/.exec(title)
    )?.groups ?? {};
  if (name !== undefined && manager !== undefined) return { role: 'cluster', name, details: [manager] };
  return {
    role: /gluster/i.test(title) ? 'pool' : 'unknown',
    name: title.replace(/^GlusterFS pool /, ''),
    details: [],
  };
}

function cardPart(node: DotNode, { title, subtitles }: CardTable, within: readonly DrawnPart[]): DrawnPart {
  const details = subtitles.filter((text) => !STATE.test(text));
  const part = { name: title, place: `node "${node.name}"`, details, within };
  const has = (pattern: RegExp): boolean => detailOf(part, pattern) !== undefined;
  // Without the attribute, as in earlier releases, the title is the hostname and the name is below it.
  const namesOf = (other = title): Pick<DrawnPart, 'name' | 'hostName'> =>
    node.attributes['heading'] === 'name' ? { name: title, hostName: other } : { name: other, hostName: title };
  switch (node.attributes['class']) {
    case 'server':
      return has(/^\d+ identical clients$/)
        ? { ...part, role: 'unknown' }
        : { ...part, role: 'server', ...namesOf(details[0]) };
    case 'storage':
      return has(/^(iSCSI|Fibre Channel)$/)
        ? { ...part, role: 'array' }
        : { ...part, role: 'filer', ...namesOf(details.find((text) => !/^\d heads?$/.test(text))) };
    case 'fabric':
      return details.length > 0
        ? { ...part, role: 'volume', name: title.replace(/^Volume /, '') }
        : { ...part, role: 'switch' };
    default:
      return { ...part, role: has(/^no servers$/) ? 'site' : 'unknown' };
  }
}

/** Creates the part for a node that is not a table. In this diagram style, only networks are drawn that way. */
function plainPart({ name: node, attributes }: DotNode, within: readonly DrawnPart[]): DrawnPart {
  const [name = '', ...details] = (attributes['label'] ?? node).split(' · ').map(plainText);
  return {
    role: attributes['class'] === 'network' || attributes['shape'] === 'underline' ? 'network' : 'unknown',
    name,
    place: `node "${node}"`,
    details,
    within,
  };
}

/** The role of the part that a row represents. Undefined if the row only shows an address, the paths through a switch, or a switch's network. */
function rowRole(row: TableRow, card: DrawnPart): PartRole | undefined {
  const has = (pattern: RegExp): boolean => detailOf(row, pattern) !== undefined;
  switch (row.port.replace(/\d+$/, '')) {
    case 'fact':
      if (has(/^(power feed|switch|hypervisor|enclosure)$/)) return 'failure-domain';
      if (card.role === 'array') return 'controller';
      if (card.role === 'switch') return undefined;
      if (/fencing$/i.test(row.label)) return 'fence';
      return isIpAddress(row.label) || /^\d+ paths?$/.test(row.label) ? undefined : 'unknown';
    case 'service':
      if (has(/^VIP$/)) return 'address';
      if (has(/^quorum device$/)) return 'quorum';
      return row.details.some((text) => !STATE.test(text) && !SERVICE_DETAIL.test(text)) ? 'nfs-server' : 'service';
    case 'mount':
      return has(/^NFS \d/) ? 'export' : 'mount';
    case 'disk':
      if (card.role === 'array') return 'lun';
      return has(/^on |^diskless$/) || /^DRBD \S+$/.test(row.label) ? 'layer' : 'disk';
    default:
      return 'unknown';
  }
}

interface PlacedRow {
  readonly card: Card;
  readonly row: TableRow;
  readonly role: PartRole;
}

/** Creates a part for each row. A standby row is merged into the part of the active row with the same text. */
function placeRows(rows: readonly PlacedRow[], problems: ImportProblem[]): DrawnPart[] {
  const isStandby = ({ row }: PlacedRow): boolean => STANDBY.test(row.details.at(-1) ?? '');
  const textOf = ({ row, role }: PlacedRow): string =>
    JSON.stringify([role, row.label, row.details.filter((text) => !STATE.test(text))]);
  const parts = new Map<PlacedRow, DrawnPart & { readonly standbys: DrawnPart[] }>();
  const addPart = (placed: PlacedRow): DrawnPart => {
    const { card, row, role } = placed;
    const { part: host } = card;
    const place = `${host.place}, row "${row.label}"`;
    const details = row.details.filter((text) => !STATE.test(text));
    const part = { role, name: row.label, place, details, within: [host, ...host.within], standbys: [] };
    parts.set(placed, part);
    card.rows.set(card.rows.has(row.port) ? `${row.port} ${card.rows.size}` : row.port, part);
    return part;
  };
  for (const placed of rows) if (!isStandby(placed)) addPart(placed);
  for (const alike of groupBy(rows, textOf).values()) {
    const active = alike.filter((placed) => !isStandby(placed));
    for (const placed of alike.filter(isStandby)) {
      const others = active.filter(({ card }) => card !== placed.card);
      const peers = others.filter(({ card }) => card.block === placed.card.block);
      const main = peers.find(({ row }) => row.port === placed.row.port) ?? peers[0] ?? others[0];
      if (main) parts.get(main)?.standbys.push(placed.card.part);
      else {
        active.push(placed);
        const message =
          'The row is a standby, but no server has the same row as active. It was imported as active here.';
        problems.push({ place: addPart(placed).place, message });
      }
    }
  }
  return [...parts.values()];
}

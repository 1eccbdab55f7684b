import { groupBy } from '#core/model/groupBy.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { DotEdge, DotGraph, DotNode, DotSubgraph } from '#formats/dot/dotGraph.ts';
import { dotText } from '#formats/dot/dotText.ts';
import { labelLines } from '#formats/dot/labelLines.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { MAX_DOT_EDGES, MAX_DOT_NODES } from '../limits.ts';
import { isInvisible } from '../dotFacts.ts';
import { classesOf, isMarked } from '../ownClasses.ts';
import { nestingOf, visibleEdges, type EdgeEnd, type VisibleEdge } from './graphParts.ts';

/** One element in a node of the picture. */
interface Item {
  /** The name of its own node. */
  readonly id: string;
  readonly node: DotNode;
  readonly role: string;
  readonly name: string;
  readonly details: string[];
  /** The storage that its node names, and what it depends on. */
  readonly targets: readonly string[];
  /** The names of the frames around it, innermost first. */
  readonly around: readonly string[];
}

interface Picture {
  readonly items: readonly Item[];
  readonly edges: readonly VisibleEdge[];
  /** The items in the node or frame at the end of an edge. */
  at(end: EdgeEnd): readonly Item[];
  /** The servers at the end of an edge. */
  serversAt(end: EdgeEnd): readonly string[];
  /** Counts a list as work. All lists are empty once there is too much. */
  counted<T>(list: readonly T[] | undefined): readonly T[];
  readonly problems: Map<Item, string>;
}

/** A line at a frame stands for many, so a short graph could take any time. */
const MAX_STEPS = 5_000_000;

const STATE =
  /^(?:read-write|read-only|(?:copy, )?no access|standby|stopped|failed|offline|detached|outdated|inconsistent|unavailable|corrupted)$/;
const REMARKS = / · (?:Master|Slave|Standby|failed|fenced|unavailable|cut off)\b.*$/;

/**
 * Undoes what the Graphviz style does to keep a picture small. In the result, each element has its own node, and each relation an edge between
 * its real ends. A node lists the servers of its standby copies in `standbys`, and what contradicts it in `problem`.
 */
export function expandPicture(graph: DotGraph): Result<DotGraph, string> {
  let steps = 0;
  const counted = <T>(list: readonly T[] = []): readonly T[] =>
    steps > MAX_STEPS ? [] : ((steps += list.length + 1), list);
  const nesting = nestingOf(graph, () => true);
  const aroundOf = (name: string): string[] => nesting.nodes.get(name)?.map((frame) => frame.name) ?? [];
  const visible = graph.nodes.filter(({ attributes }) => !isInvisible(attributes));
  const names = new Set(visible.map(({ name }) => name));
  const copies = groupBy(visible, ({ attributes: { of = '' } }) => (names.has(of) ? of : undefined));
  // The bricks of a set name it.
  const originals = (copies.get(undefined) ?? []).filter(({ attributes }) => classesOf(attributes)[0] !== 'set');
  const items = originals.flatMap((node) => itemsOf(node, aroundOf(node.name), graph));
  const inNode = groupBy(items, ({ node }) => node.name);
  const inFrame = groupBy(
    items.flatMap((item) => item.around.map((frame) => ({ frame, item }))),
    ({ frame }) => frame,
  );
  const framesOf = (role: string): [DotSubgraph, readonly DotSubgraph[]][] =>
    [...nesting.clusters].filter(([frame]) => classesOf(frame.attributes)[0] === role);
  const servers = framesOf('server');
  const serversIn = groupBy(
    servers.flatMap(([server, around]) => [server, ...around].map(({ name }) => ({ name, server }))),
    ({ name }) => name,
  );
  const isCopy = ({ node, border }: EdgeEnd): boolean => border === '' && names.has(node) && !inNode.has(node);
  const picture: Picture = {
    items,
    edges: visibleEdges({ ...graph, edges: graph.edges.map(withoutSharing) }).filter(
      ({ from, to }) => !isCopy(from) && !isCopy(to),
    ),
    at: ({ node, border }) =>
      border === '' ? counted(inNode.get(node)) : counted(inFrame.get(border)).map(({ item }) => item),
    serversAt: ({ node, border }) =>
      counted(serversIn.get(border || (aroundOf(node)[0] ?? ''))).map(({ server }) => server.name),
    counted,
    problems: new Map(),
  };
  for (const [server] of servers) nameResources(server, picture);
  const sorts = groupBy(picture.edges, (edge) => sortOf(edge, picture));
  const edges = [
    ...(sorts.get('other') ?? []).flatMap((edge) => expandLine(edge, picture)),
    ...expandResources(sorts.get('spoke') ?? [], picture),
    ...expandUses(sorts.get('use') ?? [], picture, new Set(framesOf('pool').map(([{ name }]) => name))),
    ...expandNeeds(sorts.get('dependency') ?? [], picture, nesting.clusters.keys()),
  ];

  if (steps > MAX_STEPS || items.length > MAX_DOT_NODES || edges.length > 2 * MAX_DOT_EDGES)
    return fail('The groups and frames of the graph stand for too many elements or connections. Split the graph.');

  const hasStandbys = graph.attributes['class'] === 'modern';
  const standbysOf = groupBy(
    [...copies].flatMap(([of, own]) =>
      of === undefined ? [] : own.flatMap((copy) => itemsOf(copy, aroundOf(copy.name), graph)),
    ),
    ({ node, name }) => `${node.attributes['of']}\n${name}`,
  );
  const users = new Set(edges.flatMap(({ tail, attributes }) => (attributes['class'] === 'use' ? tail : [])));
  const toNode = (item: Item): DotNode => {
    const { id, node, role, name, details } = item;
    if (isMarked(node)) return node;
    const { 'label:html': _html, ...attributes } = node.attributes;
    // Without any mount, a service uses its storage as a raw volume.
    const raw = role === 'service' && graph.attributes['mounts'] === 'none' ? ['raw'] : [];
    const standbys = standbysOf.get(`${node.name}\n${name}`)?.map(({ around }) => around[0]) ?? [];
    return {
      name: id,
      attributes: {
        ...attributes,
        class: role === 'disk' && (users.has(id) || details.includes('diskless')) ? 'layer' : role,
        label: dotText([name, ...details, ...raw].join('\n')),
        ...(hasStandbys && role !== 'address' && { standbys: standbys.join('\n') }),
        problem: picture.problems.get(item) ?? '',
      },
    };
  };
  // A node that is no element stays invisible, because a line to its frame may start or end there.
  const idsOf = (name: string): string[] =>
    inNode.get(name)?.flatMap(({ id, role }) => (role === 'resource' ? [] : id)) ?? [name];
  const toSubgraph = (subgraph: DotSubgraph): DotSubgraph => ({
    ...subgraph,
    attributes: nesting.clusters.has(subgraph) ? frameAttributes(subgraph, graph) : subgraph.attributes,
    nodes: subgraph.nodes.flatMap(idsOf),
    subgraphs: subgraph.subgraphs.map(toSubgraph),
  });
  return succeed({
    ...graph,
    nodes: [
      ...items.filter(({ role }) => role !== 'resource').map(toNode),
      ...graph.nodes.flatMap((node) =>
        inNode.has(node.name) ? [] : names.has(node.name) ? { name: node.name, attributes: { style: 'invis' } } : node,
      ),
    ],
    edges,
    subgraphs: graph.subgraphs.map(toSubgraph),
  });
}

function withoutSharing(edge: DotEdge): DotEdge {
  const { label = '', ...attributes } = edge.attributes;
  return label.trim() === 'each server' ? { ...edge, attributes } : edge;
}

function frameAttributes({ name, attributes }: DotSubgraph, graph: DotGraph): DotSubgraph['attributes'] {
  const { 'label:html': html, ...rest } = attributes;
  const title = labelLines(attributes, 'label', { name, graph: graph.name }).join(' ').trim().replace(REMARKS, '');
  const [role] = classesOf(attributes);
  return {
    ...rest,
    ...((html ?? rest['label']) !== undefined && { label: dotText(title) }),
    ...(role && { class: role }),
  };
}

/** The attribute `holds` lists the types in a node that has more than its class says. */
function itemsOf(node: DotNode, around: readonly string[], graph: DotGraph): Item[] {
  const { name: id, attributes } = node;
  const [first = '', ...lines] = labelLines({ label: '\\N', ...attributes }, 'label', { name: id, graph: graph.name });
  const [role = '', ...roles] = attributes['holds']?.split(' ') ?? classesOf(attributes).slice(0, 1);
  const targets: string[] = [];
  const itemOf = (text: string, own: string, at: number): Item => {
    return { id: at === 0 ? id : `${id}~${at + 1}`, node, role: own, name: text, details: [], targets, around };
  };
  const items = [itemOf(first, role, 0)];
  for (const text of isMarked(node) ? [] : lines) {
    if (/^\((?:needed by |server assumed)/.test(text)) continue;
    const isDetail = /^(?:failover by|for|\(needs) /.test(text);
    const next = isDetail ? undefined : roles.shift();
    if (next !== undefined) items.push(itemOf(text, next, items.length));
    else if (text.startsWith('on ') && role !== 'failure-domain') targets.push(text.slice(3));
    else if (role === 'resource') items.push(itemOf(text, role, items.length));
    else if (role === 'service' && isIpAddress(text)) items.push(itemOf(text, 'address', items.length));
    // A mount is read-only by its options, and other boxes as a result.
    else if (!STATE.test(text) || (role === 'mount' && text === 'read-only'))
      items.at(-1)?.details.push(text === 'tiebreaker, no data' ? 'diskless' : text);
  }
  return items;
}

/** The Kolab look names resources only in the title of their primary: "alice · Master for r0". */
function nameResources({ name, attributes }: DotSubgraph, { edges, at }: Picture): void {
  const [title = ''] = labelLines(attributes, 'label', { name, graph: '' });
  const names = / · Master for (?!\d+ of )([^·]+?)(?: · |$)/.exec(title)?.[1]?.split(', ') ?? [];
  const sources = names.length === 0 ? [] : edges.filter(({ source }) => source.attributes['class'] === 'replication');
  const disks = sources.flatMap(({ from }) => at(from)).filter(({ around }) => around[0] === name);
  if (disks.length === names.length && disks.every(({ details }) => details.length === 0))
    disks.forEach(({ details }, nth) => details.push(`DRBD ${names[nth]}`));
}

function sortOf(edge: VisibleEdge, { at }: Picture): 'spoke' | 'use' | 'dependency' | 'other' {
  const { from, to, heads, label, source } = edge;
  const [sort] = classesOf(source.attributes);
  if (sort === 'dependency') return sort;
  if (isMarked(source)) return 'other';
  if ([from, to].some((end) => end.border === '' && at(end)[0]?.role === 'resource')) return 'spoke';
  return sort === undefined && heads === 'forward' && label === '' ? 'use' : 'other';
}

function edgeOf(from: Item, to: Item, attributes: DotEdge['attributes']): DotEdge {
  return { tail: from.id, head: to.id, attributes };
}

/** A plain line at a frame of servers is a line at each of them, and that of a network to a group leads to its addresses. */
function expandLine({ from, to, heads, label, source }: VisibleEdge, { at, serversAt }: Picture): DotEdge[] {
  const changed = (more: DotEdge['attributes']): DotEdge => ({
    ...source,
    attributes: { ...source.attributes, ...more },
  });
  if (heads !== 'none' || isMarked(source)) return [source];
  if (classesOf(source.attributes)[0] === 'replication') return [changed({ dir: 'both' })];
  if ([from, to].some((end) => end.border === '' && at(end)[0]?.details.includes('diskless')))
    return [changed({ original: 'Tiebreaker' })];
  const addresses = to.border === '' ? at(to).filter(({ role }) => role === 'address') : [];
  if (addresses.length > 0 && at(from)[0]?.role === 'network')
    return addresses.map(({ id }) => ({ tail: from.node, head: id, attributes: source.attributes }));
  const [side, end] = from.border === '' ? (['lhead', to] as const) : (['ltail', from] as const);
  const servers = label === '' && end.border !== '' ? serversAt(end) : [];
  return servers.length === 0 ? [source] : servers.map((name) => changed({ [side]: name }));
}

/** The disks of a DRBD resource that has a box name it, and those of its primaries are writable. */
function expandResources(spokes: readonly VisibleEdge[], { at, counted, problems }: Picture): DotEdge[] {
  const isBox = (end: EdgeEnd): boolean => end.border === '' && at(end)[0]?.role === 'resource';
  const used = new Set<Item>();
  return [...groupBy(spokes, ({ from, to }) => (isBox(from) ? from : to).node).values()].flatMap((own) => {
    const ends = own.map(({ from, to }) => (isBox(from) ? to : from));
    const disksAt = [...groupBy(ends, ({ node, border }) => border || node).values()].map(([end]) =>
      at(end).filter(({ role }) => role === 'disk'),
    );
    return at(isBox(own[0].from) ? own[0].from : own[0].to).flatMap((resource) => {
      const [subject] = resource.name.split(' · ');
      const disks = counted(disksAt).flatMap((all) => {
        const free = counted(all).filter((one) => !used.has(one));
        const disk =
          free.find(({ name, details }) => name === subject || details[0] === subject) ??
          free.findLast(({ details }) => details.length === 0);
        if (disk) used.add(disk);
        return disk ?? [];
      });
      const isPrimary = ({ node }: Item): boolean => classesOf(node.attributes).includes('writable');
      const source = disks.find(isPrimary) ?? disks[0];
      if (source && !isPrimary(source)) problems.set(source, 'The graph shows no primary. This disk was used.');
      return disks.flatMap((disk): DotEdge[] => {
        if (!source || disk === source) return [];
        if (disk.details.includes('diskless')) return [edgeOf(source, disk, { label: 'Tiebreaker', dir: 'none' })];
        return [edgeOf(source, disk, { label: `${subject}, replication`, dir: isPrimary(disk) ? 'both' : 'forward' })];
      });
    });
  });
}

const STORAGE: ReadonlySet<string> = new Set(['disk', 'lun', 'volume', 'export', 'mount', 'service']);

/** All items of a node use what it names or points at. An address moves with the service that it is listed under. */
function expandUses(
  uses: readonly VisibleEdge[],
  { items, serversAt, counted, problems }: Picture,
  pools: ReadonlySet<string>,
): DotEdge[] {
  const byName = groupBy(
    items.filter(({ role }) => STORAGE.has(role)),
    ({ role, name, details }) => (role === 'disk' ? details[0] : undefined) ?? name,
  );
  const starting = groupBy(uses, ({ from }) => from.border || from.node);
  const explained = new Set<VisibleEdge>();
  const edges = [...groupBy(items, ({ node }) => node).values()].flatMap((own) => {
    const [first] = own;
    const direct = starting.get(first.node.name) ?? [];
    const outer = first.around.flatMap((frame) => counted(starting.get(frame)));
    const lines = [...direct, ...outer];
    const named = first.targets.flatMap((name) => {
      const namesakes = counted(byName.get(name)).filter(({ node }) => node !== first.node);
      // The bricks of a volume have its name too.
      const isVolume = namesakes.some(({ role }) => role === 'volume');
      const all = namesakes.filter(({ role }) => !isVolume || role !== 'disk');
      const lineTo = (item: Item): VisibleEdge | undefined =>
        counted(lines).find(({ to }) =>
          to.border === '' ? to.node === item.node.name : item.around.includes(to.border),
        );
      const isNear = ({ around }: Item): boolean => first.around.includes(around[0] ?? '');
      const target =
        all.find(({ around }) => around[0] === first.around[0]) ?? all.find(lineTo) ?? all.find(isNear) ?? all[0];
      const line = target && lineTo(target);
      if (line) explained.add(line);
      if (!target) problems.set(first, `It is on "${name}", which is not drawn.`);
      else if (!line && !isNear(target) && target.role !== 'lun')
        problems.set(first, `No edge leads to "${name}", which it names. The name was used.`);
      return target ? { tail: '', head: target.id, attributes: {} } : [];
    });
    // Without a box for the volume, the line of a server to a pool is that of its mounts.
    const isOpen = first.role === 'mount' && named.length + direct.length === 0;
    const drawn = [...direct, ...(isOpen ? outer.filter(({ to }) => pools.has(to.border)) : [])]
      .filter((edge) => first.targets.length === 0 || !explained.has(edge))
      .map((edge) => (explained.add(edge), { tail: '', head: edge.to.node, attributes: { lhead: edge.to.border } }));
    const used = [...named, ...drawn];
    const leader = own.some(({ role }) => role === 'nfs-server') || first.role !== 'service' ? undefined : first;
    return own.flatMap((item) =>
      (item.role === 'address' && leader ? [{ head: leader.id, attributes: {} }] : counted(used)).map(
        ({ head, attributes }): DotEdge => ({ tail: item.id, head, attributes: { ...attributes, class: 'use' } }),
      ),
    );
  });
  // While mounts are hidden, their servers have lines to the storage.
  const rest = uses.filter((edge) => !explained.has(edge));
  return [
    ...edges,
    ...rest.flatMap(({ from, to, source }) =>
      from.border === ''
        ? source
        : serversAt(from).map((ltail) => ({ tail: from.node, head: to.node, attributes: { ltail, lhead: to.border } })),
    ),
  ];
}

/** A service that lists what it needs has its dependencies there. Their lines start at its group or its server. Other lines to a group number its `members`. */
function expandNeeds(
  lines: readonly VisibleEdge[],
  { items, at, counted }: Picture,
  frames: Iterable<DotSubgraph>,
): DotEdge[] {
  const titles = new Map(
    [...frames].map(({ name, attributes }) => [name, labelLines(attributes, 'label', { name, graph: '' }).join(' ')]),
  );
  const starting = groupBy(lines, ({ from }) => from.border || from.node);
  const explained = new Set<VisibleEdge>();
  const edges = items.flatMap((item) => {
    const { node, around, details } = item;
    const needs = details.map((text) => /^\(needs (.*)\)$/.exec(text)?.[1]).find(Boolean);
    const own = needs === undefined ? [] : [node.name, around[0] ?? ''].flatMap((name) => counted(starting.get(name)));
    const isNeeded = (name: string): boolean => needs !== undefined && `, ${needs}, `.includes(`, ${name}, `);
    const dependOn = (other: Item): DotEdge[] =>
      other !== item && isNeeded(other.name) ? [edgeOf(item, other, { class: 'dependency' })] : [];
    const beside = needs === undefined ? [] : at({ node: node.name, border: '' }).flatMap(dependOn);
    return own
      .flatMap((line): DotEdge[] => {
        const { node: head, border: lhead } = line.to;
        const title = titles.get(lhead)?.replace(/ \(needs .*| · .*/, '');
        const toFrame = { tail: item.id, head, attributes: { class: 'dependency', lhead } };
        const found = title === undefined ? at(line.to).flatMap(dependOn) : isNeeded(title) ? [toFrame] : [];
        if (found.length > 0) explained.add(line);
        return found;
      })
      .concat(beside);
  });
  const rest = lines.flatMap((line) => (explained.has(line) ? [] : [line]));
  return [
    ...edges,
    ...rest.flatMap(({ to, source }) => {
      const members = source.attributes['members']?.split(' ').flatMap((nth) => at(to)[Number(nth) - 1] ?? []) ?? [];
      const end = source.head === to.node ? 'head' : 'tail';
      return members.length === 0 ? source : members.map(({ id }) => ({ ...source, [end]: id }));
    }),
  ];
}

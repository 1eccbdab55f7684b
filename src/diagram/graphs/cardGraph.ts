import { groupBy } from '#core/model/groupBy.ts';
import { MOST_SEPARATE_EDGES, type Arrangement, type Block, type EdgeEnd, type Outline } from '../cards/arrangement.ts';
import { PAGE, type LayoutEdge, type LayoutGraph, type LayoutNode, type Range, type Size } from '../layout/layout.ts';
import { isRelation, type Card, type Link, type LinkEnd } from '../model/cardDiagram.ts';
import { busLabelWidth, detourLabelOf, labelWidth, withWrappedLabel } from '../typeset/lineLabels.ts';
import { isBox, LINE_HEIGHT } from '../typeset/typesetCard.ts';
import { typesetPeers, type TypesetCard } from '../typeset/typesetPeers.ts';
import { FRAME, typesetTitle } from '../typeset/typesetTitle.ts';
import { chainNeighbors } from './chainNeighbors.ts';

/** A connected component in the workbench style: its graph, and what each node and edge shows. */
export interface CardGraph extends Pick<LayoutGraph, 'nodes' | 'edges'> {
  readonly outlines: ReadonlyMap<string, Outline>;
  readonly cards: ReadonlyMap<string, TypesetCard>;
  readonly networks: ReadonlyMap<string, Card>;
  readonly links: ReadonlyMap<string, Link>;
}

const BUS = { height: 20, line: 44 };

/** `placed` numbers the ids of the stored grid. `wrapWidth` makes the setting tight. `fit` can give a card another size. */
export function cardGraph(
  { blocks, edges, position }: Arrangement,
  placed: ReadonlyMap<string, number>,
  wrapWidth: number | undefined,
  fit = (card: TypesetCard): TypesetCard => card,
): CardGraph {
  const nodes: LayoutNode[] = [];
  const [outlines, cards, networks] = [
    new Map<string, Outline>(),
    new Map<string, TypesetCard>(),
    new Map<string, Card>(),
  ];
  const [byPlace, drawnAs] = [new Map<string, string>(), new Map<string, string>()];
  // The outlines of one frame in one container become one, so a rack is drawn once.
  const open = (path: readonly Outline[]): string =>
    path.reduce((parentId, outline) => {
      const place = `${parentId} ${outline.frame?.elementId ?? outline.id}`;
      const id = byPlace.get(place) ?? outline.id;
      if (!outlines.has(id)) {
        byPlace.set(place, id);
        outlines.set(id, outline);
        nodes.push(frameNode(outline, parentId, wrapWidth !== undefined));
      }
      drawnAs.set(outline.id, id);
      return id;
    }, PAGE);
  const addBus = (network: Card, parentId: string, isLocal: boolean): void => {
    const width = busLabelWidth(network);
    networks.set(network.elementId, network);
    nodes.push({
      id: network.elementId,
      parentId,
      width: width + (isLocal ? 0 : BUS.line),
      height: BUS.height,
      bus: { labelWidth: width, isLocal },
    });
  };
  for (const block of blocks) {
    const around = (first: number, last: number): string =>
      open([...block.regions, ...block.spans.filter((span) => span.first <= first && last <= span.last)]);
    if (block.cards[0].role === 'network') addBus(block.cards[0], around(0, 0), false);
    else {
      typesetPeers(block, wrapWidth)
        .map(fit)
        .forEach((one, at) => {
          cards.set(one.card.elementId, one);
          nodes.push({ ...cardNode(one, block), parentId: around(at, at), rank: position && block.rank });
        });
    }
    for (const { network } of block.buses) addBus(network, around(0, block.cards.length - 1), true);
  }

  const entries = new Map(nodes.map(({ id, parentId }, at) => [id, { parentId, at }]));
  const placeOf = (id: string): number => {
    const { parentId = PAGE, at = 0 } = entries.get(id) ?? {};
    return (
      (placed.get(id) ?? placed.get(parentId) ?? placed.size + (entries.get(parentId)?.at ?? 0)) + at / nodes.length
    );
  };
  const outer = new Map(blocks.map(({ id, spans }) => [id, spans[0]?.id]));
  const nodeAt = ({ blockId, cardId }: EdgeEnd, own: LinkEnd): string =>
    drawnAs.get(own.cardId) ?? cardId ?? drawnAs.get(outer.get(blockId) ?? blockId) ?? blockId;
  const lines = [
    ...blocks
      .flatMap((block) => [...chainNeighbors(block.links, placeOf), ...block.buses.flatMap((bus) => bus.links)])
      .map((link) => ({ link, ends: [link.from.cardId, link.to.cardId] as const })),
    ...edges.map(({ link, from, to }) => ({
      link,
      ends: [nodeAt(from, link.from), nodeAt(to, link.to)] as const,
    })),
  ].map(({ link, ends }) => ({
    link: withWrappedLabel(link),
    ends,
    bundle: bundleOf(link, ends[link.meaning === 'path' ? 0 : 1], edges.length),
  }));
  const bundles = groupBy(lines, ({ bundle }) => bundle);
  const rowAt = (id: string, { rowId }: LinkEnd): Range | undefined => {
    const rect = cards.get(id)?.rows.find(({ row }) => row.id === rowId)?.rect;
    return rect && [rect.y, rect.y + rect.height];
  };
  // The rack of an almost empty card is not stretched either.
  const children = groupBy(nodes, ({ parentId }) => parentId);
  const isSmall = ({ id, drop }: LayoutNode): boolean => children.get(id)?.every(isSmall) ?? drop !== undefined;
  return {
    nodes: nodes.map((node) => (node.frame && isSmall(node) ? { ...node, like: undefined } : node)),
    edges: lines.map(({ link, ends, bundle }): LayoutEdge => {
      const [from, to] = [rowAt(ends[0], link.from), rowAt(ends[1], link.to)];
      const merges = bundle !== undefined && (bundles.get(bundle)?.length ?? 0) > (isRelation(link) ? 2 : 4);
      // Lines merge toward their second end.
      const isReversed = merges && link.meaning === 'path';
      return {
        id: link.id,
        ends: isReversed ? [ends[1], ends[0]] : ends,
        isReversed,
        rows: from && to && !isReversed ? [from, to] : undefined,
        label: sizeOf(link.label),
        detourLabel: detourLabelOf(link) === link.label ? undefined : sizeOf(detourLabelOf(link)),
        labelAt: isReversed && link.labelAt !== undefined ? 1 - link.labelAt : link.labelAt,
        isLabelSplit: link.label.length === 2,
        isReplication: link.meaning === 'replication',
        bundle: merges ? bundle : undefined,
      };
    }),
    outlines,
    cards,
    networks,
    links: new Map(lines.map(({ link }) => [link.id, link])),
  };
}

function frameNode(outline: Outline, parentId: string, isTight: boolean): LayoutNode {
  const { id, frame } = outline;
  const { lines, width: exact, extraHeight } = typesetTitle(outline);
  const padding = isTight ? FRAME.tightPadding : FRAME.padding;
  // The title is indented by the usual padding.
  const width = 12 * Math.ceil(exact / 12) + (lines.length === 0 ? 0 : 2 * (FRAME.padding - padding));
  return {
    id,
    parentId,
    width: width + 2 * padding,
    height: 0,
    like: 'frame',
    keepsOrder: frame?.role !== 'plain',
    frame: {
      padding,
      top: lines.length === 0 ? padding : FRAME.titleHeight + extraHeight,
      title: { width, height: 18 + extraHeight },
      role: frame ? undefined : 'decoration',
    },
  };
}

function cardNode({ card, rect: { width, height }, drop }: TypesetCard, block: Block): Omit<LayoutNode, 'parentId'> {
  const { elementId: id, role, icon } = card;
  return {
    id,
    width,
    height,
    ...(drop !== undefined && { drop }),
    hasRows: card.rows.length > 0,
    like: isBox(card) ? 'box' : undefined,
    keepsOrder: role === 'server' || role === 'storage' || icon === 'switch',
    ...(block.cards.length > 1 && { peers: block.id, isStacked: block.isStacked }),
  };
}

function sizeOf(lines: readonly string[]): Size | undefined {
  return lines.length === 0 ? undefined : { width: labelWidth(lines), height: lines.length * LINE_HEIGHT };
}

/** Many lines to a network or from a volume merge. In a dense sketch, so do solid arrows without labels that look alike. */
function bundleOf(link: Link, targetId: string, edgeCount: number): string | undefined {
  const { meaning, line, tint, heads, label, isInterrupted } = link;
  const isSolid = !isInterrupted && line !== 'dashed' && line !== 'dotted' && label.length === 0;
  const merges =
    meaning === 'network' ||
    (meaning === 'path' && link.color === undefined && !link.isCable) ||
    (edgeCount > MOST_SEPARATE_EDGES && isRelation(link) && heads === 'forward');
  return isSolid && merges ? [targetId, meaning, tint, line].join() : undefined;
}

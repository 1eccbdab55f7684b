import { appearanceAt } from '#core/model/appearance.ts';
import type { ViewSettings } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { once } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { singleLine } from '#formats/dot/dotText.ts';
import { withLineLook } from './applyAppearance.ts';
import { linkIdOf } from './cardDiagram.ts';
import type { BoxInDocs, CardPart, FramePart, GroupInDocs, Icon, LinkPart, RowPart } from './cardParts.ts';
import type { DiagramPart } from './diagram.ts';
import type { DiagramArrow, DiagramBox, DiagramFiller, DiagramGroup, DiagramStack } from './docsParts.ts';
import { findContainers } from './findContainers.ts';
import { findNearest } from './findNearest.ts';
import { isSketchArrow } from './isSketchArrow.ts';

/** The parts of the docs style, including those in hidden layers. */
export interface DocsParts {
  readonly groups: readonly DiagramGroup[];
  readonly boxes: readonly DiagramBox[];
  readonly arrows: readonly DiagramArrow[];
  readonly stacks: readonly DiagramStack[];
  readonly fillers: readonly DiagramFiller[];
  /** The shown cluster or pool that surrounds a server or location. */
  readonly holders: ReadonlyMap<ElementId, ElementId>;
}

/** The settings in which the docs style can differ from the stored ones. */
export interface DocsView extends Pick<ViewSettings, 'hiddenLayers' | 'direction' | 'appearance'> {
  /** True if the diagram shows dependencies, tiers or boxes. Services are then drawn inside their servers. */
  readonly isOverview?: boolean;
}

type Placed = CardPart | FramePart | RowPart;
type Place = Pick<DiagramBox, 'inside' | 'order'>;

/** Derives the docs style from the description of a design: frames and machines become groups, rows become boxes, and links become arrows. */
export function projectDocs(
  parts: readonly DiagramPart[],
  { hiddenLayers, direction, isOverview, appearance }: DocsView,
  orderOf: (id: ElementId) => number,
  index?: DesignIndex,
): DocsParts {
  const isShown = (layer: string | undefined): boolean => layer === undefined || !hiddenLayers.includes(layer);
  const placed = parts.filter((part) => part.part === 'card' || part.part === 'frame' || part.part === 'row');
  const annotations = groupBy(
    parts.filter((part) => part.part === 'annotation'),
    ({ elementId }) => elementId,
  );
  const [groups, boxes, onTop] = [[] as DiagramGroup[], [] as DiagramBox[], new Set<ElementId>()];
  const drawn = placed.filter(({ docs }) => docs !== false);
  const containersOf = findContainers(placed);
  for (const [id, [part]] of groupBy(drawn, ({ elementId }) => elementId)) {
    const docs = part.docs || (part.part === 'card' && part.role === 'server' ? { group: 'server' as const } : {});
    const home = isOverview === true && 'home' in docs ? docs.home : undefined;
    const place = { inside: containersOf(part, home === undefined ? docs.inside : [home]), order: orderOf(id) };
    if ('group' in docs) groups.push(toGroup(part, docs, place));
    else if (part.part !== 'frame') {
      const uses = (annotations.get(id) ?? []).map(({ detail }) => detail);
      boxes.push(toBox(part, docs, place, uses));
      if (docs.isOnTop === true) onTop.add(id);
    }
  }

  const frames = parts.filter((part) => part.part === 'frame').filter(({ layer }) => isShown(layer));
  const hasSites = frames.some(({ role }) => role === 'site');
  const heldBy = ({ docs, memberIds }: FramePart): readonly ElementId[] => (hasSites && docs.holds) || memberIds;
  const nearest = once(() => findNearest(parts, index));
  const withFallbacks = (arrow: DiagramArrow): DiagramArrow =>
    isSketchArrow(arrow) ? { ...arrow, fallbacks: [nearest()(arrow.from), nearest()(arrow.to)] } : arrow;
  const arrows = parts.flatMap((part): DiagramArrow[] => {
    if (part.part === 'link') return toArrow(part, isShown).map(withFallbacks);
    if (part.part === 'frame' && heldBy(part).length === 0)
      return memberLines(part).map((line) => withLineLook(line, appearanceAt(appearance, linkIdOf(line))));
    return part.part === 'arrow' ? [part] : [];
  });
  // Reversed, so that the first frame that claims a member gets it.
  const holders = new Map(
    frames.flatMap((frame) => heldBy(frame).map((id) => [id, frame.elementId] as const)).reverse(),
  );
  return { groups, boxes, arrows, holders, ...stackBoxes(boxes, onTop, placed, direction) };
}

function toGroup(part: Placed, { group: shape, stem }: GroupInDocs, { inside, order }: Place): DiagramGroup {
  const { elementId, layer, tint } = part;
  const label = part.part === 'row' ? part.label : shape === 'tier' ? part.title : part.name;
  return {
    part: 'group',
    elementId,
    label,
    shape,
    inside,
    order,
    keepEmpty: shape !== 'site',
    ...(layer !== undefined && { layer }),
    ...(stem !== undefined && { stem }),
    ...(tint !== undefined && { tint }),
  };
}

function toBox(
  part: CardPart | RowPart,
  { isOnTop: _isOnTop, ...docs }: BoxInDocs,
  place: Place,
  uses: readonly string[],
): DiagramBox {
  const { elementId, icon, layer, tint } = part;
  const [label, details] = part.part === 'row' ? [part.label, part.details] : [part.name, part.subtitles];
  const detail = details.filter((text) => text !== '').join(', ');
  return {
    part: 'box',
    elementId,
    label,
    shape: shapeOf(icon),
    ...(uses.length > 0 && { name: `${label} for ${uses.join(' and ')}` }),
    ...(detail !== '' && { detail }),
    ...(layer !== undefined && { layer }),
    ...(tint !== undefined && { tint }),
    ...(part.part === 'card' && part.role === 'box' && authorsBox(part)),
    ...docs,
    ...place,
  };
}

function authorsBox({ name, icon, subtitles }: CardPart): Partial<DiagramBox> {
  const description = subtitles.map(singleLine).filter((line) => line !== '');
  return { shape: 'box', label: singleLine(name), icon, description };
}

const SHAPES = [
  'disk',
  'lun',
  'mount',
  'export',
  'controller',
  'switch',
  'network',
  'fence',
  'quorum',
  'address',
] as const;

function shapeOf(icon: Icon): DiagramBox['shape'] {
  if (icon === 'power') return 'fence';
  if (icon === 'server') return 'controller';
  return SHAPES.find((shape) => shape === icon) ?? 'service';
}

const MEANINGS = {
  replication: 'replication',
  use: 'use',
  path: 'path',
  network: 'path',
  vote: 'access',
  dependency: 'dependency',
  member: 'member',
  plain: 'plain',
} as const;

function toArrow(link: LinkPart, isShown: (layer: string | undefined) => boolean): DiagramArrow[] {
  if (link.docs === false) return [];
  const { elementId, key, serverId, heads, meaning, layer, line, tint, labelAt } = link;
  const { label, labelLayer, isCut = link.isCut, ...docs } = link.docs ?? {};
  // A network comes before the machines that it connects.
  const [from, to] = meaning === 'network' ? [link.to, link.from] : [link.from, link.to];
  return [
    {
      part: 'arrow',
      elementId,
      from,
      to,
      heads,
      meaning: MEANINGS[meaning],
      ...(key !== undefined && { key }),
      ...(serverId !== undefined && { serverId }),
      ...(layer !== undefined && { layer }),
      ...(label !== undefined && label !== '' && isShown(labelLayer) && { label }),
      ...(line !== undefined && { line }),
      ...(tint !== undefined && { tint }),
      ...(labelAt !== undefined && { labelAt }),
      ...(isCut === true && { isCut }),
      ...docs,
    },
  ];
}

/** The lines from a frame to its members, for a frame that cannot surround any of them. */
function memberLines({ elementId, memberIds, layer }: FramePart): DiagramArrow[] {
  const line = {
    part: 'arrow',
    elementId,
    from: elementId,
    label: 'member',
    heads: 'none',
    meaning: 'access',
    isSplitMember: true,
  } as const;
  return memberIds.map((to) => ({ ...line, key: to, to, ...(layer !== undefined && { layer }) }));
}

/**
 * Stacks the OS disk above the server's data disks and, in a top-to-bottom diagram, above its mounts, as in the Kolab diagrams. A server with neither
 * reserves the space if a mount may appear there after a failover.
 */
function stackBoxes(
  boxes: readonly DiagramBox[],
  onTop: ReadonlySet<ElementId>,
  parts: readonly Placed[],
  direction: ViewSettings['direction'],
): Pick<DocsParts, 'stacks' | 'fillers'> {
  const boxesIn = groupBy(boxes, ({ inside }) => inside[0]);
  const mountOn = new Map(
    parts.flatMap((part) => (part.part === 'row' && part.icon === 'mount' ? [[part.cardId, part]] : [])),
  );
  const [stacks, fillers] = [[] as DiagramStack[], [] as DiagramFiller[]];
  for (const { part, elementId: groupId } of parts) {
    const own = part === 'card' ? (boxesIn.get(groupId) ?? []) : [];
    const idsOf = (wanted: DiagramBox['shape']): ElementId[] =>
      own.flatMap(({ shape, elementId }) => (shape === wanted ? [elementId] : []));
    const [disks, mounts] = [idsOf('disk'), direction === 'TB' ? idsOf('mount') : []];
    const lower = [...disks.filter((id) => !onTop.has(id)), ...mounts];
    for (const upper of disks.filter((id) => onTop.has(id))) {
      stacks.push(...lower.map((id): DiagramStack => ({ part: 'stack', elementIds: [upper, id] })));
    }
    const [[below], mount] = [disks, mountOn.get(groupId)];
    if (direction === 'TB' && lower.length === 0 && below !== undefined && mount) {
      fillers.push({ part: 'filler', groupId, below, ...(mount.layer !== undefined && { layer: mount.layer }) });
    }
  }
  return { stacks, fillers };
}

import { appearanceAt } from '#core/model/appearance.ts';
import type { ViewSettings } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { once } from '#core/lazy.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { singleLine } from '#formats/dot/dotText.ts';
import { withLineLook } from './applyAppearance.ts';
import { linkIdOf } from './cardDiagram.ts';
import type {
  AnnotationPart,
  BoxInDocs,
  CardPart,
  FramePart,
  GroupInDocs,
  Icon,
  LinkPart,
  RowPart,
} from './cardParts.ts';
import type { DiagramPart } from './diagram.ts';
import type { DiagramArrow, DiagramBox, DiagramGroup } from './docsParts.ts';
import { findContainers } from './findContainers.ts';
import { findNearest } from './findNearest.ts';
import { isSketchArrow } from './isSketchArrow.ts';

/** The parts of the docs style, including those in hidden layers. */
export interface DocsParts {
  readonly groups: readonly DiagramGroup[];
  readonly boxes: readonly DiagramBox[];
  readonly arrows: readonly DiagramArrow[];
  /** The shown cluster or pool that surrounds a server, a location, or another cluster or pool. */
  readonly holders: ReadonlyMap<ElementId, ElementId>;
}

/** The settings in which the docs style can differ from the stored ones. */
export interface DocsView extends Pick<ViewSettings, 'hiddenLayers' | 'direction' | 'appearance'> {
  /** True for a look that omits standbys and whatever is optional. */
  readonly isBrief?: boolean;
}

type Placed = CardPart | FramePart | RowPart;
type Place = Pick<DiagramBox, 'inside' | 'order'>;

/** Derives the docs style from the description of a design: frames and machines become groups, rows become boxes, and links become arrows. */
export function projectDocs(
  parts: readonly DiagramPart[],
  { hiddenLayers, isBrief = false, appearance }: DocsView,
  orderOf: (id: ElementId) => number,
  index?: DesignIndex,
): DocsParts {
  const isShown = (layer: string | undefined): boolean => layer === undefined || !hiddenLayers.includes(layer);
  const isKept = ({ docs }: Placed | AnnotationPart): boolean =>
    docs !== false && !(isBrief && docs && 'isOptional' in docs && docs.isOptional);
  const placed = parts.filter((part) => part.part === 'card' || part.part === 'frame' || part.part === 'row');
  const annotations = groupBy(
    parts.filter((part) => part.part === 'annotation'),
    ({ elementId }) => elementId,
  );
  const frames = parts.filter((part) => part.part === 'frame').filter(({ layer }) => isShown(layer));
  const holders = findHolders(frames);
  const firstMembers = new Map(frames.map(({ elementId, memberIds }) => [elementId, memberIds[0]]));

  const [groups, boxes] = [[] as DiagramGroup[], [] as DiagramBox[]];
  const containersOf = findContainers(placed);
  for (const [id, own] of groupBy(placed.filter(isKept), idOf)) {
    for (const [at, part] of own.entries()) {
      const { elementId } = part;
      if (at > 0 && (part.part !== 'row' || part.section === 'fact' || (isBrief && part.isStandby))) continue;
      const docs = part.docs || (part.part === 'card' && part.role === 'server' ? { group: 'server' as const } : {});
      // Among servers, a frame has the place of its first member.
      const order = orderOf((holders.has(id) ? firstMembers.get(id) : undefined) ?? elementId);
      const place = { inside: containersOf(part, docs.inside), order };
      if ('group' in docs) groups.push(toGroup(part, docs, place));
      else if (part.part !== 'frame') {
        const held = annotations.get(id) ?? [];
        const box = toBox(part, docs, place, held);
        const lines = held.filter(isKept).flatMap(({ detail, docs: stated }) => stated?.description ?? detail);
        const boxId = part.part === 'row' && at > 0 ? `${id}~${part.cardId}` : id;
        boxes.push({
          ...box,
          description: [...(box.description ?? []), ...lines],
          ...(boxId !== elementId && { elementId: boxId, of: elementId }),
        });
      }
    }
  }

  const nearest = once(() => findNearest(parts, index));
  const withFallbacks = (arrow: DiagramArrow): DiagramArrow =>
    isSketchArrow(arrow) ? { ...arrow, fallbacks: [nearest()(arrow.from), nearest()(arrow.to)] } : arrow;
  const arrows = parts.flatMap((part): DiagramArrow[] => {
    if (part.part === 'link') return toArrow(part, isShown).map(withFallbacks);
    if (part.part !== 'frame') return part.part === 'arrow' ? [part] : [];
    const lines = memberLines(part);
    return lines.map((line) => withLineLook(line, appearanceAt(appearance, linkIdOf(line))));
  });
  return { groups, boxes, arrows, holders };
}

function idOf(part: Placed): string {
  return part.part === 'row' && part.key !== undefined ? `${part.elementId}~${part.key}` : part.elementId;
}

/**
 * Frames can nest but not overlap. A frame goes into a larger one that has all its members. Otherwise the larger one keeps those that they share.
 */
function findHolders(frames: readonly FramePart[]): DocsParts['holders'] {
  const hasSites = frames.some(({ role }) => role === 'site');
  const sizeOf = ({ memberIds, docs }: FramePart): number => memberIds.length + Number(docs.group === 'pool') / 2;
  const holders = new Map<ElementId, ElementId>();
  for (const { elementId, docs, memberIds } of frames.toSorted((a, b) => sizeOf(b) - sizeOf(a))) {
    const wanted = (hasSites && docs.holds) || memberIds;
    const [outer, ...others] = new Set(wanted.map((id) => holders.get(id)));
    if (others.length === 0 && outer !== undefined) holders.set(elementId, outer);
    for (const id of wanted) if (others.length === 0 || !holders.has(id)) holders.set(id, elementId);
  }
  return holders;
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
  { isOptional: _isOptional, ...docs }: BoxInDocs,
  place: Place,
  held: readonly AnnotationPart[],
): DiagramBox {
  const { elementId, icon, layer, tint } = part;
  const [label, details] = part.part === 'row' ? [part.label, part.details] : [part.name, part.subtitles];
  const detail = details.filter((text) => text !== '').join(', ');
  return {
    part: 'box',
    elementId,
    label,
    shape: shapeOf(icon),
    states: [...held, ...(part.part === 'row' ? [part] : [])].flatMap(({ state }) => state ?? []),
    ...(part.part === 'row' && part.isStandby && { isStandby: true }),
    ...(part.isGroup && { isGroup: true }),
    ...(held.length > 0 && { name: `${label} for ${held.map((one) => one.detail).join(' and ')}` }),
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
  const { elementId, key, serverId, heads, meaning, layer, line, tint, labelAt, color } = link;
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
      ...(color !== undefined && { color }),
      ...(isCut === true && { isCut }),
      ...docs,
    },
  ];
}

/** The lines from a frame to its members. They are drawn only to those that it cannot surround. */
function memberLines({ elementId, layer, memberIds }: FramePart): DiagramArrow[] {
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

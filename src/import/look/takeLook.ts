import { groupBy } from '#core/model/groupBy.ts';
import {
  FONT_SIZES,
  keysOf,
  LINE_ROLES,
  ROLE_TITLES,
  SHAPED_TITLES,
  simplestLook,
  type LookChoice,
  type LookName,
  type OwnLook,
  type Role,
  type RoleColors,
  type ShapeName,
} from '#core/model/look.ts';
import { hexOf, LOOKS, type Look } from '#diagram/model/docsLook.ts';
import { contrast, TEXT_CONTRAST } from '#formats/colors.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { isPicture } from '../ownClasses.ts';
import { commonest } from './commonest.ts';
import { colorIn, colorsOf, fontOf, isDark, shapeOf, WHITE } from '../readPaint.ts';
import { readParts, type GraphPart } from './readParts.ts';
import { takeWords } from './takeWords.ts';

type Colors = NonNullable<OwnLook['colors']>;

/** The look of a graph, as changes to a built-in one. Each role gets what most of its frames, nodes or edges have. */
export function takeLook(graph: DotGraph, baseName: LookName, parts = readParts(graph)): LookChoice {
  const base = LOOKS[baseName];
  const nodes = parts.filter(({ owner }) => owner === 'node');
  const size = commonest(nodes.map(({ attributes }) => Number(attributes['fontsize'] || 14)).filter(Number.isFinite));
  const words = Object.entries(takeWords(graph, parts)).filter(([usual, own]) => usual !== own);
  const look = {
    base: baseName,
    font: unless(commonest(nodes.map(({ attributes }) => fontOf(attributes))), base.font.name),
    fontSize: unless(size && Math.min(FONT_SIZES.most, Math.max(FONT_SIZES.least, size)), base.textSize),
    shapes: takeShapes(graph, parts, base),
    words: Object.fromEntries(words),
    ...(!isDark(graph) && { textColor: takeTextColor(graph, parts, base), colors: takeColors(graph, parts, base) }),
  };
  return simplestLook(look as OwnLook);
}

function unless<T>(value: T | undefined, usual: T): T | undefined {
  return value === usual || value === 0 ? undefined : value;
}

/** Light text on a dark box needs no setting. */
function takeTextColor(graph: DotGraph, parts: readonly GraphPart[], { light }: Look): string | undefined {
  const colors = parts
    .filter(({ label, role }) => label !== '' && (!isPicture(graph) || light.pens[role].ink === undefined))
    .map(({ attributes }) => colorIn(attributes, ['fontcolor'], graph) ?? '#000000');
  return unless(commonest(colors.filter((color) => contrast(color, WHITE) >= TEXT_CONTRAST)), light.ink);
}

function takeShapes(graph: DotGraph, parts: readonly GraphPart[], { shapes }: Look): OwnLook['shapes'] {
  const byType = groupBy(parts, ({ shaped }) => shaped);
  const taken = (type: GraphPart['shaped']): ShapeName | undefined =>
    commonest(
      (byType.get(type) ?? [])
        .map(({ owner, attributes }) => shapeOf(owner, attributes))
        .filter((shape): shape is ShapeName => !shape.startsWith('shape=')),
    );
  // Another graph does not tell services from other boxes. A disk keeps a shape that sets it apart.
  const usual = isPicture(graph) ? undefined : taken('box');
  const isApart = (type: keyof typeof shapes): boolean =>
    type === 'frame' || (type === 'disk' && shapes.disk !== shapes.other);
  return Object.fromEntries(
    keysOf(SHAPED_TITLES).map((type) => [
      type,
      unless(taken(type) ?? (isApart(type) ? undefined : usual), shapes[type]),
    ]),
  );
}

/** The roles from which one takes its colors if the graph has nothing in it, and whether it takes the fill too. */
const RELATIVES: Readonly<Partial<Record<Role, readonly [roles: readonly Role[], hasFill: boolean]>>> = {
  server: [['active', 'frame', 'plain', 'writable'], false],
  active: [['server', 'frame', 'plain', 'writable'], false],
  frame: [['server', 'active', 'plain', 'writable'], false],
  plain: [['writable'], false],
  writable: [['plain'], true],
  shared: [['writable', 'plain'], true],
  passive: [['writable', 'plain'], false],
  standby: [['passive', 'plain', 'writable'], false],
  line: [['replication'], false],
  replication: [['line'], false],
  dependency: [['line', 'replication'], false],
};

function takeColors(graph: DotGraph, parts: readonly GraphPart[], { light }: Look): Colors {
  const isExport = isPicture(graph);
  const byRole = groupBy(
    parts.filter(({ attributes: { tinted, color = '' } }) => !isExport || !(tinted || light.series.includes(color))),
    ({ role }) => role,
  );
  const shownBy = (role: Role): RoleColors | undefined =>
    commonest((byRole.get(role) ?? []).map(({ owner, attributes }) => colorsOf(owner, attributes, graph)));
  const changesOf = (role: Role, { line, fill }: RoleColors = {}): RoleColors => {
    const pen = light.pens[role];
    return { line: unless(line, hexOf(pen.line)), fill: unless(fill, hexOf(pen.fill ?? WHITE)) } as RoleColors;
  };
  const shown = new Map(keysOf(ROLE_TITLES).map((role) => [role, shownBy(role)]));
  const colorsFor = (role: Role): RoleColors | undefined => {
    const [relatives = [], hasFill] = isExport ? [] : (RELATIVES[role] ?? []);
    const source = relatives.find((one) => shown.get(one));
    const isChanged = source && Object.values(changesOf(source, shown.get(source))).some(Boolean);
    const inherited = isChanged ? shown.get(source) : undefined;
    return (
      shown.get(role) ?? (inherited && { ...inherited, ...(!hasFill && !(role in LINE_ROLES) && { fill: WHITE }) })
    );
  };
  return Object.fromEntries(keysOf(ROLE_TITLES).map((role) => [role, changesOf(role, colorsFor(role))]));
}

import { wordIn, type Word, type Role } from '#core/model/look.ts';
import { isCallout } from '#core/model/appearance.ts';
import type { CardDiagram, Link } from '../model/cardDiagram.ts';
import type { RowState } from '../model/cardParts.ts';
import type { Diagram } from '../model/diagram.ts';
import type { DrawingStyle, DrawingTheme } from '../model/theme.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import { elementsIn, isRelation } from '../model/cardDiagram.ts';
import type { Pen } from '../model/docsLook.ts';
import { isSketchArrow } from '../model/isSketchArrow.ts';
import { lookOf } from '../model/lookOf.ts';
import { pictureOf } from '../picture/pictureOf.ts';

/** What a color or a line of a diagram means. */
export interface LegendEntry {
  readonly sample:
    | 'active'
    | 'read-write'
    | 'read-only'
    | 'standby'
    | 'none'
    | 'outdated'
    | 'unavailable'
    | 'failed'
    | 'error'
    | 'warning'
    | 'interrupted'
    | 'broken'
    | Link['meaning'];
  readonly words: string;
  /** How the Graphviz style draws it. */
  readonly pens?: Readonly<Record<DrawingTheme, Pen>>;
}

/** The symbols that occur in a diagram, in the order in which they are explained. */
export function legendOf(diagram: Diagram, style: DrawingStyle): readonly LegendEntry[] {
  return style === 'docs' ? docsLegend(diagram) : cardsLegend(diagram.cards);
}

/** Builds a diagram's legend from the legends of its sections and the severities of its findings. */
export function joinLegends(
  legends: readonly (readonly LegendEntry[])[],
  severities: ReadonlySet<string>,
): LegendEntry[] {
  const entries = new Map(legends.flat().map((entry) => [entry.sample, entry]));
  const samples: readonly LegendEntry['sample'][] = [
    ...TONES.map(([, { sample }]) => sample),
    'failed',
    ...LINES.map(({ sample }) => sample),
    'interrupted',
    'broken',
  ];
  return [
    ...samples.flatMap((sample) => entries.get(sample) ?? []),
    ...FINDINGS.filter(({ sample }) => severities.has(sample)),
  ];
}

const ROLES: readonly (readonly [Role, LegendEntry['sample'], string])[] = [
  ['active', 'active', 'active server'],
  ['writable', 'read-write', 'read-write'],
  ['read-only', 'read-only', 'read-only'],
  ['passive', 'none', 'no access (healthy secondary)'],
  ['standby', 'standby', 'standby'],
  ['outdated', 'outdated', 'outdated'],
  ['unavailable', 'unavailable', 'stopped or unavailable'],
  ['failed', 'failed', 'failed'],
];

const COPY: Word = 'copy, no access';

/** The legend of the docs style, which has no badges. */
function docsLegend(diagram: Diagram): LegendEntry[] {
  const { groups, boxes, lines } = pictureOf(diagram);
  const roles = new Set<Role>([...groups, ...boxes].map(({ role }) => role));
  const { light, dark } = lookOf(diagram.look);
  const passive = wordIn(diagram.look, COPY);
  const withPens = (entry: LegendEntry, role: Role): LegendEntry => ({
    ...entry,
    words: role === 'passive' && passive !== COPY ? passive : wordIn(diagram.look, entry.words),
    pens: { light: light.pens[role], dark: dark.pens[role] },
  });
  const cuts = new Set(
    lines.flatMap((line) =>
      line.role !== 'interrupted' ? [] : isSketchArrow(line) && line.meaning !== 'plain' ? BROKEN : INTERRUPTED,
    ),
  );
  const meanings = new Set<string>(lines.flatMap(({ id, meaning }) => (isCallout(id) ? [] : meaning)));
  // This style draws the use of storage like a plain arrow.
  const relations = RELATIONS.filter(({ sample }) => meanings.has(sample)).map((entry) =>
    entry.sample === 'plain'
      ? withPens(meanings.has('use') ? { ...entry, words: 'use of storage, or a plain arrow' } : entry, 'line')
      : withPens(entry, 'dependency'),
  );
  return [
    ...ROLES.flatMap(([role, sample, words]) => (roles.has(role) ? withPens({ sample, words }, role) : [])),
    ...relations,
    ...[INTERRUPTED, BROKEN].flatMap((entry) => (cuts.has(entry) ? withPens(entry, 'interrupted') : [])),
  ];
}

const TONES: readonly (readonly [RowState['tone'], LegendEntry])[] = [
  ['active', { sample: 'read-write', words: 'active' }],
  ['standby', { sample: 'standby', words: 'standby' }],
  ['caution', { sample: 'read-only', words: 'degraded' }],
  ['bad', { sample: 'none', words: 'unavailable' }],
];

const RELATIONS: readonly LegendEntry[] = [
  { sample: 'dependency', words: 'depends on' },
  { sample: 'member', words: 'member of a tier' },
  { sample: 'plain', words: 'other connection' },
];

const INTERRUPTED: LegendEntry = { sample: 'interrupted', words: 'interrupted' };
const BROKEN: LegendEntry = { sample: 'broken', words: 'broken dependency' };

const LINES: readonly LegendEntry[] = [
  ...RELATIONS,
  { sample: 'replication', words: 'replication' },
  { sample: 'use', words: 'uses' },
  { sample: 'path', words: 'storage path' },
  { sample: 'vote', words: 'quorum vote' },
  { sample: 'network', words: 'network' },
];

const FINDINGS: readonly LegendEntry[] = [
  { sample: 'error', words: 'has an error' },
  { sample: 'warning', words: 'has a warning' },
];

function cardsLegend(diagram: CardDiagram): LegendEntry[] {
  const tones = new Set(diagram.cards.flatMap((card) => card.rows.map((row) => row.state.tone)));
  if (diagram.cards.some(({ state }) => state === 'unavailable') || diagram.frames.some((frame) => frame.isUnavailable))
    tones.add('bad');
  const links = arrangeCards(diagram).flatMap(({ blocks, edges }) => [
    ...blocks.flatMap((block) => [...block.links, ...block.buses.flatMap((bus) => bus.links)]),
    ...edges.map((edge) => edge.link),
  ]);
  const severities = new Set<string | undefined>([...elementsIn(diagram)].map((id) => diagram.findings.get(id)));
  const hasFailed = diagram.cards.some(({ state }) => state === 'failed' || state === 'fenced');
  return [
    ...TONES.flatMap(([tone, entry]) => (tones.has(tone) ? [entry] : [])),
    ...(hasFailed ? [{ sample: 'failed', words: 'failed' } as const] : []),
    ...LINES.filter(({ sample }) => links.some(({ id, meaning }) => meaning === sample && !isCallout(id))),
    ...(links.some((link) => link.isInterrupted && !isRelation(link)) ? [INTERRUPTED] : []),
    ...(links.some((link) => link.isInterrupted && isRelation(link)) ? [BROKEN] : []),
    ...FINDINGS.filter(({ sample }) => severities.has(sample)),
  ];
}

import { isCallout } from '#core/model/appearance.ts';
import type { CardDiagram, Link } from '../model/cardDiagram.ts';
import type { RowState } from '../model/cardParts.ts';
import type { Diagram, DiagramStatus } from '../model/diagram.ts';
import type { DrawingStyle } from '../model/theme.ts';
import { arrangeCards } from '../cards/arrangeCards.ts';
import { elementsIn, isRelation } from '../model/cardDiagram.ts';
import { showsFailure } from '../model/docsLook.ts';

/** What a color or a line of a diagram means. */
export interface LegendEntry {
  readonly sample:
    | 'active'
    | 'read-write'
    | 'read-only'
    | 'standby'
    | 'none'
    | 'failed'
    | 'error'
    | 'warning'
    | 'interrupted'
    | 'broken'
    | Link['meaning'];
  readonly words: string;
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
    'active',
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

const STATES: readonly (readonly [LegendEntry['sample'], string, (status: DiagramStatus) => boolean])[] = [
  ['active', 'active server', ({ role, failed }) => role === 'active' && failed !== true],
  ['read-write', 'read-write or running', ({ access, failed }) => access === 'read-write' && failed !== true],
  ['read-only', 'read-only', ({ access, failed }) => access === 'read-only' && failed !== true],
  ['none', 'no access (healthy secondary)', (status) => status.access === 'none' && !showsFailure(status)],
  ['failed', 'failed or unavailable', showsFailure],
];

/** The legend of the docs style, which has no badges. */
function docsLegend(diagram: Diagram): LegendEntry[] {
  const groups = new Set(diagram.groups.map(({ elementId }) => elementId));
  const boxes = new Set(diagram.boxes.map(({ elementId }) => elementId));
  const shown = [...diagram.status].filter(([id]) => groups.has(id) || boxes.has(id));
  const isSeen = (sample: LegendEntry['sample'], [id, status]: (typeof shown)[number]): boolean => {
    if (sample === 'failed') return true;
    return sample === 'active' ? groups.has(id) : boxes.has(id) && status.fillInDocs === true;
  };
  const states = STATES.flatMap(([sample, words, holds]) =>
    shown.some((entry) => holds(entry[1]) && isSeen(sample, entry)) ? [{ sample, words }] : [],
  );
  const isBroken = diagram.arrows.some(
    ({ meaning, isCut }) => isCut === true && (meaning === 'dependency' || meaning === 'member'),
  );
  const meanings = new Set<string>(diagram.arrows.flatMap(({ id, meaning }) => (isCallout(id) ? [] : meaning)));
  // This style draws the use of storage like a plain arrow.
  const relations = RELATIONS.filter(({ sample }) => meanings.has(sample)).map((entry) =>
    entry.sample === 'plain' && meanings.has('use') ? { ...entry, words: 'use of storage, or a plain arrow' } : entry,
  );
  return [...states, ...relations, ...(isBroken ? [BROKEN] : [])];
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
    ...(links.some((link) => link.isInterrupted && !isRelation(link))
      ? [{ sample: 'interrupted', words: 'interrupted' } as const]
      : []),
    ...(links.some((link) => link.isInterrupted && isRelation(link)) ? [BROKEN] : []),
    ...FINDINGS.filter(({ sample }) => severities.has(sample)),
  ];
}

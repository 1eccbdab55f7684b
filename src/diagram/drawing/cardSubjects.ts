import type { ElementId } from '#core/model/element.ts';
import type { Outline } from '../cards/arrangement.ts';
import { footnoteOf } from '../cards/footnotes.ts';
import type { BadgeSeverity } from '../model/badges.ts';
import type { Card, CardDiagram, Link, Row } from '../model/cardDiagram.ts';
import { describeFinding } from './drawBadge.ts';
import { VERBS, type Subject } from './drawing.ts';

/** The keys and accessible labels of the workbench style. `worst` is the finding that a label mentions. */
interface Context {
  readonly parent?: Outline | undefined;
  readonly worst: BadgeSeverity | undefined;
}

const SEVERITIES: readonly BadgeSeverity[] = ['error', 'warning'];

/** Gives the worst finding of each part. The findings of an element are shown once, at the first part that is asked for. */
export function createFindingTaker(
  findings: CardDiagram['findings'],
): (part: Pick<Subject, 'elementId' | 'alsoIds'>) => BadgeSeverity | undefined {
  const shown = new Set<ElementId>();
  return ({ elementId, alsoIds = [] }) => {
    if (alsoIds.length === 0 && !findings.has(elementId)) return undefined;
    const own = [elementId, ...alsoIds].filter((id) => !shown.has(id));
    for (const id of own) shown.add(id);
    return SEVERITIES.find((severity) => own.some((id) => findings.get(id) === severity));
  };
}

export function frameSubject(span: Outline, { parent, worst }: Context): Subject {
  const { frame } = span;
  const condition = phrase(
    frame?.isFailed === true ? 'failed' : frame?.cutOff,
    frame?.isUnavailable === true ? 'unavailable' : '',
  );
  const label = phrase(frame?.name, condition, within(parent), describeFinding(worst));
  const state = phrase(condition, describeFinding(worst));
  const elementId = frame?.elementId ?? span.id;
  return { key: spanKey(span), elementId, kind: 'group', label, state, ...(!frame && { isCaption: true }) };
}

export function cardSubject(card: Card, { parent, worst }: Context): Subject {
  const { elementId, alsoIds, name, role, subtitles, state } = card;
  const footnote = footnoteOf(card.title);
  const bare = card.title.slice(0, card.title.length - footnote.length);
  const label =
    role === 'network'
      ? phrase(name, ...subtitles, state, describeFinding(worst))
      : phrase(
          name,
          bare.toLowerCase() === name.toLowerCase() ? '' : bare,
          ...(role === 'box' ? subtitles : []),
          state,
          within(parent),
          describeFinding(worst),
          footnote && 'has a note',
        );
  return {
    key: cardKey(card),
    elementId,
    alsoIds,
    kind: kindOf(card),
    label,
    state: phrase(state, describeFinding(worst)),
  };
}

export function rowSubject(row: Row, card: Card, worst: BadgeSeverity | undefined): Subject {
  const { elementId, alsoIds, details, state, isStandby } = row;
  const place = `${card.role === 'network' ? 'on' : 'in'} ${card.name}`;
  const label = phrase(row.label, ...details, state.word, place, describeFinding(worst));
  const words = phrase(state.word, describeFinding(worst));
  return { key: rowKey(row), elementId, alsoIds, kind: 'box', label, state: words, ...(isStandby && { isStandby }) };
}

export function linkSubject(
  link: Link,
  [from, to]: readonly [string, string],
  worst: BadgeSeverity | undefined,
): Subject {
  const ends =
    link.heads === 'both'
      ? `between ${from} and ${to}`
      : `${from} ${link.meaning === 'dependency' ? 'depends on' : 'to'} ${to}`;
  const state = phrase(link.isInterrupted ? 'interrupted' : '', describeFinding(worst));
  const label = phrase(...link.label, ends, state);
  const { id, elementId, alsoIds, mergedIds } = link;
  return { key: `arrow ${id}`, elementId, alsoIds, mergedIds, kind: 'arrow', label, state, verb: VERBS[link.meaning] };
}

function kindOf({ role, isGroup }: Card): 'group' | 'box' {
  return role === 'server' || role === 'storage' || isGroup === true ? 'group' : 'box';
}

export function cardKey(card: Card): string {
  return `${kindOf(card)} ${card.elementId}`;
}

export function rowKey({ id, isGroup }: Row): string {
  return `${isGroup ? 'group' : 'box'} ${id}`;
}

export function spanKey(span: Outline): string {
  return `group ${span.id}`;
}

function within(span: Outline | undefined): string {
  return span?.frame ? `in ${span.frame.name}` : '';
}

function phrase(...words: readonly (string | undefined)[]): string {
  return words.filter((word) => word !== undefined && word !== '').join(', ');
}

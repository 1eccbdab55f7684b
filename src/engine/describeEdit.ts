import type { Subject } from '#core/edits/verdict.ts';
import { changedElements } from '#core/model/changedElements.ts';
import { bySiblingOrder, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import {
  MAX_LISTED,
  MAX_NAMES,
  displayName,
  formatTypedName,
  joinFirstNames,
  joinNames,
} from '#core/rules/formatNames.ts';
import { Arrow, Box, Site } from '#kinds/common/index.ts';
import { findReplacedValues, type ReplacedValue } from './findReplacedValues.ts';

/** What an edit does besides what its label states. */
export interface EditEffects {
  /** Sentences for the message after the edit. Empty for a plain edit. */
  readonly text: string;
  /** Sentences about what would be deleted or replaced, for the hint before the edit. */
  readonly warning: string;
  /** One line for each element and value, if `text` only counts some of them. */
  readonly details: readonly string[];
}

/** What the user has asked for. */
export interface Request {
  readonly label: string;
  readonly subject?: Subject | undefined;
}

/** The most values that a message spells out. */
const MAX_VALUES = 2;

/** Describes an edit from its actual difference. It visits only the changed elements. */
export function describeEdit(before: DesignIndex, after: DesignIndex, request: Request): EditEffects {
  const changed = changedElements(before.design.elements, after.design.elements);
  const isOwn = ({ type }: ElementBase): boolean => after.catalog.get(type)?.namedAfter === undefined;
  const fresh = changed.added.filter((one) => !before.get(one.id) && isOwn(one));
  const gone = changed.removed.filter((one) => !after.get(one.id) && isOwn(one));
  const freshNames = new Set(fresh.map(({ name }) => name));
  const added = inListOrder(unstatedAdditions(fresh, before, after, request), after);
  const deleted = inListOrder(
    gone.filter((one) => !isStatedDeletion(one, request) && !isConverted(one, freshNames, after)),
    before,
  );
  const values = findReplacedValues(before, after, changed.added, request);

  const [additions, deletions] = [summarizeAdditions(added, after), summarizeDeletions(deleted, before)];
  const alike = [...groupBy(values, ({ label, before: from, after: to }) => `${label}\n${from}\n${to}`).values()];
  const shown = alike.length > MAX_VALUES ? alike.slice(0, 1) : alike;
  const more = alike.slice(shown.length).flat().length;
  const changes = joinNames([...shown.map(formatChange), ...(more > 0 ? [`${more} more values`] : [])]);
  const isComplete =
    more === 0 && shown.every(({ length }) => length <= MAX_NAMES) && additions.isComplete && deletions.isComplete;
  return {
    text: sentences({ Changed: changes, 'Also added:': additions.text, 'Also deleted:': deletions.text }),
    warning: sentences({ Changes: changes, 'Also deletes:': deletions.text }),
    details: isComplete
      ? []
      : [
          ...values.map((value) => `Changed ${formatChange([value])}`),
          ...added.map((one) => `Added ${formatTypedName(one, after)}`),
          ...deleted.map((one) => `Deleted ${formatTypedName(one, before)}`),
        ],
  };
}

function sentences(parts: Readonly<Record<string, string>>): string {
  return Object.entries(parts)
    .flatMap(([start, rest]) => (rest === '' ? [] : `${start} ${rest}.`))
    .join(' ');
}

/** Formats the same change in one or more elements. */
function formatChange(values: readonly [ReplacedValue, ...ReplacedValue[]]): string {
  const [{ label, before, after }] = values;
  const field = / (?:on|by|to|with|in)$/.test(label) ? `“${label}”` : `the ${lowerFirst(label)}`;
  const owners = joinFirstNames([...new Set(values.map(({ owner }) => owner))]);
  return `${field} of ${owners} from ${before} to ${after ?? 'none'}`;
}

/** The new elements, except those that the label mentions, and the parts of new ones, such as the OS disk of a server. */
function unstatedAdditions(
  fresh: readonly ElementBase[],
  before: DesignIndex,
  after: DesignIndex,
  { label, subject }: Request,
): readonly ElementBase[] {
  const isPart = (element: ElementBase): boolean => {
    const [parent, box] = [after.parentOf(element), after.catalog.get(element.type)?.boxOf(element)];
    // Nobody expects a new cluster to include fence devices, so accessories are listed.
    return parent !== undefined && !before.get(parent.id) && box?.form !== 'chip' && !isA(Site, parent);
  };
  const wholes = fresh.filter((one) => !isPart(one) && !subject?.copiedTypes?.includes(one.type));
  const words = ` ${wordsOf(label)} `;
  const mentions = (text: string): boolean => wordsOf(text) !== '' && words.includes(` ${wordsOf(text)} `);
  const unstated = [...groupBy(wholes, ({ type }) => type).values()].flatMap((alike) => {
    const noun = nounOf(alike[0], after);
    const isStated =
      alike.length === 1
        ? [alike[0].name.replace(/ \d+$/, ''), ...noun.split(' or '), `a ${noun.split(' ').at(-1)}`].some(mentions)
        : mentions(pluralOf(noun)) || mentions(`${noun} to each`);
    // A network can have the name of a word in the label, such as "storage".
    return isStated && (alike[0].type !== 'network' || mentions(noun)) ? [] : alike;
  });
  // A label that adds one thing names it, if only in other words.
  return wholes.length === 1 && /^Add an? | a new /.test(label) ? [] : unstated;
}

function wordsOf(text: string): string {
  return text.toLowerCase().replaceAll(',', '');
}

function isStatedDeletion({ id, name }: ElementBase, { label, subject }: Request): boolean {
  if (subject?.ids) return subject.ids.includes(id);
  const named = /(?:^| and )delete (.*)/.exec(wordsOf(label))?.[1];
  return named !== undefined && ` ${named} `.includes(` ${wordsOf(name)} `);
}

/** True for a box that has become a server, or an arrow that has become a dependency: its name lives on in a new element, or its ends remain. */
function isConverted(element: ElementBase, freshNames: ReadonlySet<string>, after: DesignIndex): boolean {
  if (isA(Arrow, element)) return [element.fromId, element.toId].every((id) => after.get(id));
  return isA(Box, element) && freshNames.has(element.name);
}

function isBox(element: ElementBase, { catalog }: DesignIndex): boolean {
  return catalog.get(element.type)?.boxOf(element) !== undefined;
}

/** Boxes come first. */
function inListOrder(elements: readonly ElementBase[], index: DesignIndex): readonly ElementBase[] {
  return elements.toSorted((a, b) => Number(isBox(b, index)) - Number(isBox(a, index)) || bySiblingOrder(a, b));
}

interface Summary {
  readonly text: string;
  /** True if the text names every element. */
  readonly isComplete: boolean;
}

function summarizeAdditions(elements: readonly ElementBase[], index: DesignIndex): Summary {
  const groups = [...groupBy(elements, ({ type }) => type).values()];
  const shown = groups.length > MAX_NAMES + 1 ? groups.slice(0, MAX_NAMES) : groups;
  const more = groups.slice(shown.length).flat().length;
  return {
    text: joinNames([...shown.map((alike) => nameOrCount(alike, index)), ...(more > 0 ? [`${more} more`] : [])]),
    isComplete: shown.length === elements.length,
  };
}

/** The user knows deleted boxes by their names, so more of them are listed. */
function summarizeDeletions(elements: readonly ElementBase[], index: DesignIndex): Summary {
  const groups = [...groupBy(elements, ({ type }) => type).values()];
  const isListed = (alike: Alike): boolean => isBox(alike[0], index) && alike.length <= MAX_LISTED;
  const parts = groups.flatMap((alike) =>
    isListed(alike)
      ? [...groupBy(alike, ({ name }) => name)].map(([name, { length }]) =>
          length > 1 ? `${name} (${length} of that name)` : name,
        )
      : nameOrCount(alike, index),
  );
  return { text: joinNames(parts), isComplete: groups.every((alike) => alike.length === 1 || isListed(alike)) };
}

type Alike = readonly [ElementBase, ...ElementBase[]];

function nameOrCount([first, ...others]: Alike, index: DesignIndex): string {
  const [noun, name] = [nounOf(first, index), displayName(first, index)];
  if (others.length > 0) return `${others.length + 1} ${pluralOf(noun)}`;
  return name.toLowerCase().includes(noun.toLowerCase()) ? name : `the ${noun} ${name}`;
}

function nounOf({ type }: ElementBase, { catalog }: DesignIndex): string {
  return lowerFirst(catalog.get(type)?.label ?? type);
}

function lowerFirst(label: string): string {
  return label.replace(/^[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase());
}

function pluralOf(noun: string): string {
  return noun.replace(/(?:s|ch|x)$/, '$&e').replace(/(?= or )|$/g, 's');
}

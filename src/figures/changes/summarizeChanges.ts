import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import { SEPARATION } from '#core/model/design.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { displayName, joinFirstNames } from '#core/rules/formatNames.ts';
import type { StorageLayers } from '#core/storage/offer.ts';
import { describeIgnored, type DiffInput } from '#engine/findDifferences.ts';
import { Network, Server, Service, Site } from '#kinds/common/index.ts';
import { CONFIG_LIMIT, type Change, type ChangeSide, type ComparedDesigns } from './comparedDesigns.ts';
import { findMoves, type Statement } from './findMoves.ts';

const MOST_STATEMENTS = 6;
/** Minor additions, removals and new names get a sentence only in a summary that would have fewer. */
const LEAST_STATEMENTS = 3;
/** A longer pair of values does not read as a sentence. */
const MAX_VALUES_LENGTH = 60;
/** What a reader asks about first. */
const LEADING_TYPES = [Server, Site, Service, Network].map(({ type }) => type);

/** The change in a few sentences: where data moves, what is added and removed, changed settings, and a count of the rest. */
export function summarizeChanges(compared: ComparedDesigns, layers: StorageLayers): string[] {
  const { before, after, changes } = compared;
  const limit = before.isConfig || after.isConfig ? [CONFIG_LIMIT] : [];
  if (changes.length === 0) {
    const inputOf = ({ analysis, isConfig }: ChangeSide): DiffInput => ({ design: analysis.design, isConfig });
    return ['There are no differences.', ...describeIgnored(inputOf(before), inputOf(after)), ...limit];
  }
  const moves = findMoves(compared, layers);
  const open = changes.filter((change) => !moves.some(({ covers }) => covers(change)));
  const elements = (isMinor: boolean): Statement[] =>
    describeElements(
      open.filter((change) => (rankOf(change) === Infinity) === isMinor),
      open,
    );
  const main = [...moves, ...elements(false), ...describeSettings(open.filter(({ field }) => field !== 'name'))].slice(
    0,
    MOST_STATEMENTS,
  );
  const statements = [
    ...main,
    ...elements(true),
    ...describeSettings(open.filter(({ field }) => field === 'name')),
  ].slice(0, Math.max(main.length, LEAST_STATEMENTS));
  const { length } = changes.filter((change) => !statements.some(({ covers }) => covers(change)));
  const other = statements.length === 0 ? '' : 'other ';
  const rest = length === 1 ? `There is 1 ${other}difference.` : `There are ${length} ${other}differences.`;
  return [...statements.map(({ text }) => text), ...(length === 0 ? [] : [rest]), ...limit];
}

/** The leading types, then containers, then the rest. Infinite for what is minor: the sketch, and a server's addresses and paths. */
function rankOf({ type, element, side }: Change): number {
  if (LEADING_TYPES.includes(type)) return LEADING_TYPES.indexOf(type);
  const { index } = side.analysis;
  const described = index.catalog.get(type);
  if (!element || !described || described.isDescriptive) return Infinity;
  const box = described.boxOf(element);
  if (!box && isA(Server, index.parentOf(element))) return Infinity;
  return LEADING_TYPES.length + (box?.form === 'container' ? 0 : 1);
}

/** A sentence for the added or removed elements of each type. It accounts for their parts too, such as the disks of a server. */
function describeElements(chosen: readonly Change[], all: readonly Change[]): Statement[] {
  const ownersOf = ({ element, side }: Change): readonly ElementBase[] =>
    element ? ancestorsOf(side.analysis.index, element.id).filter(({ id }) => id !== element.id) : [];
  const alone = new Set(
    all.flatMap(({ change, element, type }) => (change === 'changed' || type === Site.type ? [] : (element ?? []))),
  );
  const isWhole = (change: Change): boolean =>
    change.change !== 'changed' &&
    change.element !== undefined &&
    (LEADING_TYPES.includes(change.type) || !ownersOf(change).some((one) => alone.has(one)));
  const sorted = chosen.filter(isWhole).toSorted((a, b) => rankOf(a) - rankOf(b) || 0);
  return [...groupBy(sorted, ({ change, type }) => `${change} ${type}`).values()].map((own) => {
    const named = new Set(own.map(({ element }) => element));
    return {
      text: `${subjectOf(own)} ${own.length === 1 ? 'is' : 'are'} ${own[0].change}.`,
      covers: (one) =>
        own.includes(one) ||
        (one.change === own[0].change && !isWhole(one) && ownersOf(one).some((owner) => named.has(owner))),
    };
  });
}

/** A sentence for the elements of a type whose setting changes in the same way. */
function describeSettings(changes: readonly Change[]): Statement[] {
  const settings = changes.filter(({ change }) => change === 'changed');
  const alike = groupBy(settings, ({ type, fieldLabel, first, second }) =>
    JSON.stringify([type, fieldLabel, first, second]),
  );
  return [...alike.values()].map((own) => {
    const [{ element, fieldLabel, first = '', second = '' }] = own;
    const values = (first + second).length > MAX_VALUES_LENGTH ? '' : ` from ${first} to ${second}`;
    return {
      text: `${element ? `${subjectOf(own)}: ` : ''}“${fieldLabel}” changes${values}.`,
      covers: (one) => own.includes(one),
    };
  });
}

/** The name of an element, with its parent if it is a part of a server or the name is not unique. */
function nameOf({ element, name, side }: Change): string {
  if (!element) return name;
  const { index } = side.analysis;
  const [shown, parent] = [displayName(element, index), index.parentOf(element)];
  const isOnServer = isA(Server, parent);
  const isAmbiguous = index.elements.some((one) => one !== element && one.type === element.type && one.name === shown);
  const needsParent = isAmbiguous || (isOnServer && !('standbyIds' in element));
  return parent && needsParent && !shown.includes(parent.name)
    ? `${shown} ${isOnServer ? 'on' : 'of'} ${parent.name}`
    : shown;
}

/** The type and the names: "Servers alice and bob". */
function subjectOf(own: readonly [Change, ...Change[]]): string {
  const scales = new Set(own.map(({ element }) => (isA(Site, element) ? SEPARATION[element.scale] : undefined)));
  const typeLabel = (scales.size === 1 && [...scales][0]) || own[0].typeLabel;
  const label = own.length === 1 ? typeLabel : typeLabel.split(' or ').map(plural).join(' or ');
  const list = joinFirstNames(own.map(nameOf));
  return own.length === 1 && list.toLowerCase().startsWith(typeLabel.toLowerCase()) ? list : `${label} ${list}`;
}

function plural(noun: string): string {
  return /(?:s|x|ch)$/.test(noun) ? `${noun}es` : `${noun.replace(/(?<![aeou])y$/, 'ie')}s`;
}

import { baseOf, listLookSettings, LOOK_TITLES, lookChoiceOf } from '../model/look.ts';
import { ASSUMPTION_KEYS } from '../model/assumptions.ts';
import { SEPARATION, TARGET_OS, type Design } from '../model/design.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import { DOCUMENT_SECTIONS, PAPER_SIZES, sectionsOf } from '../model/documentSettings.ts';
import type { ElementBase, ElementId } from '../model/element.ts';
import { metadataOf } from '../model/field.ts';
import { describeGoal } from '../model/goal.ts';
import { drawingChanges, viewChanges } from './diffViews.ts';
import type { FieldChange } from './fieldChange.ts';
import { formatFieldValue } from './formatFieldValue.ts';

/** The change to one element or, without an id, to the settings of the design. */
export interface ElementChange {
  readonly kind: 'added' | 'removed' | 'changed';
  readonly elementId: ElementId | undefined;
  readonly name: string;
  /** The label of the element's type, such as "DRBD resource". Empty for the design itself. */
  readonly typeLabel: string;
  readonly fields: readonly FieldChange[];
}

const RANK = { changed: 0, added: 1, removed: 2 } as const;

/** Everything that differs between two designs: changed elements first, then added and removed ones, each in sibling order. */
export function diffDesigns(before: DesignIndex, after: DesignIndex): ElementChange[] {
  const isMoved = movedSiblings(before, after);
  const elements = [...after.elements, ...before.elements.filter((element) => !after.get(element.id))].flatMap(
    (element) => elementChange(before, after, element.id, isMoved),
  );
  const settings = [...settingChanges(before.design, after.design), ...viewChanges(before, after)];
  return [
    ...(settings.length === 0
      ? []
      : [{ kind: 'changed', elementId: undefined, name: 'Design', typeLabel: '', fields: settings } as const]),
    ...elements.toSorted((a, b) => RANK[a.kind] - RANK[b.kind]),
  ];
}

function elementChange(
  before: DesignIndex,
  after: DesignIndex,
  id: ElementId,
  isMoved: (id: ElementId) => boolean,
): ElementChange[] {
  const [old, now] = [before.get(id), after.get(id)];
  const shown = now ?? old;
  if (!shown) return [];
  const place = old && now && isMoved(id) ? [placeChange(before, after, id)] : [];
  const fields = [
    ...fieldChanges(before, after, id),
    ...place,
    ...drawingChanges(before.design, after.design, id),
    ...waiverChanges(before.design, after.design, id),
  ];
  const kind = !old ? 'added' : !now ? 'removed' : 'changed';
  if (kind === 'changed' && fields.length === 0) return [];
  const typeLabel = after.catalog.get(shown.type)?.label ?? shown.type;
  return [
    {
      kind,
      elementId: id,
      name: nameIn(now ? after : before, shown),
      typeLabel,
      fields: kind === 'removed' ? [] : fields,
    },
  ];
}

/** An element's name for the list of changes. Disks of different servers often share a name, so the server is added. */
function nameIn(index: DesignIndex, element: ElementBase): string {
  const isShared = index.elements.some(
    ({ id, type, name }) => id !== element.id && type === element.type && name === element.name,
  );
  const place = isShared ? index.parentOf(element) : undefined;
  return (place ? `${element.name} of ${place.name}` : element.name) || 'unnamed';
}

function fieldChanges(before: DesignIndex, after: DesignIndex, id: ElementId): FieldChange[] {
  const [old, now] = [fieldsOf(before.get(id)), fieldsOf(after.get(id))];
  if (old === now) return [];
  const fields = after.catalog.get(String((now ?? old)?.['type']))?.fields ?? {};
  // The name of an added element is already in its heading.
  const names = new Set([...(old ? ['name'] : []), ...Object.keys(fields)]);
  const changes = [...names].flatMap((name): FieldChange[] => {
    const [was, is] = [old?.[name], now?.[name]];
    if (isSame(was, is)) return [];
    const schema = fields[name];
    const change = { before: formatFieldValue(was, schema, before), after: formatFieldValue(is, schema, after) };
    if (!old && change.after === undefined) return [];
    return [{ label: (schema && metadataOf(schema)?.label) ?? (name === 'name' ? 'Name' : name), ...change }];
  });
  const note = { label: 'Note', before: before.get(id)?.note, after: after.get(id)?.note };
  const frameIn = (index: DesignIndex): string | undefined => index.get(index.get(id)?.frameId)?.name;
  const isReframed = before.get(id)?.frameId !== after.get(id)?.frameId;
  return [
    ...changes,
    ...(isReframed ? [{ label: 'Frame', before: frameIn(before), after: frameIn(after) }] : []),
    ...(note.before === note.after ? [] : [note]),
  ];
}

function placeChange(before: DesignIndex, after: DesignIndex, id: ElementId): FieldChange {
  const placeIn = (index: DesignIndex): string => {
    const element = index.get(id);
    return String(index.children(element && index.parentOf(element)?.id).findIndex((child) => child.id === id) + 1);
  };
  return { label: 'Order', before: placeIn(before), after: placeIn(after) };
}

function fieldsOf(element: ElementBase | undefined): Readonly<Record<string, unknown>> | undefined {
  return element as Readonly<Record<string, unknown>> | undefined;
}

function waiverChanges(before: Design, after: Design, id: ElementId): FieldChange[] {
  if (before.waivers === after.waivers) return [];
  const keys = new Set([...Object.keys(before.waivers), ...Object.keys(after.waivers)]);
  return [...keys].flatMap((key) => {
    const [was, is] = [before.waivers[key], after.waivers[key]];
    const waiver = is ?? was;
    if (!waiver || waiver.elementId !== id || was?.reason === is?.reason) return [];
    return [{ label: `Waiver of ${waiver.ruleId}`, before: was?.reason, after: is?.reason }];
  });
}

const PROFILES = { production: 'Production', lab: 'Lab' } as const;

const DOCUMENT_FIELDS: Readonly<Record<string, (design: Design) => string | undefined>> = {
  Customer: ({ document }) => document?.customer,
  Author: ({ document }) => document?.author,
  Revision: ({ document }) => document?.revision,
  'Paper size': ({ document }) => PAPER_SIZES[document?.paper ?? 'a4'].label,
  'Sections of the document': ({ document }) =>
    sectionsOf(document)
      .map((id) => DOCUMENT_SECTIONS[id])
      .join(', '),
  'Own sections of the document': ({ document }) =>
    document?.ownSections
      ?.map(({ title, text, after = 'the cover' }) => `${title} (after ${after}): ${text}`)
      .join('\n'),
  'Findings left out of the document': ({ document, elements }) =>
    document?.omittedFindings
      ?.map((one) => `${one.ruleId} of ${elements[one.elementId]?.name ?? one.elementId}`)
      .join(', '),
};

function lookSettings(design: Design): ReadonlyMap<string, string> {
  const look = lookChoiceOf(design);
  const own = listLookSettings(look).map(([title, value]) => [`Look: ${title}`, value] as const);
  return new Map([['Look', LOOK_TITLES[baseOf(look)]], ...own]);
}

function settingChanges(before: Design, after: Design): FieldChange[] {
  const [former, latter] = [lookSettings(before), lookSettings(after)];
  const settings = [
    { label: 'Title', before: before.title, after: after.title },
    { label: 'Note', before: before.note, after: after.note },
    { label: 'Target OS', before: TARGET_OS[before.targetOs], after: TARGET_OS[after.targetOs] },
    { label: 'Profile', before: PROFILES[before.profile], after: PROFILES[after.profile] },
    { label: 'Failure domain level', before: SEPARATION[before.separation], after: SEPARATION[after.separation] },
    ...[...new Set([...former.keys(), ...latter.keys()])].map((label) => ({
      label,
      before: former.get(label),
      after: latter.get(label),
    })),
    { label: 'Goal', before: before.goal && describeGoal(before.goal), after: after.goal && describeGoal(after.goal) },
    ...Object.entries(DOCUMENT_FIELDS).map(([label, read]) => ({ label, before: read(before), after: read(after) })),
    ...ASSUMPTION_KEYS.map((key) => ({
      label: `Assumption ${key}`,
      before: before.assumptions?.[key]?.toString(),
      after: after.assumptions?.[key]?.toString(),
    })),
  ];
  return settings.filter((setting) => setting.before !== setting.after);
}

/** Compares plain JSON values, ignoring the order of keys. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false;
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>];
  const keys = new Set([...Object.keys(left), ...Object.keys(right)]);
  return Array.isArray(a) === Array.isArray(b) && [...keys].every((key) => isSame(left[key], right[key]));
}

/**
 * The smallest set of elements that must move to turn one sibling order into the other. An element whose rank only shifted to
 * make room does not count as moved.
 */
function movedSiblings(before: DesignIndex, after: DesignIndex): (id: ElementId) => boolean {
  const ranks = new Map(before.elements.map(({ id }, rank) => [id, rank]));
  const moved = new Map<ElementId | undefined, ReadonlySet<ElementId>>();
  return (id) => {
    const element = after.get(id);
    const parentId = element && after.parentOf(element)?.id;
    const known = moved.get(parentId) ?? movedAmong(after.children(parentId), ranks);
    moved.set(parentId, known);
    return known.has(id);
  };
}

function movedAmong(
  siblings: readonly { readonly id: ElementId }[],
  ranks: ReadonlyMap<ElementId, number>,
): ReadonlySet<ElementId> {
  const common = siblings.flatMap(({ id }) => {
    const rank = ranks.get(id);
    return rank === undefined ? [] : [{ id, rank }];
  });
  // Longest increasing subsequence of the ranks. For each length, `ends` holds the subsequence with the lowest last rank.
  const ends: { readonly id: ElementId; readonly rank: number; readonly before: unknown }[] = [];
  for (const { id, rank } of common) {
    const found = ends.findIndex((end) => end.rank > rank);
    const at = found === -1 ? ends.length : found;
    ends[at] = { id, rank, before: ends[at - 1] };
  }
  const staying = new Set<ElementId>();
  for (let at = ends.at(-1); at; at = at.before as typeof at | undefined) staying.add(at.id);
  return new Set(common.flatMap(({ id }) => (staying.has(id) ? [] : [id])));
}

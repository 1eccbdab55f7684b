import { formatFieldValue } from '#core/edits/formatFieldValue.ts';
import { effectiveValue, valueOriginOf } from '#core/edits/valueOrigins.ts';
import type { Subject } from '#core/edits/verdict.ts';
import { bySiblingOrder, referencesOf, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase, type ElementId } from '#core/model/element.ts';
import { metadataOf, type FieldMetadata } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import { displayName, formatName } from '#core/rules/formatNames.ts';
import { Disk, Filesystem } from '#kinds/common/index.ts';

/** A value that an edit has replaced or cleared, as the inspector shows it. */
export interface ReplacedValue {
  readonly label: string;
  readonly owner: string;
  readonly before: string;
  readonly after: string | undefined;
}

/**
 * The values of the `changed` elements that may be the user's, and that an edit has replaced without being asked to. Hostnames, addresses and other
 * values that describe the user's systems come first.
 */
export function findReplacedValues(
  before: DesignIndex,
  after: DesignIndex,
  changed: readonly ElementBase[],
  { label, subject }: { readonly label: string; readonly subject?: Subject | undefined },
): readonly ReplacedValue[] {
  // A value that a new element has taken over is not lost.
  const fresh = changed.filter(({ id }) => !before.get(id));
  const found = changed.toSorted(bySiblingOrder).flatMap((now) => {
    const [old, type] = [before.get(now.id), after.catalog.get(now.type)];
    if (!old || !type) return [];
    const typed = subject?.ids?.includes(now.id) ? subject.field : undefined;
    return Object.entries(type.fields).flatMap(([field, schema]) => {
      const note = metadataOf(schema);
      if (!note || field === typed || !isGiven(old, field, note)) return [];
      const [was, is] = [valueOf(old, field, note), valueOf(now, field, note)];
      if (isKept(was, is) || (typed !== undefined && is !== undefined && is === fieldValue(now, typed))) return [];
      if (note.example && is === undefined && fresh.some((one) => Object.values(one).includes(was))) return [];
      const shape = note.example?.read ? undefined : schema;
      const [from, to] = [formatFieldValue(was, shape, before), formatFieldValue(is, shape, after)];
      if (from === undefined || from === to) return [];
      const texts = note.example ? [from, to ?? from] : (changedTargets(old, now, field, after) ?? [to ?? from]);
      if (texts.every((text) => states(label, text))) return [];
      // A virtual IP address is not the address of its cluster.
      const what = type.label.endsWith(note.label) ? type.label : note.label;
      return { value: { label: what, owner: ownerOf(old, from, before), before: from, after: to }, note };
    });
  });
  return found.toSorted((a, b) => Number(!a.note.example) - Number(!b.note.example)).map(({ value }) => value);
}

/** A value without a recorded origin counts as the user's. The default of an empty field does not, unless it was confirmed. */
function isGiven(element: ElementBase, field: string, note: FieldMetadata): boolean {
  const origin = note.example && valueOriginOf(element, field, note);
  if (origin === 'example' || hasPlaceholder(element, field)) return false;
  return origin === 'entered' || fieldValue(element, field) !== undefined;
}

function valueOf(element: ElementBase, field: string, note: FieldMetadata): unknown {
  return note.example?.read ? effectiveValue(element, field, note) : fieldValue(element, field);
}

/** A list that has only grown has lost no value. */
function isKept(was: unknown, is: unknown): boolean {
  if (!Array.isArray(was)) return isSameValue(was, is);
  return was.every((entry) => Array.isArray(is) && is.some((one) => isSameValue(entry, one)));
}

/**
 * The names of the elements that a field has gained, or else lost. Undefined if it still refers to the same ones. Empty if nothing is lost: a deleted
 * target is reported by itself, and a standby that becomes the preferred server is still referred to.
 */
function changedTargets(
  old: ElementBase,
  now: ElementBase,
  field: string,
  after: DesignIndex,
): readonly string[] | undefined {
  const [was, is] = [targetsOf(old, after, field), targetsOf(now, after, field)];
  const [lost, gained] = [was.filter((id) => !is.includes(id)), is.filter((id) => !was.includes(id))];
  if (lost.length === 0) return undefined;
  const others = Array.isArray(fieldValue(old, field)) ? targetsOf(now, after) : [];
  const missed = lost.filter((id) => after.get(id) && !others.includes(id));
  return (missed.length > 0 && gained.length > 0 ? gained : missed).map((id) => formatName(after, id));
}

function targetsOf(element: ElementBase, { catalog }: DesignIndex, field?: string): readonly ElementId[] {
  return referencesOf(element, catalog).flatMap(({ path, targetId }) =>
    field === undefined || path[0] === field ? targetId : [],
  );
}

/** True if the label has the new value of a setting, as in "Switch to dual-primary" or "Move bob to Rack 2". */
function states(label: string, value: string): boolean {
  return ` ${label.replaceAll(',', '')} `.toLowerCase().includes(` ${value.toLowerCase()} `);
}

/** Addresses and filesystems are named after their values, so their parents identify them. Disks of different servers often share a name. */
function ownerOf(element: ElementBase, value: string, index: DesignIndex): string {
  const parent = index.parentOf(element);
  if (parent && element.name === value && isIpAddress(value)) return parent.name;
  if (parent && isA(Filesystem, element)) return `the filesystem on ${parent.name}`;
  return parent && isA(Disk, element) ? `${element.name} on ${parent.name}` : displayName(element, index);
}

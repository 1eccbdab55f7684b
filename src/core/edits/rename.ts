import type { Design } from '../model/design.ts';
import { indexDesign, type DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId } from '../model/element.ts';
import { metadataOf, type FieldMetadata } from '../model/field.ts';
import { fieldValue } from '../model/fieldValue.ts';
import { isHostName } from '../network/isHostName.ts';
import { derivedName } from './derivedName.ts';
import { putElements, withFields, type Edit } from './edit.ts';
import { valueOriginOf } from './valueOrigins.ts';

const LONGEST = 63;

/** Derives a valid hostname from a display name: "Mail server" gives mail-server. */
function hostNameFor(name: string): string | undefined {
  if (isHostName(name)) return name;
  const made = name
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-/, '')
    .slice(0, LONGEST)
    .replace(/-$/, '');
  return isHostName(made) ? made : undefined;
}

/** Matches the fields that hold a name used in configuration: `hostName`, `resourceName`, `volumeName`, `clusterName`, `path`. */
const MACHINE_NAME = /Name$|^path$/;
/** Matches a valid host, resource or volume name, or a path. */
const WORD = /^[A-Za-z][A-Za-z0-9_-]*$/;
const PATH = /^\/[A-Za-z0-9._/-]+$/;

/**
 * Renames an element. Configuration names that equaled the old name follow if the new name is valid for them, and a hostname is derived ("Mail
 * server" gives mail-server), unless the user has given them. Generated names such as "r0 on alice" are updated too. `hasDefaultHostName` decides
 * for files that do not record where a hostname came from.
 */
export function renameElement(
  catalog: ElementCatalog,
  id: ElementId,
  name: string,
  hasDefaultHostName: (design: Design) => boolean,
): Edit {
  return (design) => {
    const element = design.elements[id];
    if (!element || element.name === name) return design;
    const follows = (field: string, old: string): boolean => {
      const stored = element.valueOrigins?.[field];
      // A path that is typed over a path is the new path.
      if (field !== 'hostName') return field === 'path' || (stored !== 'entered' && !element.imported);
      if (old !== element.name && old !== hostNameFor(element.name)) return false;
      const schema = catalog.get(element.type)?.fields[field];
      const origin = valueOriginOf(element, field, (schema && metadataOf(schema)) ?? { label: field });
      return stored === 'named' || (origin === undefined ? hasDefaultHostName(design) : origin === 'example');
    };
    const names = namesFor(element, name).filter(({ field, old }) => follows(field, old));
    const origins = names.some(({ field }) => field === 'hostName') && { ...element.valueOrigins, hostName: 'named' };
    return patchWithDerivedNames(catalog, design, id, {
      name,
      ...Object.fromEntries(names.map(({ field, wanted }) => [field, wanted])),
      ...(origins && { valueOrigins: origins }),
    });
  };
}

/** The configuration names, such as the hostname, that a new display name suggests in place of the present ones. */
export function namesFor(element: ElementBase, name: string): { field: string; old: string; wanted: string }[] {
  return machineNamesOf(element).flatMap(([field, old]) => {
    const wanted = field === 'hostName' ? hostNameFor(name) : nextWord(element.name, old, name);
    return wanted === undefined || wanted === old ? [] : { field, old, wanted };
  });
}

function nextWord(shown: string, old: string, name: string): string | undefined {
  return old === shown && [WORD, PATH].some((sort) => sort.test(old) && sort.test(name)) ? name : undefined;
}

function machineNamesOf(element: ElementBase): (readonly [string, string])[] {
  return Object.entries(element).flatMap(([field, value]: [string, unknown]) =>
    MACHINE_NAME.test(field) && typeof value === 'string' ? [[field, value] as const] : [],
  );
}

/** Changes fields of an element, and updates the generated names of the elements that refer to it. */
export function patchWithDerivedNames(
  catalog: ElementCatalog,
  design: Design,
  id: ElementId,
  fields: Readonly<Record<string, unknown>>,
): Design {
  return putElements(design, versionsAfterPatch(indexDesign(design, catalog), id, fields));
}

/** The elements that `patchWithDerivedNames` changes. `patched` has the results of earlier patches, which must not have changed a reference. */
export function versionsAfterPatch(
  index: DesignIndex,
  id: ElementId,
  fields: Readonly<Record<string, unknown>>,
  patched: ReadonlyMap<ElementId, ElementBase> = new Map(),
): readonly ElementBase[] {
  const before = patched.get(id) ?? index.get(id);
  if (!before) return [];
  const now = withFields(before, fields);
  const machine = changes(machineNamesOf(before), machineNamesOf(now));
  const shown = new Map([...machine, ...changes([['name', before.name]], [['name', now.name]])]);
  const referrers = new Set(index.referrers(id).map(({ element }) => patched.get(element.id) ?? element));
  const called = [...referrers].flatMap((element) => {
    if (element.id === id || !refersTo(element, id)) return [];
    // Only memberships are named after their server. A service that has its server's name was named by the user.
    const lender = index.catalog.get(element.type)?.namedAfter;
    if (element.name === before.name && (lender === undefined || fieldValue(element, lender) !== id)) return [];
    const name = derivedName(element.name, shown, machine);
    return name === element.name ? [] : [{ ...element, name }];
  });
  return [now, ...called];
}

type Texts = readonly (readonly [field: string, text: string])[];

/** Pairs of old and new texts. Empty texts are skipped, because no name is derived from them. */
function changes(before: Texts, after: Texts): Map<string, string> {
  const now = new Map(after);
  const pairs = before.map(([field, old]) => [old, now.get(field) ?? ''] as const);
  return new Map(pairs.filter(([old, next]) => old !== '' && next !== ''));
}

function refersTo(element: ElementBase, id: ElementId): boolean {
  return Object.values(element).some((value: unknown) => value === id || (Array.isArray(value) && value.includes(id)));
}

/**
 * The new display name if the old name equaled the field value being changed, such as a path or "GFS2". `options` holds the labels of the field's
 * values.
 */
export function nameAfterFieldChange(
  element: ElementBase,
  field: string,
  value: unknown,
  options: FieldMetadata['options'] = {},
): { readonly name?: string } {
  const old: unknown = Object.entries(element).find(([name]) => name === field)?.[1];
  if (typeof old !== 'string' || typeof value !== 'string') return {};
  if (
    old === element.name ||
    (old === '' && element.imported && /^Unknown | on /.test(element.name) && /^(?:ip|hostName)$/.test(field))
  )
    return { name: value };
  const isCalledSo = [old.toUpperCase(), options[old], shortLabel(options[old])].includes(element.name);
  return isCalledSo ? { name: shortLabel(options[value]) ?? asName(value, options[value]) } : {};
}

/** "Web" for the label "Web (Apache HTTP Server)"; undefined for a label without parentheses. */
function shortLabel(label: string | undefined): string | undefined {
  return /^(.+) \(.+\)$/.exec(label ?? '')?.[1];
}

/** A value capitalized like its label ("Web"), or in upper case if the label has no capitals or is longer. */
function asName(value: string, word = value): string {
  return word !== value && word.toLowerCase() === value ? word : value.toUpperCase();
}

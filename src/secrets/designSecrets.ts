import { patchElement, putElements } from '#core/edits/edit.ts';
import { memoize, memoizeFor } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase, ElementCatalog, ElementId, ElementType } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { sha256 } from '#formats/sha256.ts';
import { REMOVED } from './removeSecrets.ts';
import { replaceInData } from './replaceInData.ts';
import { CHANGE_ME } from './replaceSecrets.ts';

/** A field that holds a secret. It never has the value. */
export interface SecretPlace {
  readonly elementId: ElementId;
  readonly field: string;
  /** The field and its element, in words. */
  readonly place: string;
  /** `entered`: the hosts fill in a placeholder. `refused`: they need the value, but cannot fill it in. `removed`: it only describes something. */
  readonly fate: 'entered' | 'refused' | 'removed';
}

/** Something with placeholders instead of its secrets, where these were, and their values. */
interface Cleaned<T> {
  readonly clean: T;
  readonly places: readonly SecretPlace[];
  readonly values: readonly string[];
}

/** The labels of the fields that all elements have. */
const COMMON_LABELS: Readonly<Record<string, string>> = { name: 'Name', note: 'Note', imported: 'Imported text' };

/**
 * The design with a placeholder for each secret. Everything that is generated from a design starts here. A design without secrets is returned as it
 * is.
 */
export function withoutSecrets(design: Design, catalog: ElementCatalog): Design {
  return secretsOfDesign(design, catalog).clean;
}

export const secretsOfDesign = memoizeFor((design: Design, catalog: ElementCatalog): Cleaned<Design> => {
  const elements = Object.values(design.elements)
    .map((element) => secretsOfElement(element, catalog))
    .filter(({ places }) => places.length > 0);
  const others = Object.entries(design)
    .filter(([key]) => key !== 'elements')
    .map(([key, value]: [string, unknown]) => ({ key, ...cleanDescription(value) }))
    .filter(({ values }) => values.length > 0);
  const changed = elements.flatMap(({ clean, values }) => (values.length > 0 ? clean : []));
  const clean = putElements(design, changed);
  return {
    clean: others.length === 0 ? clean : { ...clean, ...Object.fromEntries(others.map((one) => [one.key, one.clean])) },
    places: elements.flatMap(({ places }) => places),
    values: [...elements, ...others].flatMap(({ values }) => values),
  };
});

export const secretsOfElement = memoizeFor((element: ElementBase, catalog: ElementCatalog): Cleaned<ElementBase> => {
  const type = catalog.get(element.type);
  const name = String(cleanDescription(element.name).clean);
  const [places, values, changes]: [SecretPlace[], string[], Record<string, unknown>] = [[], [], {}];
  for (const [field, value] of Object.entries(element) as [string, unknown][]) {
    const schema = type?.fields[field];
    const fate = fateOf(type, field);
    const count = values.length;
    const clean = replaceInData(value, schema && field, (secret, { option, isStatement }) => {
      values.push(secret);
      if (fate === 'entered')
        return placeholderFor(element.id, `${name}_${option}`, `${field} ${values.length - count}`);
      return fate === 'refused' || isStatement ? CHANGE_ME : REMOVED;
    });
    if (clean !== value) changes[field] = clean;
    // A placeholder that no host fills in is as unusable as the secret.
    if (clean !== value || (fate === 'refused' && JSON.stringify([value]).includes(CHANGE_ME))) {
      const label = (schema && metadataOf(schema)?.label) ?? COMMON_LABELS[field] ?? field;
      places.push({ elementId: element.id, field, place: `“${label}” of ${name}`, fate });
    }
  }
  return { clean: values.length > 0 ? { ...element, ...changes } : element, places, values };
});

/** The edit that puts placeholders in place of the secrets in one field. */
export function replaceSecretsIn(id: ElementId, field: string, catalog: ElementCatalog): (design: Design) => Design {
  return (design) => {
    const element = design.elements[id];
    return element
      ? patchElement(design, id, { [field]: fieldValue(secretsOfElement(element, catalog).clean, field) })
      : design;
  };
}

/** A new value for a field, with placeholders for its secrets. Undefined if it has none, or if the field only describes something. */
export function guardSetting(
  element: ElementBase | undefined,
  field: string,
  value: unknown,
  catalog: ElementCatalog,
): (SecretPlace & { readonly value: unknown }) | undefined {
  if (!element) return undefined;
  const { clean, places } = secretsOfElement({ ...element, [field]: value }, catalog);
  const place = places.find((each) => each.field === field && each.fate !== 'removed');
  const guarded = fieldValue(clean, field);
  return place && guarded !== value ? { ...place, value: guarded } : undefined;
}

export function describeRefusal({ place }: SecretPlace): string {
  return `${place} holds a secret that cannot be entered on the hosts.`;
}

function fateOf(type: ElementType | undefined, field: string): SecretPlace['fate'] {
  const schema = type?.fields[field];
  if (!schema || type.isDescriptive) return 'removed';
  return metadataOf(schema)?.secrets ?? 'refused';
}

/** The suffix tells apart the secrets of a field, and those of elements that have the same name. */
function placeholderFor(id: ElementId, title: string, position: string): string {
  const suffix = sha256(Uint8Array.from(`${id} ${position}`, (char) => char.charCodeAt(0))).slice(0, 6);
  return [CHANGE_ME, title.slice(-60), suffix].join('_').replace(/[^A-Za-z0-9]+/g, '_');
}

function cleanDescription(data: unknown): Omit<Cleaned<unknown>, 'places'> {
  return typeof data === 'object' && data !== null ? cleanObject(data) : cleanData(data);
}

const cleanObject = memoize<object, Omit<Cleaned<unknown>, 'places'>>(cleanData);

function cleanData(data: unknown): Omit<Cleaned<unknown>, 'places'> {
  const values: string[] = [];
  const clean = replaceInData(data, undefined, (secret) => {
    values.push(secret);
    return REMOVED;
  });
  return { clean, values };
}

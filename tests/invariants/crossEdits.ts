import type { Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { metadataOf } from '#core/model/field.ts';
import { fieldShape } from '#core/model/fieldShape.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { acceptsType, referencesIn } from '#core/model/reference.ts';
import { engine } from '#engine/engine.ts';

// The edits come from the schema and not from the declared claims, so that they also find a missing claim.

export interface CrossEdit {
  /** Edits with one title differ only in which of several alike elements they take. */
  readonly title: string;
  readonly isReference?: true;
  readonly changed: () => ElementBase;
}

type IsFirst = (id: string) => boolean;

const SHAPES = {
  address: /^[\d.]{7,}$/,
  subnet: /\d\/\d+$/,
  device: /^\/dev\//,
  path: /^\//,
  iqn: /^iqn\./,
  wwn: /^[\da-f:]{16,}$/,
};
/** The shapes of the optional fields that the templates leave empty. */
const EMPTY_FIELDS: Record<string, string> = {
  headIps: 'address',
  targetDevice: 'device',
  mountPoint: 'path',
  stateDir: 'path',
  directories: 'path',
  iqn: 'iqn',
};

/** A field can hold the values of fields with the same shape. Plain names and numbers go by the name of the field. */
function shapeOf(field: string, value: unknown): string {
  const shape = typeof value === 'string' && Object.entries(SHAPES).find(([, pattern]) => pattern.test(value))?.[0];
  return shape || (EMPTY_FIELDS[field] ?? field);
}

function labelOf(element: ElementBase): string {
  const traits = ['agent', 'purpose', 'fsType', ...(element.type === 'service' ? [] : ['role'])].flatMap(
    (field) => (fieldValue(element, field) as string | undefined) ?? [],
  );
  return [element.type, ...(element.type === 'network' ? [] : traits)].join(' ');
}

/** Copies each value onto each other element that can hold it. A device also gives a partition and its volume group. */
export function copiedValues(design: Design, isFirst: IsFirst): CrossEdit[] {
  const slots = Object.values(design.elements).flatMap((element) => {
    const type = engine.catalog.get(element.type)!;
    return Object.entries(type.isDescriptive ? {} : type.fields).flatMap(([field, schema]) => {
      const [kind, value] = [fieldShape(schema)?.kind, fieldValue(element, field)];
      const isValue = /^text|^number/.test(kind ?? '') && !metadataOf(schema)?.unit;
      return isValue ? { element, field, value, isList: kind === 'text list', shape: shapeOf(field, value) } : [];
    });
  });
  const sources = slots.flatMap((slot) => {
    if (slot.value === undefined || slot.value === '' || slot.isList) return [];
    const [, group] = /^\/dev\/(\w+)\//.exec(slot.value as string) ?? [];
    if (group) return [slot, { ...slot, value: group, shape: 'volumeGroup' }];
    return slot.shape === 'device'
      ? [slot, { ...slot, field: 'partition', value: `${slot.value as string}1` }]
      : [slot];
  });
  return sources.flatMap((from) =>
    slots
      .filter((to) => to.shape === from.shape && to.element !== from.element && to.value !== from.value)
      .map((to) => {
        const isAcross = isFirst(from.element.id) !== isFirst(to.element.id);
        const isNear = fieldValue(from.element, 'serverId') === fieldValue(to.element, 'serverId');
        return {
          title: `${from.field} of ${labelOf(from.element)} as ${to.field} of ${labelOf(to.element)}, ${isAcross ? 'across' : isNear ? 'nearby' : 'within'}`,
          changed: () => ({ ...to.element, [to.field]: to.isList ? [from.value] : from.value }),
        };
      }),
  );
}

/** Points each reference to the other template. A list of references also gets another entry, and an empty reference a target. */
export function crossedReferences(design: Design, isFirst: IsFirst): CrossEdit[] {
  const elements = Object.values(design.elements);
  return elements.flatMap((element) =>
    engine.catalog.get(element.type)!.references.flatMap((reference) => {
      const { path, spec } = reference;
      const places: (readonly (string | number)[])[] =
        path.length === 1 ? [path] : referencesIn(element, [reference]).map((use) => use.path);
      const count = places.length;
      if (path.length === 2) places.push([path[0]!, count]);
      const targets = elements.filter(
        ({ id, type }) =>
          isFirst(id) !== isFirst(element.id) &&
          spec.to !== 'any' &&
          acceptsType(spec, type, (one) => one in engine.layers),
      );
      return places.flatMap((place, at) =>
        targets.map((target) => ({
          title: `${path.join('.')} of ${labelOf(element)} ${at === count ? 'plus' : 'to'} ${labelOf(target)}`,
          isReference: true,
          changed: () => withValue(element, place, target.id) as ElementBase,
        })),
      );
    }),
  );
}

function withValue(holder: unknown, [key, ...rest]: readonly (string | number)[], value: string): unknown {
  if (key === undefined) return value;
  const copy = Object.assign(typeof key === 'number' ? [] : {}, holder) as Record<string, unknown>;
  return Object.assign(copy, { [key]: withValue(copy[key], rest, value) });
}

import { referencePaths } from '../../src/core/model/reference.ts';
import { z } from '../../src/core/schema.ts';
import { engine } from '../../src/engine/engine.ts';

const MARKER = /zq\d+z/g;

/** The markers in a text, whatever their case. */
export const markersIn = (text) => new Set(text.toLowerCase().match(MARKER));

/**
 * Puts a unique marker into the id and into every text of every element, and into the texts of the design. `owners` tells
 * the element and the field of each marker, and `newMarker` makes further ones.
 */
export function markedDesign(source) {
  const owners = new Map();
  const newMarker = (field, id?) => {
    const marker = `zq${owners.size}z`;
    owners.set(marker, { field, id });
    return marker;
  };
  const ids = new Map(
    Object.values(source.elements).map(({ id, type }) => {
      const next = `${type}-zq${owners.size}z`;
      newMarker(`${type}.id`, next);
      return [id, next];
    }),
  );
  const renamed = JSON.parse(JSON.stringify(source.elements), (key, value) =>
    key !== 'type' && ids.has(value) ? ids.get(value) : value,
  );
  const elements = Object.values(renamed).map((element) => {
    const { id, type, callsIds = [], targetIds = [] } = element;
    const [otherId] = [...callsIds, ...targetIds];
    const fields = Object.entries(engine.catalog.get(type).fields).flatMap(([name, schema]) => {
      const value = mark(schema, element[name], `${type}.${name}`, {
        newMarker: (field) => newMarker(field, id),
        otherId,
      });
      return value !== undefined && schema.safeParse(value).success ? [[name, value]] : [];
    });
    const texts = { name: newMarker(`${type}.name`, id), note: newMarker(`${type}.note`, id) };
    return [id, { ...element, ...Object.fromEntries(fields), ...texts }];
  });
  const [[elementId]] = elements;
  const waiver = { ruleId: 'common/no-backup', elementId, reason: newMarker('waiver.reason') };
  const { views: _, ...rest } = source;
  const design = {
    ...rest,
    title: newMarker('design.title'),
    note: newMarker('design.note'),
    document: { customer: newMarker('document.customer') },
    waivers: { [`${waiver.ruleId} ${elementId}`]: waiver },
    view: { hiddenLayers: [], direction: source.view.direction, titles: source.view.titles },
    elements: Object.fromEntries(elements),
  };
  return { design, owners, newMarker };
}

/** An empty list gets a row. Such a row refers to `otherId`, and has the first of its choices. */
function mark(schema, value, field, source, isRow = false) {
  if (schema instanceof z.ZodOptional) return mark(schema.def.innerType, value, field, source);
  if (schema instanceof z.ZodArray) {
    const items = (value?.length ? value : [undefined]).map((item) => mark(schema.def.element, item, field, source));
    return items.includes(undefined) ? value : items;
  }
  if (schema instanceof z.ZodObject) {
    const entries = Object.entries(schema.def.shape)
      .map(([name, inner]) => [name, mark(inner, value?.[name], `${field}.${name}`, source, true)])
      .filter(([, inner]) => inner !== undefined);
    return value || markersIn(JSON.stringify(entries)).size > 0 ? Object.fromEntries(entries) : undefined;
  }
  if (referencePaths(schema).length > 0)
    return value ?? (isRow && !field.endsWith('.storageId') ? source.otherId : undefined);
  if (!(schema instanceof z.ZodString)) return value ?? (isRow ? schema.options?.[0] : undefined);
  const marker = `${value?.startsWith('/') ? '/' : ''}${source.newMarker(field)}`;
  return schema.safeParse(marker).success ? marker : value;
}

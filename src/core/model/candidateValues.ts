import type { DesignIndex } from './designIndex.ts';
import type { ElementBase } from './element.ts';
import { fieldShape, type FieldShape } from './fieldShape.ts';
import { fieldValue } from './fieldValue.ts';
import type { ReferenceSpec } from './reference.ts';

/** The most elements that are tried as the target of an unknown reference, so that the work stays linear. */
const MAX_TARGETS = 32;

/** Stands for an element that the imported files do not mention. */
const MISSING_ID = 'unlisted';

/** A sample of the values that an unknown field could have, derived from its schema. References lead to the elements of `index`. */
export function candidateValues(element: ElementBase, field: string, index: DesignIndex): readonly unknown[] {
  const schema = index.catalog.get(element.type)?.fields[field];
  const shape = schema && fieldShape(schema);
  const values = [...(shape ? valuesOf(shape, element, field, index) : []), undefined];
  return values.filter((value) => schema?.safeParse(value).success);
}

function valuesOf(shape: FieldShape, element: ElementBase, field: string, index: DesignIndex): readonly unknown[] {
  // Values that contain the element's position differ from those of other elements.
  const { order } = element;
  const subnet = `198.18.${(order >> 8) % 256}`;
  switch (shape.kind) {
    case 'choice':
      return shape.options;
    case 'switch':
      return [true, false];
    case 'number':
      return [order + 10, 1, 2, 0, 16, 3_600, 20_000 + order];
    case 'text':
      return [`name${order}`, `${subnet}.${order % 256}`, `/dev/name${order}`, `${subnet}.0/24`, ''];
    case 'text list':
      return [[], [`name${order}`], [`${1_024 + order}`]];
    case 'reference':
      return targetsOf(shape.spec, index);
    case 'reference list': {
      const ids = targetsOf(shape.spec, index);
      return [ids, ...ids.slice(0, 3).map((id) => [id]), [], [MISSING_ID]];
    }
    case 'rows':
      return [fieldValue(element, field), []];
  }
}

/** A reference to storage has no targets, because an import links the storage that it knows. */
function targetsOf({ to }: ReferenceSpec, index: DesignIndex): readonly string[] {
  const types = typeof to === 'string' ? [] : to.flatMap((type) => index.catalog.get(type) ?? []);
  return types.flatMap((type) => index.all(type).slice(0, MAX_TARGETS)).map(({ id }) => id);
}

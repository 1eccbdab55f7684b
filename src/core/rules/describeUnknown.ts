import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase } from '../model/element.ts';
import { metadataOf } from '../model/field.ts';
import { formatQualifiedName } from './formatNames.ts';

/** Names some fields of an element: `“Subnet” of replication`. */
export function describeUnknown(element: ElementBase, fields: readonly string[], index: DesignIndex): string {
  const schemas = new Map(Object.entries(index.catalog.get(element.type)?.fields ?? {}));
  const labels = fields.map((field) => {
    const schema = schemas.get(field);
    return `“${(schema && metadataOf(schema)?.label) ?? field}”`;
  });
  // The names of replicas, bricks and paths already include their place.
  return `${labels.join(', ')} of ${/ (?:on|to) /.test(element.name) ? element.name : formatQualifiedName(element, index)}`;
}

import { memoize } from '../lazy.ts';
import type { Design } from './design.ts';
import type { ElementBase } from './element.ts';

/**
 * Serializes a design as JSON with two-space indentation and a final newline. Elements are sorted by id and fields have a fixed
 * order, so equal designs give identical text.
 */
export function printDesign(design: Design): string {
  const { format, versions, title, targetOs, profile, separation, view, elements, waivers } = design;
  const frame = {
    ...(design.$schema === undefined ? {} : { $schema: design.$schema }),
    format,
    versions: sortKeys(versions),
    title,
    ...(design.note === undefined ? {} : { note: design.note }),
    targetOs,
    profile,
    separation,
    ...(design.assumptions && { assumptions: sortKeys(design.assumptions) }),
    ...(design.goal && { goal: sortKeys(design.goal) }),
    ...(design.document && { document: sortKeys(design.document) }),
    ...(design.imported && { imported: sortKeys(design.imported) }),
    ...(design.look && { look: sortKeys(design.look) }),
    view: sortKeys(view),
    ...(design.views && { views: sortKeys(design.views) }),
    elements: {},
    waivers: sortKeys(waivers),
  };
  const lines = Object.values(elements)
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map((element) => `    ${JSON.stringify(element.id)}: ${printElement(element)}`);
  const text = JSON.stringify(frame, null, 2);
  // JSON strings contain no raw newlines, so this pattern can match only the top-level field.
  const whole = lines.length === 0 ? text : text.replace(EMPTY, () => `\n  "elements": {\n${lines.join(',\n')}\n  }`);
  return `${whole}\n`;
}

const EMPTY = '\n  "elements": {}';

/** Caches the text of each element, so that only changed elements are serialized after an edit. */
const printElement = memoize((element: ElementBase) =>
  JSON.stringify(sortKeys(element), null, 2).replaceAll('\n', '\n    '),
);

/** Sorts the keys of a value and of all objects in it; arrays keep their order. */
export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (value === null || typeof value !== 'object') return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, inner]) => [key, sortKeys(inner)]));
}

import { effectiveValue, exampleFields, valueOriginOf } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { printSize } from '#core/model/size.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { formatBytes } from '#kinds/common/index.ts';

export const EXAMPLE_MARK = '†';

/** Marks the values that Quorate has made up: examples, and the placeholders of an import. */
export interface ExampleMarker {
  isExample(elementId: ElementId, field: string): boolean;
  /** Marks each such value in the texts of plain data. A text that is also a real value or a name in the design is left as it is. */
  mark<T>(data: T): T;
}

/** An address, path, name or size. It does not end with the punctuation of a sentence. */
const VALUE = /\d+(?:\.\d+)? [KMGTP]i?B\b|[\w/][\w./:-]*\w(?:::)?/g;

export function createExampleMarker(engine: EditorEngine, design: Design): ExampleMarker {
  const { index } = engine.analyze(design);
  const madeUp = new Set(listExamples(engine, design).map(({ elementId, field }) => `${elementId} ${field}`));
  const [examples, real] = [
    new Set<string>(),
    new Set(index.elements.flatMap(({ name }) => (isIpAddress(name) ? [] : name))),
  ];
  for (const element of index.elements) {
    const type = index.catalog.get(element.type);
    for (const [field, note] of type ? exampleFields(type) : []) {
      const key = `${element.id} ${field}`;
      // The bundle does not use every example, such as the size of an OS disk.
      if (['unknown', 'example'].includes(valueOriginOf(element, field, note) ?? '')) madeUp.add(key);
      const value = effectiveValue(element, field, note) ?? '';
      const texts = typeof value === 'number' ? [formatBytes(value), printSize(value)] : value.split(', ');
      // A plain word or number would also match ordinary text.
      for (const text of texts.filter((one) => /[./: ]/.test(one))) (madeUp.has(key) ? examples : real).add(text);
    }
  }
  const isMarked = (text: string): boolean => examples.has(text) && !real.has(text);
  const markText = (text: string): string =>
    text.replace(VALUE, (value, at: number) => {
      const isExample = isMarked(value) || isMarked(value.replace(/(?<=[\d.]{7})[/:]\d+$/, ''));
      return isExample && text[at + value.length] !== EXAMPLE_MARK ? `${value}${EXAMPLE_MARK}` : value;
    });
  const mark = (data: unknown): unknown => {
    if (typeof data === 'string') return markText(data);
    if (Array.isArray(data)) return data.map(mark);
    if (typeof data !== 'object' || data === null || Object.getPrototypeOf(data) !== Object.prototype) return data;
    return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, key === 'svg' ? value : mark(value)]));
  };
  return {
    isExample: (elementId, field) => madeUp.has(`${elementId} ${field}`),
    mark: <T>(data: T): T => (examples.size === 0 ? data : (mark(data) as T)),
  };
}

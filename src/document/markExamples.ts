import { effectiveValue, exampleFields, valueOriginOf } from '#core/edits/valueOrigins.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { printSize } from '#core/model/size.ts';
import { isIpAddress } from '#core/network/isIpAddress.ts';
import type { Finding } from '#core/rules/rule.ts';
import type { EditorEngine } from '#engine/createEngine.ts';
import { listExamples } from '#engine/listExamples.ts';
import { formatBytes, stackOf } from '#kinds/common/index.ts';

export const EXAMPLE_MARK = '†';

/** Marks the values that Quorate has made up: examples, and the placeholders of an import. */
export interface ExampleMarker {
  readonly isExample: (elementId: ElementId, field: string) => boolean;
  /** The text of a field's value, with the mark if that field is an example. */
  readonly value: (text: string, elementId: ElementId, field: string) => string;
  /** A size that is computed for some storage, with the mark if the size of a layer below it is an example. */
  readonly capacity: (text: string, storageId: ElementId) => string;
  /** The message of a finding, with the marks of its elements and of their storage. */
  readonly message: (finding: Pick<Finding, 'message' | 'elementId' | 'related'>) => string;
  /**
   * Marks plain data whose texts are already formatted. A part of a diagram gets the marks of its own elements. Other text has no element, so only an
   * address, path or name that is an example wherever the design has it is marked there, and never a size.
   */
  readonly mark: <T>(data: T) => T;
}

/** One way in which the value of a field is printed. */
interface PrintedValue {
  readonly elementId: ElementId;
  readonly text: string;
  readonly isExample: boolean;
}

const SIZE = /^\d+(?:\.\d+)? [kKMGTP]?i?B$/;
/** A size, address, path or name. It does not end with the punctuation of a sentence. */
const VALUE = /\d+(?:\.\d+)? [kKMGTP]?i?B\b|[\w/][\w./:-]*\w(?:::)?/g;

export function createExampleMarker(engine: EditorEngine, design: Design): ExampleMarker {
  const { index, paths } = engine.analyze(design);
  const listed = listExamples(engine, design);
  const madeUp = new Set(listed.map(({ elementId, field }) => `${elementId} ${field}`));
  const isExample: ExampleMarker['isExample'] = (elementId, field) => madeUp.has(`${elementId} ${field}`);
  const values = index.elements.flatMap((element) => {
    const type = index.catalog.get(element.type);
    return (type ? exampleFields(type) : []).flatMap(([field, note]): PrintedValue[] => {
      const origin = valueOriginOf(element, field, note);
      // An example that the bundle does not use, such as the size of an OS disk, is not listed. It is confirmed together with those that are.
      if (origin === 'unknown' || (origin === 'example' && listed.length > 0)) madeUp.add(`${element.id} ${field}`);
      const value = effectiveValue(element, field, note) ?? '';
      const texts = typeof value === 'number' ? [formatBytes(value), printSize(value)] : value.split(', ');
      // A plain word or number would also match ordinary text.
      return texts
        .filter((text) => /[./: ]/.test(text))
        .map((text) => ({ elementId: element.id, text, isExample: isExample(element.id, field) }));
    });
  });
  const byText = groupBy(values, ({ text }) => text);
  const names = new Set(index.elements.flatMap(({ name }) => (isIpAddress(name) ? [] : name)));
  const layersOf = (ids: readonly ElementId[]): ElementId[] => stackOf(ids, paths).map(({ id }) => id);
  const hasExampleSize = (id: ElementId): boolean => layersOf([id]).some((one) => isExample(one, 'size'));
  const isMarked = (text: string, ids: readonly ElementId[]): boolean => {
    const all = names.has(text) ? [] : (byText.get(text) ?? []);
    const own = all.filter(({ elementId }) => ids.includes(elementId));
    if (own.length > 0 || SIZE.test(text)) return own.some((one) => one.isExample);
    return all.length > 0 && all.every((one) => one.isExample);
  };
  const markText = (text: string, isMadeUp: (value: string) => boolean): string =>
    text.replace(VALUE, (value, at: number) => {
      const withoutPort = value.replace(/(?<=[\d.]{7})[/:]\d+$/, '');
      return withMark(value, text[at + value.length] !== EXAMPLE_MARK && (isMadeUp(value) || isMadeUp(withoutPort)));
    });
  // Storage without a size of its own is drawn with one that is computed.
  const isComputed = (id: ElementId): boolean => !('size' in (index.get(id) ?? {})) && hasExampleSize(id);
  const mark = (data: unknown, ids: readonly ElementId[]): unknown => {
    if (typeof data === 'string')
      return markText(data, (value) => isMarked(value, ids) || (SIZE.test(value) && ids.some(isComputed)));
    if (Array.isArray(data)) return data.map((one) => mark(one, ids));
    if (typeof data !== 'object' || data === null || Object.getPrototypeOf(data) !== Object.prototype) return data;
    const { elementId, of, alsoIds = [] } = data as { elementId?: ElementId; of?: ElementId; alsoIds?: ElementId[] };
    const own = elementId === undefined ? ids : [of ?? [], elementId, alsoIds].flat();
    return Object.fromEntries(
      Object.entries(data).map(([key, value]) => [key, key === 'svg' ? value : mark(value, own)]),
    );
  };
  return {
    isExample,
    value: (text, elementId, field) => withMark(text, isExample(elementId, field)),
    capacity: (text, storageId) => withMark(text, hasExampleSize(storageId)),
    message: ({ message, elementId, related }) => {
      const ids = layersOf([elementId, ...related]);
      return markText(message, (value) => isMarked(value, ids));
    },
    mark: <T>(data: T): T => (madeUp.size === 0 ? data : (mark(data, []) as T)),
  };
}

function withMark(text: string, isExample: boolean): string {
  return isExample ? `${text}${EXAMPLE_MARK}` : text;
}

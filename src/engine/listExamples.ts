import { effectiveValue, exampleFields, isUsedField, valueOriginOf } from '#core/edits/valueOrigins.ts';
import { memoize, once } from '#core/lazy.ts';
import type { Design } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { ExampleValue } from '#core/model/exampleValue.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { FloatingAddress, formatBytes, Site } from '#kinds/common/index.ts';
import { productionExamples } from '#templates/production/index.ts';
import type { EditorEngine } from './createEngine.ts';

/** The example values that the bundle of a design would use. They are not findings, because they may match the real systems. */
export function listExamples(engine: EditorEngine, design: Design): readonly ExampleValue[] {
  const { index } = engine.analyze(design);
  const looksLikeExample = createGuess(engine, index);
  return index.elements.flatMap((element) => {
    const type = index.catalog.get(element.type);
    return (type ? exampleFields(type) : []).flatMap(([field, note]) => {
      const [value, origin] = [effectiveValue(element, field, note), valueOriginOf(element, field, note)];
      if (value === undefined || !isUsedField(element, note, index)) return [];
      if (origin === undefined ? !looksLikeExample(element, field) : origin !== 'example') return [];
      const text = typeof value === 'number' ? formatBytes(value) : value;
      return { elementId: element.id, field, owner: ownerOf(element, text, index), label: note.label, value: text };
    });
  });
}

function ownerOf(element: ElementBase, value: string, index: DesignIndex): string {
  const parent = index.parentOf(element);
  if (isA(FloatingAddress, element)) return `Virtual IP of ${parent?.name}`;
  if (!parent || isA(Site, parent)) return element.name;
  return element.name === value ? parent.name : formatQualifiedName(element, index);
}

const templateDesigns = memoize((engine: EditorEngine) =>
  [...engine.templates, ...productionExamples].map((template) => engine.startFrom(template)),
);

/** For a value without a recorded origin: whether it is in the host table, and equals a default or the value in a template. */
function createGuess(engine: EditorEngine, index: DesignIndex): (element: ElementBase, field: string) => boolean {
  const cells = once(() =>
    groupBy(
      engine.kinds.flatMap((kind) => kind.edits.hostCells?.(index) ?? []),
      ({ elementId }) => elementId,
    ),
  );
  const recordsOrigins = once(() => index.elements.some(({ valueOrigins }) => valueOrigins));
  return (element, field) => {
    // Nobody has chosen the default of an empty field.
    if (fieldValue(element, field) === undefined) return recordsOrigins();
    const cell = cells()
      .get(element.id)
      ?.find((one) => one.field === field);
    const isIn = ({ elements: { [element.id]: model } }: Design): boolean =>
      model !== undefined && isSameValue(fieldValue(model, field), fieldValue(element, field));
    return cell !== undefined && (cell.isDefault || templateDesigns(engine).some(isIn));
  };
}

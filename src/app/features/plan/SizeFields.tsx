import { useId } from 'react';
import type { ElementId } from '#core/model/element.ts';
import { parseSize, printSize } from '#core/model/size.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { decimalSeparator } from '../inspector/FieldEditor.tsx';
import { TextBox } from '../inspector/TextBox.tsx';
import type { UnknownSize } from './currentSizes.ts';

const MARK = decimalSeparator();

/** Asks for the sizes that the current state lacks. */
export function SizeFields({
  unknown,
  sizes,
  onChange,
}: {
  readonly unknown: readonly UnknownSize[];
  readonly sizes: ReadonlyMap<ElementId, number>;
  readonly onChange: (sizes: ReadonlyMap<ElementId, number>) => void;
}) {
  const prefix = useId();
  if (unknown.length === 0) return null;
  const textOf = (size: number | undefined): string => (size === undefined ? '' : printSize(size, MARK));
  const accept = (id: ElementId, text: string): Result<string, string> => {
    const size = text.trim() === '' ? succeed(undefined) : parseSize(text, MARK);
    if (!size.ok) return size;
    if (size.value === 0) return fail('Enter a size above zero.');
    const changed = new Map(sizes);
    if (size.value === undefined) changed.delete(id);
    else changed.set(id, size.value);
    onChange(changed);
    return succeed(textOf(size.value));
  };
  return (
    <fieldset className="flex max-h-40 flex-wrap gap-x-4 gap-y-1 overflow-y-auto">
      <legend className="text-muted">The current state lacks these sizes. Enter them to grow the storage.</legend>
      {unknown.map(({ id, name }, at) => (
        <div key={id} className="min-w-0">
          <label htmlFor={`${prefix}-${at}`} className="break-words">
            Current size of {name}
          </label>
          <TextBox id={`${prefix}-${at}`} stored={textOf(sizes.get(id))} accept={(text) => accept(id, text)} />
        </div>
      ))}
    </fieldset>
  );
}

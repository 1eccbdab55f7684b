import { inSequence, type Edit } from '#core/edits/edit.ts';
import type { EditContext, Kind } from '#kinds/contract/kind.ts';
import type { Line, LineRef } from '#kinds/contract/line.ts';

/** What the gestures do to a drawn line. A line that stands for several parts is labeled and deleted in all of them. */
export function resolveLine(
  kinds: readonly Kind[],
  context: EditContext,
  { elementIds, key }: LineRef,
  settle: (edit: Edit) => Edit,
): Line | undefined {
  const lines = elementIds
    .flatMap((id) => context.index.get(id) ?? [])
    .flatMap((element) => kinds.flatMap((kind) => kind.edits.line?.(element, key, context) ?? []));
  const [first] = lines;
  if (!first) return undefined;
  const set = (value: string): Edit =>
    settle(inSequence(lines.flatMap(({ text }) => (typeof text === 'object' ? text.set(value) : []))));
  return {
    ...first,
    ...(typeof first.text === 'object' && { text: { ...first.text, set } }),
    ...(first.remove && { remove: settle(inSequence(lines.flatMap(({ remove }) => remove ?? []))) }),
  };
}

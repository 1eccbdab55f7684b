import { groupBy } from '#core/model/groupBy.ts';
import type { PictureLine } from './picture.ts';

/** Makes one line of those that look the same. The author's arrows stay apart. */
export function joinLines(lines: readonly PictureLine[]): PictureLine[] {
  const alike = groupBy(lines, ({ id, from, to, meaning, label, role, tint, set }) =>
    meaning === 'plain'
      ? id
      : [...(set ? [from, to].sort() : [from, to]), meaning, meaning !== 'use' && label, role, tint].join('\n'),
  );
  return [...alike.values()].map(([first, ...others]) =>
    others.length === 0
      ? first
      : {
          ...first,
          ...labelOf([first, ...others]),
          heads: others.some(({ from, heads }) => from !== first.from || heads === 'both') ? 'both' : first.heads,
          alsoIds: [
            ...(first.alsoIds ?? []),
            ...others.flatMap(({ elementId, alsoIds = [] }) => [elementId, ...alsoIds]),
          ],
          mergedIds: [...(first.mergedIds ?? []), ...others.flatMap(({ id, mergedIds = [] }) => [id, ...mergedIds])],
        },
  );
}

function labelOf(lines: readonly PictureLine[]): Pick<PictureLine, 'label'> {
  const labels = new Set(lines.flatMap(({ label }) => label || []));
  return labels.size === 0 ? {} : { label: [...labels].join('\n') };
}

import { useEffect, useMemo, useRef, type ComponentProps } from 'react';
import { findParts } from '#diagram/tiles/findParts.ts';
import { dotLines } from '#formats/dot/printDot.ts';
import { selectedLine, showsLine } from '../../state/selectedLine.ts';
import { useEditor } from '../../state/store.ts';
import { testIds } from '../../ui/testIds.ts';
import type { DotSource } from '../diagram/useGraphviz.ts';

/** DOT source, with the lines of the selection marked and in view. */
export function DotText({ source }: { readonly source: DotSource }) {
  const selection = useEditor((state) => state.selection);
  const line = useEditor(selectedLine);
  const runs = useMemo(() => {
    const marked = findParts(source, line ? (subject) => showsLine(subject, line) : selection);
    const found: { text: string; readonly isMarked: boolean }[] = [];
    for (const { text, partId = '' } of dotLines(source.graph)) {
      const [last, isMarked] = [found.at(-1), marked.has(partId)];
      if (last?.isMarked === isMarked) last.text += `${text}\n`;
      else found.push({ text: `${text}\n`, isMarked });
    }
    return found;
  }, [source, selection, line]);
  const box = useRef<HTMLPreElement>(null);
  const selectedKey = [...selection, line?.key].join(' ');
  const hasMark = runs.some(({ isMarked }) => isMarked);
  useEffect(() => {
    const [pre, mark] = [box.current, box.current?.querySelector('mark')];
    if (!pre || !mark || selectedKey === '' || !hasMark) return;
    const top = mark.offsetTop - pre.scrollTop;
    if (top < 0 || top > pre.clientHeight - 24) pre.scrollTop = mark.offsetTop - pre.clientHeight / 4;
  }, [selectedKey, hasMark]);
  return (
    <DotListing ref={box}>
      {runs.map(({ text, isMarked }, at) =>
        isMarked ? (
          <mark key={at} className="block w-fit min-w-full bg-accent-soft text-ink">
            {text}
          </mark>
        ) : (
          text
        ),
      )}
    </DotListing>
  );
}

export function DotListing(props: Pick<ComponentProps<'pre'>, 'ref' | 'children'>) {
  return (
    <pre
      {...props}
      tabIndex={0}
      aria-label="DOT source"
      data-test={testIds.dotText}
      className="relative min-h-0 min-w-0 overflow-auto p-3 font-mono text-xs leading-relaxed"
    />
  );
}

import { Copy, Download, FileCode2 } from 'lucide-react';
import { useMemo } from 'react';
import { slugOf } from '#core/model/slug.ts';
import { viewAt } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { downloadFile } from '#platform/files.ts';
import { copyAndNotify } from '../../commands/copyAndNotify.ts';
import { elementCount } from '../../state/elementCount.ts';
import { useCheckedAnalysis } from '../../state/findings/checkedAnalysis.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { testIds } from '../../ui/testIds.ts';
import { useDiagramOptions } from './diagramOptions.ts';
import { dotOf } from './dotOf.ts';
import { StyleChoice } from './StyleChoice.tsx';

/** The diagram as DOT text, with copy and download buttons. */
export function DotPanel() {
  // The text includes findings, so it shows the last checked design. Copy and Download use the current design.
  const design = useCheckedAnalysis(({ analysis }) => analysis?.design);
  const events = useEditor((state) => state.events);
  const choice = useDiagramOptions();
  const position = useEditor((state) => state.viewPosition);
  const dot = useMemo(
    () => design && dotOf(engine.analyze(design, events), { ...choice, view: viewAt(design, position) }),
    [design, events, choice, position],
  );
  if (!design) return <Skeleton label="Checking the design" />;
  if (elementCount(design) === 0) {
    return <EmptyPanel icon={FileCode2}>The DOT source of the diagram appears here.</EmptyPanel>;
  }
  const currentDot = (): string =>
    dotOf(engine.analyze(currentDesign(), events), { ...choice, view: viewAt(currentDesign(), position) });
  return (
    <div className="flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-1.5 border-b border-line px-3 py-2">
        <StyleChoice choice={choice} onChoose={useDiagramOptions.setState} />
        <span className="flex-1" />
        <Button onClick={() => void copyAndNotify(currentDot(), 'the DOT source')}>
          <Copy aria-hidden="true" size={14} /> Copy
        </Button>
        <Button onClick={() => downloadFile(`${slugOf(currentDesign().title)}.dot`, currentDot(), 'text/vnd.graphviz')}>
          <Download aria-hidden="true" size={14} /> Download
        </Button>
      </div>
      <pre
        tabIndex={0}
        aria-label="DOT source"
        data-test={testIds.dotText}
        className="min-h-0 flex-1 overflow-auto p-3 font-mono text-xs leading-relaxed"
      >
        {dot}
      </pre>
    </div>
  );
}

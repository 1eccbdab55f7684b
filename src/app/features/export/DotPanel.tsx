import { Copy, Download, FileCode2 } from 'lucide-react';
import { useMemo } from 'react';
import { viewAt } from '#core/model/views.ts';
import { engine } from '#engine/engine.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { copyAndNotify } from '../../commands/copyAndNotify.ts';
import { elementCount } from '../../state/elementCount.ts';
import { useCheckedAnalysis } from '../../state/findings/checkedAnalysis.ts';
import { currentDesign, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { dotSourceOf } from '../diagram/useGraphviz.ts';
import { useDiagramOptions } from './diagramOptions.ts';
import { dotOf } from './dotOf.ts';
import { DotPreview } from './DotPreview.tsx';
import { DotText } from './DotText.tsx';
import { StyleChoice } from './StyleChoice.tsx';

/** The diagram as DOT text beside Graphviz's picture of it, with copy and download buttons. */
export function DotPanel() {
  // The panel follows the last checked design, so that it never delays an edit. Copy and Download use the current design.
  const design = useCheckedAnalysis(({ analysis }) => analysis?.design);
  const events = useEditor((state) => state.events);
  const choice = useDiagramOptions();
  const position = useEditor((state) => state.viewPosition);
  const source = useMemo(
    () => design && dotSourceOf(engine.simulate(design, events), viewAt(design, position), choice),
    [design, events, choice, position],
  );
  if (!design || !source) return <Skeleton label="Checking the design" />;
  if (elementCount(design) === 0) {
    return <EmptyPanel icon={FileCode2}>The DOT source of the diagram appears here.</EmptyPanel>;
  }
  const currentDot = (): string =>
    dotOf(engine.analyze(currentDesign(), events), { ...choice, view: viewAt(currentDesign(), position) });
  return (
    <div className="@container flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-1.5 border-b border-line px-3 py-2">
        <StyleChoice choice={choice} isForDot onChoose={useDiagramOptions.setState} />
        <span className="flex-1" />
        <Button onClick={() => void copyAndNotify(currentDot(), 'the DOT source')}>
          <Copy aria-hidden="true" size={14} /> Copy
        </Button>
        <Button
          onClick={() => downloadFile(`${downloadStem(currentDesign().title)}.dot`, currentDot(), 'text/vnd.graphviz')}
        >
          <Download aria-hidden="true" size={14} /> Download
        </Button>
      </div>
      <div className="grid min-h-0 flex-1 grid-rows-2 @lg:grid-cols-2 @lg:grid-rows-1">
        <DotText source={source} />
        <DotPreview source={source} theme={choice.theme} className="min-h-0 min-w-0 border-line @lg:border-l" />
      </div>
    </div>
  );
}

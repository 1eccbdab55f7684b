import { Copy, Download, FileCode2 } from 'lucide-react';
import { useMemo } from 'react';
import type { View } from '#core/model/design.ts';
import { viewAt } from '#core/model/views.ts';
import type { DrawingTheme } from '#diagram/model/theme.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/engine.ts';
import { downloadStem } from '#platform/downloadName.ts';
import { downloadFile } from '#platform/files.ts';
import { copyAndNotify } from '../../commands/copyAndNotify.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { elementCount } from '../../state/elementCount.ts';
import { useCheckedAnalysis } from '../../state/findings/checkedAnalysis.ts';
import { useShell } from '../../state/shellState.ts';
import { currentDesign, notify, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { useWide } from '../../ui/useWide.ts';
import { useDotSource } from '../diagram/useGraphviz.ts';
import { useDiagramOptions } from './diagramOptions.ts';
import { dotOf, useDot } from './dotOf.ts';
import { DotPreview } from './DotPreview.tsx';
import { DotListing, DotText } from './DotText.tsx';
import { StyleChoice } from './StyleChoice.tsx';

/** The diagram as DOT text, with copy and download buttons. */
export function DotPanel() {
  // The panel follows the last checked design, so that it never delays an edit. Copy and Download use the current design.
  const design = useCheckedAnalysis(({ analysis }) => analysis?.design);
  const events = useEditor((state) => state.events);
  const choice = useDiagramOptions();
  const position = useEditor((state) => state.viewPosition);
  const analysis = useMemo(() => design && engine.simulate(design, events), [design, events]);
  if (!design || !analysis) return <Skeleton label="Checking the design" />;
  if (elementCount(design) === 0) {
    return <EmptyPanel icon={FileCode2}>The DOT source of the diagram appears here.</EmptyPanel>;
  }
  const withDot = async (handle: (dot: string) => unknown): Promise<void> => {
    const view = viewAt(currentDesign(), position);
    const dot = await dotOf(engine.analyze(currentDesign(), events), { ...choice, view });
    if (dot.ok) handle(dot.value);
    else notify(dot.error, 'bad');
  };
  const download = (dot: string): void =>
    downloadFile(`${downloadStem(currentDesign().title)}.dot`, dot, 'text/vnd.graphviz');
  const Source = choice.style === 'docs' ? EditableDot : PlacedDot;
  return (
    <div className="@container flex h-full min-h-0 flex-col">
      <div className="flex flex-wrap items-center gap-1.5 border-b border-line px-3 py-2">
        <StyleChoice choice={choice} onChoose={useDiagramOptions.setState} />
        <span className="flex-1" />
        <Button onClick={() => void withDot((dot) => copyAndNotify(dot, 'the DOT source'))}>
          <Copy aria-hidden="true" size={14} /> Copy
        </Button>
        <Button onClick={() => void withDot(download)}>
          <Download aria-hidden="true" size={14} /> Download
        </Button>
      </div>
      <Source analysis={analysis} view={viewAt(design, position)} theme={choice.theme} />
    </div>
  );
}

interface SourceProps {
  readonly analysis: Analysis;
  readonly view: View;
  readonly theme: DrawingTheme;
}

/** The DOT of the Graphviz style, and its picture unless the diagram shows that already. */
function EditableDot({ analysis, view, theme }: SourceProps) {
  const { value: source } = useDotSource(analysis, view, theme);
  const isGraphviz = useDiagramStyle(({ style }) => style === 'docs');
  const isMaximized = useShell(({ drawer }) => drawer === 'maximized');
  const isWide = useWide();
  if (!source) return <Skeleton label="Writing the DOT" />;
  if (isWide && isGraphviz && !isMaximized) return <DotText source={source} />;
  return (
    <div className="grid min-h-0 flex-1 grid-rows-2 @lg:grid-cols-2 @lg:grid-rows-1">
      <DotText source={source} />
      <DotPreview source={source} theme={theme} className="min-h-0 min-w-0 border-line @lg:border-l" />
    </div>
  );
}

function PlacedDot({ analysis, view, theme }: SourceProps) {
  const dot = useDot(analysis, { style: 'workbench', theme, view }, 'DOT panel');
  return (
    <>
      <p className="px-3 pt-2 text-xs text-muted">
        The DOT of Workbench has fixed positions. For DOT to edit by hand, choose Graphviz.
      </p>
      {dot === undefined && <Skeleton label="Laying out the diagram" />}
      {dot?.ok === false && <p className="p-3 text-sm text-bad">{dot.error}</p>}
      {dot?.ok === true && <DotListing>{dot.value}</DotListing>}
    </>
  );
}

import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { savedPanes } from '../../platform/persistence/savedPanes.ts';
import { DiagramPane } from '../features/diagram/DiagramPane.tsx';
import { useShell } from '../state/shellState.ts';
import { useContrast, useTheme } from '../state/theme.ts';
import { testIds } from '../ui/testIds.ts';
import { isWide } from '../ui/useWide.ts';
import { setDiagramSize } from './commands/diagramPanel.ts';
import { panes } from './commands/paneCommands.ts';
import { Canvas, DetailTabs, Outline, Palette } from './lazyEditorParts.tsx';

/** Three columns: what can be added and what there is, the canvas, the figure above its details. */
export function Workspace() {
  const columns = useDefaultLayout({ id: 'quorate-columns', storage: savedPanes });
  const rows = useDefaultLayout({ id: 'quorate-rows', storage: savedPanes });
  return (
    <main className="h-full min-h-0">
      <Group orientation="horizontal" {...columns} className="h-full">
        <Panel
          id="left"
          panelRef={panes.paletteWidth}
          defaultSize="248px"
          minSize="190px"
          maxSize="420px"
          groupResizeBehavior="preserve-pixel-size"
        >
          <LeftColumn />
        </Panel>
        <Divider label="Palette width" />
        <Panel id="canvas" minSize="22%">
          <CanvasArea />
        </Panel>
        <Divider label="Diagram width" />
        <Panel id="right" panelRef={panes.figureWidth} defaultSize="40%" minSize="340px">
          <Group orientation="vertical" {...rows} className="h-full">
            <Panel
              id="diagram"
              defaultSize="52%"
              minSize="120px"
              collapsible
              panelRef={panes.figureHeight}
              onResize={({ asPercentage }) => setDiagramSize(asPercentage)}
            >
              <DiagramArea />
            </Panel>
            <Divider label="Diagram height" flat />
            <Panel id="details" minSize="160px">
              <DetailTabs />
            </Panel>
          </Group>
        </Panel>
      </Group>
    </main>
  );
}

/** Palette above outline, each with its own scroll bar. */
function LeftColumn() {
  return (
    <div className="flex h-full min-h-0 flex-col bg-surface">
      <PaletteArea className="min-h-0 flex-1 overflow-y-auto" />
      <OutlineArea className="min-h-0 flex-1 overflow-y-auto border-t border-line" />
    </div>
  );
}

/** What can be added. */
export function PaletteArea({ className }: { readonly className: string }) {
  return (
    <section
      aria-label="Palette"
      tabIndex={-1}
      data-test={testIds.palette}
      className={`focus-visible:-outline-offset-2 ${className}`}
    >
      <Palette />
    </section>
  );
}

/** What there is. */
export function OutlineArea({ className }: { readonly className: string }) {
  return (
    <section aria-label="Outline" data-test={testIds.outline} className={className}>
      <Outline />
    </section>
  );
}

/** The canvas, which is loaded after the rest of the page. */
export function CanvasArea() {
  return (
    <section aria-label="Canvas" data-test={testIds.canvas} className="h-full contain-strict">
      <Canvas />
    </section>
  );
}

/** The live figure. Without height it is not there for keys and screen readers either. */
export function DiagramArea() {
  const isHidden = useShell((state) => state.isDiagramHidden) && isWide();
  return (
    <section
      aria-label="Diagram"
      hidden={isHidden}
      data-test={testIds.diagram}
      data-pane="diagram"
      className="h-full bg-surface"
    >
      <DiagramPane theme={useTheme()} contrast={useContrast()} />
    </section>
  );
}

function Divider({ label, flat = false }: { readonly label: string; readonly flat?: boolean }) {
  return (
    <Separator
      aria-label={label}
      className={`${flat ? 'h-1' : 'w-1'} bg-line transition-colors hover:bg-accent data-[separator=active]:bg-accent`}
    />
  );
}

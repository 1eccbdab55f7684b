import { useEffect } from 'react';
import { Group, Panel, Separator, useDefaultLayout, type PanelSize } from 'react-resizable-panels';
import { savedPanes } from '#platform/persistence/savedPanes.ts';
import { DiagramPane } from '../features/diagram/DiagramPane.tsx';
import { useBrowserPrint } from '../features/diagram/useBrowserPrint.ts';
import { setDrawer, useShell, type DrawerState } from '../state/shellState.ts';
import { useContrast, useTheme } from '../state/theme.ts';
import { testIds } from '../ui/testIds.ts';
import { isLowWindow, isWide } from '../ui/useWide.ts';
import { panes } from './commands/paneCommands.ts';
import { Drawer, EDITING, Inspector, Outline, Palette } from './lazyEditorParts.tsx';
import { onReset } from '../ui/createStore.ts';

/** The height that the drawer opens to, in percent of the column. It is the last height that left room for the diagram. */
let openHeight: number | undefined;
onReset(() => (openHeight = undefined));

/** Keeps the size of the drawer's panel and the drawer state in sync, both ways. Returns the panel's `onResize` handler. */
function useDrawerSize(): (size: PanelSize, id: unknown, previous: PanelSize | undefined) => void {
  useEffect(() => useShell.subscribe(({ drawer }, previous) => drawer !== previous.drawer && resizeTo(drawer)), []);
  return onResize;
}

function onResize({ asPercentage }: PanelSize, _id: unknown, previous: PanelSize | undefined): void {
  const { drawer } = useShell.getState();
  // A tab that was opened before the editor appeared overrides the saved layout.
  if (previous === undefined && drawer !== 'closed') return resizeTo(drawer);
  const measured = measure();
  if (measured === 'open') openHeight = asPercentage;
  setDrawer(measured);
}

function measure(): DrawerState {
  const panel = panes.drawer.current;
  if (!panel || panel.isCollapsed()) return 'closed';
  return panel.getSize().asPercentage > 99 ? 'maximized' : 'open';
}

function resizeTo(state: DrawerState): void {
  if (state === measure()) return;
  // In a low window, the diagram gets the larger part.
  const share = openHeight ?? (isLowWindow() ? 45 : 50);
  if (state === 'closed') panes.drawer.current?.collapse();
  // The library does not shrink a panel whose only neighbor is collapsed, so the neighbor is resized.
  else panes.diagram.current?.resize(`${state === 'open' ? 100 - share : 0}%`);
}

/** The height of the drawer's tab row, whose buttons are larger on touchscreens. */
const TAB_ROW = matchMedia('(pointer: coarse)').matches ? '2.75rem' : '2rem';

/** Three columns: the palette above the outline, the diagram above the drawer, and the inspector. */
export function Workspace() {
  const columns = useDefaultLayout({ id: 'quorate-editor-columns', storage: savedPanes });
  return (
    <main className="h-full min-h-0 contain-size">
      <Group orientation="horizontal" {...columns} className="h-full contain-strict">
        <Panel
          id="left"
          panelRef={panes.palette}
          defaultSize="12rem"
          minSize="10rem"
          maxSize="26rem"
          groupResizeBehavior="preserve-pixel-size"
        >
          <div className="flex h-full min-h-0 flex-col bg-surface">
            <PaletteArea className="min-h-0 flex-[0_1_26rem] overflow-y-auto has-aria-expanded:grow-2 pane-layer" />
            <OutlineArea className="min-h-32 flex-1 overflow-y-auto border-t border-line pane-layer" />
          </div>
        </Panel>
        <Divider label="Palette width" />
        <Panel id="center" minSize="30%">
          <CenterColumn />
        </Panel>
        <Divider label="Inspector width" />
        <Panel
          id="right"
          panelRef={panes.inspector}
          defaultSize="17rem"
          minSize="15rem"
          groupResizeBehavior="preserve-pixel-size"
        >
          <section aria-label="Inspector" className="h-full overflow-y-auto pane-layer">
            <Inspector />
          </section>
        </Panel>
      </Group>
    </main>
  );
}

function CenterColumn() {
  const rows = useDefaultLayout({ id: 'quorate-editor-rows', storage: savedPanes });
  const onResize = useDrawerSize();
  return (
    <Group orientation="vertical" {...rows} className="h-full">
      <Panel id="diagram" panelRef={panes.diagram} minSize="120px" collapsible>
        <DiagramArea />
      </Panel>
      <Divider label="Diagram height" flat />
      <Panel
        id="drawer"
        panelRef={panes.drawer}
        defaultSize={TAB_ROW}
        collapsedSize={TAB_ROW}
        minSize="10rem"
        collapsible
        onResize={onResize}
      >
        <div className="h-full contain-strict">
          <Drawer />
        </div>
      </Panel>
    </Group>
  );
}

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

export function OutlineArea({ className }: { readonly className: string }) {
  return (
    <section aria-label="Outline" data-test={testIds.outline} data-pane="outline" className={className}>
      <Outline />
    </section>
  );
}

/** The diagram. Behind a maximized drawer it is hidden from the keyboard and screen readers too. */
export function DiagramArea() {
  useBrowserPrint();
  const isHidden = useShell((state) => state.drawer === 'maximized') && isWide();
  return (
    <section
      aria-label="Diagram"
      hidden={isHidden}
      data-test={testIds.diagram}
      data-pane="diagram"
      className="h-full bg-surface"
    >
      <DiagramPane theme={useTheme()} contrast={useContrast()} editing={EDITING} />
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

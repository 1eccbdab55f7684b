import { useEffect } from 'react';
import type { PanelSize } from 'react-resizable-panels';
import { setDrawer, useShell, type DrawerState } from '../state/shellState.ts';
import { panes } from './commands/paneCommands.ts';

/** The height that the drawer opens to, in percent of the column: the last one that left room for the diagram. */
let openHeight = 50;

/** Keeps the drawer's panel and its state in step, whichever changes. Returns the `onResize` handler of the panel. */
export function useDrawerSize(): (size: PanelSize, id: unknown, previous: PanelSize | undefined) => void {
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
  if (state === 'closed') panes.drawer.current?.collapse();
  // The library does not shrink a panel whose only neighbor is collapsed, so the neighbor is resized.
  else panes.diagram.current?.resize(`${state === 'open' ? 100 - openHeight : 0}%`);
}

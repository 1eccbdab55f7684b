import { showNarrowTab, useShell } from '../../state/shellState.ts';
import { isWide } from '../../ui/useWide.ts';
import { panes } from './paneCommands.ts';

/** Remembers whether the figure has any height, however it came to be so; `share` is its part of the column in percent. */
export function setDiagramSize(share: number): void {
  useShell.setState({ isDiagramHidden: share === 0 });
}

/** Makes sure that the figure is on the screen. */
export function showDiagram(): void {
  const panel = panes.figureHeight.current;
  if (!isWide()) showNarrowTab('diagram');
  else if (panel?.isCollapsed()) panel.expand();
}

/** Gives the details the height of the figure, or gives it back; on narrow screens it shows the figure. */
export function toggleDiagram(): void {
  const panel = panes.figureHeight.current;
  if (isWide() && panel?.isCollapsed() === false) panel.collapse();
  else showDiagram();
}

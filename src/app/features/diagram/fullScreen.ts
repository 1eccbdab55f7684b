import { notify } from '../../state/store.ts';
import { focusLocation, returnFocus } from '../../ui/focusLocation.ts';
import { moveFocus } from '../../ui/moveFocus.ts';
import { testIds } from '../../ui/testIds.ts';

/** Gives the figure the whole screen, as for a presentation, or takes it back; Esc, which is the browser's, does so too. */
export async function toggleFullScreen(): Promise<void> {
  try {
    if (document.fullscreenElement) await document.exitFullscreen();
    else await showFull(document.querySelector<HTMLElement>(`[data-test="${testIds.diagram}"]`));
  } catch {
    notify('The browser denied full-screen mode.', 'bad');
  }
}

/** Everything else is out of reach meanwhile; the focus goes back to where it was. */
async function showFull(pane: HTMLElement | null): Promise<void> {
  if (!pane) return;
  const before = focusLocation();
  await pane.requestFullscreen();
  // Keys that move through the figure are meant for it now.
  moveFocus(() => pane.querySelector<SVGElement>('[data-element][tabindex="0"]')?.focus());
  const goBack = (): void => {
    const { activeElement } = document;
    const isOurs = activeElement === document.body || pane.contains(activeElement);
    if (isOurs) returnFocus(before);
  };
  // The event that says that it is over; the one of the beginning may still be under way.
  const look = (): void => {
    if (document.fullscreenElement) return;
    document.removeEventListener('fullscreenchange', look);
    requestAnimationFrame(goBack);
  };
  document.addEventListener('fullscreenchange', look);
}

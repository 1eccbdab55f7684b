import { showInStrip } from '../../state/findings/findingsView.ts';
import { notify } from '../../state/store.ts';
import { focusLocation, returnFocus } from '../../ui/focusLocation.ts';
import { moveFocus } from '../../ui/moveFocus.ts';
import { testIds } from '../../ui/testIds.ts';

/** Enters or leaves full screen for the diagram. The browser also leaves it on Esc. */
export async function toggleFullScreen(): Promise<void> {
  try {
    if (document.fullscreenElement) await document.exitFullscreen();
    else await showFull(document.querySelector<HTMLElement>(`[data-test="${testIds.diagram}"]`));
  } catch {
    notify('The browser denied full-screen mode.', 'bad');
  }
}

/** Shows the pane in full screen, where the rest of the page is unreachable, and restores the focus afterward. */
async function showFull(pane: HTMLElement | null): Promise<void> {
  if (!pane) return;
  const before = focusLocation();
  showInStrip(undefined);
  await pane.requestFullscreen();
  // Focus the diagram, so that the navigation keys work in it.
  moveFocus(() => pane.querySelector<SVGElement>('[data-element][tabindex="0"]')?.focus());
  const goBack = (): void => {
    const { activeElement } = document;
    const isOurs = activeElement === document.body || pane.contains(activeElement);
    if (isOurs) returnFocus(before);
  };
  // Waits for the event that ends full screen, and ignores a late event from entering it.
  const look = (): void => {
    if (document.fullscreenElement) return;
    document.removeEventListener('fullscreenchange', look);
    requestAnimationFrame(goBack);
  };
  document.addEventListener('fullscreenchange', look);
}

import { layoutService } from '#platform/layout/layoutService.ts';

/** The timeout for the first diagram, because its layout may fail or take long. It does not end while Graphviz is being downloaded. */
const MAX_WAIT_MS = 1_500;

let release = (): void => {};
const shown = new Promise<void>((resolve) => (release = resolve));

/** Resolves when the first diagram is on the screen, or after a timeout. Used to defer loading code that the diagram does not need. */
export function afterFirstDiagram(): Promise<void> {
  setTimeout(() => void (layoutService.isStarting() ? afterFirstDiagram() : release()), MAX_WAIT_MS);
  return shown;
}

/** Called when a diagram has been rendered, or when none is coming. */
export function reportFirstDiagram(): void {
  // The first render measures the pane. The tiles in view follow in the next frame.
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(release)));
}

import { testIds } from './testIds.ts';

/** What keys and commands can do with the view of the canvas or of the figure. */
export interface ImageView {
  zoomIn(): void;
  zoomOut(): void;
  /** One pixel of the screen for one of the picture. */
  zoomToActualSize(): void;
  fitAll(): void;
  /** Shows these elements as large as they fit; all if none of them is in the picture. */
  fit(ids: readonly string[]): void;
}

const views = new Map<'canvas' | 'figure', ImageView>();

/** Called by canvas and figure when they come, and with undefined when they go. */
export function registerView(place: 'canvas' | 'figure', view: ImageView | undefined): void {
  if (view) views.set(place, view);
  else views.delete(place);
}

/** The view that keys are meant for: that of the figure while it has the focus or the full screen, else that of the canvas. */
export function activeView(): ImageView | undefined {
  const isFigure = document.fullscreenElement ?? document.activeElement?.closest(`[data-test="${testIds.diagram}"]`);
  return views.get(isFigure ? 'figure' : 'canvas');
}

/** The view of the figure, wherever the focus is; undefined while there is none on the screen. */
export function diagramView(): ImageView | undefined {
  return views.get('figure');
}

import type { ElementId } from '#core/model/element.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { createStore } from '../ui/createStore.ts';
import { testIds } from '../ui/testIds.ts';

interface FocusRequest {
  readonly id: ElementId;
  readonly isWanted: () => boolean;
}

/** The pending focus request. The diagram handles it once the current design is drawn. */
export const useFocusRequest = createStore<{ readonly request: FocusRequest | undefined }>(() => ({
  request: undefined,
}));

/** Moves the keyboard focus to an element in the diagram once it is drawn, unless `isWanted` is false by then. */
export function focusBox(id: ElementId, isWanted = (): boolean => true): void {
  // Wait one frame, so that a closing menu or dialog restores the focus first.
  requestAnimationFrame(() => useFocusRequest.setState({ request: { id, isWanted } }));
}

/** The SVG node of an element in the diagram, if it is rendered. */
export function boxElement(id: ElementId): SVGElement | null {
  return document.querySelector(`[data-test="${testIds.diagram}"] [data-element="${CSS.escape(id)}"]`);
}

export function lineElement({ elementIds: [id = ''], key }: LineRef): SVGElement | null {
  return document.querySelector(`[data-owners~="${CSS.escape(id)}"][data-line="${CSS.escape(key)}"]`);
}

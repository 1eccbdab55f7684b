import type { Payload } from '#core/edits/verdict.ts';
import type { Position } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Rect } from '#diagram/layout/layout.ts';
import type { Box } from '#diagram/tiles/boxes.ts';
import type { LineRef } from '#kinds/contract/line.ts';
import { createStore } from '../../ui/createStore.ts';

/** The gesture in progress on the diagram. `start` is where the pointer went down, in diagram points. */
export type Gesture =
  | { readonly kind: 'add'; readonly payload: Payload }
  | { readonly kind: 'move'; readonly box: Box; readonly along: readonly ElementId[]; readonly start: Position }
  | { readonly kind: 'link'; readonly box: Box }
  | { readonly kind: 'reconnect'; readonly line: LineRef; readonly end: 0 | 1; readonly start: Position }
  /** Drags the label of a line, or else the line or the footnotes, which cannot move. */
  | { readonly kind: 'slide'; readonly line: LineRef | undefined; readonly isLabel: boolean }
  | { readonly kind: 'marquee'; readonly start: Position; readonly kept: readonly ElementId[] };

/** What releasing the pointer would do, for the drag feedback. */
export interface DropPreview {
  /** Undefined if the target is the background. */
  readonly targetId: ElementId | undefined;
  readonly ok: boolean;
  /** The hint that describes the drop. Empty if nothing would change. */
  readonly text: string;
  /** The line that shows where the dragged element would be inserted. */
  readonly landing?: Rect | undefined;
}

interface GestureState {
  readonly gesture: Gesture | undefined;
  /** The pointer, in points of the drawing. Undefined while it is outside the diagram. */
  readonly point: Position | undefined;
  readonly over: DropPreview | undefined;
}

/** The gesture state, shared by the palette and the diagram. */
export const useGesture = createStore<GestureState>(() => ({ gesture: undefined, point: undefined, over: undefined }));

/** Starts a gesture, or ends it (undefined). */
export function setGesture(gesture: Gesture | undefined): void {
  useGesture.setState({ gesture, point: undefined, over: undefined });
}

export function currentGesture(): Gesture | undefined {
  return useGesture.getState().gesture;
}

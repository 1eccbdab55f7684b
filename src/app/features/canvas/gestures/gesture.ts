import { create } from 'zustand';
import type { Payload } from '../../../../core/edits/verdict.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import type { Rectangle } from '../routeLink.ts';

/** What is going on between pointer down and pointer up: something is dragged, or a link is being drawn. */
export interface Gesture {
  readonly what: { readonly payload: Payload } | { readonly linkFrom: ElementId };
  /** Boxes that would take it; undefined in the set is the empty canvas. */
  readonly acceptors: ReadonlySet<ElementId | undefined>;
  /** The other boxes that are dragged with it. */
  readonly along?: readonly ElementId[];
  /** What would happen if it were let go now. */
  readonly over?: Outlook | undefined;
}

/** What letting go would do, and to which box; undefined is the empty canvas. */
interface Outlook {
  readonly targetId: ElementId | undefined;
  readonly ok: boolean;
  /** Empty if nothing would change. */
  readonly text: string;
  /** Where the box would stand among its siblings. */
  readonly landing?: Rectangle | undefined;
  /** The box stays where it is, and a copy of it is dragged. */
  readonly isCopy?: boolean;
}

/** The gesture under way; palette and canvas share it. */
export const useGesture = create<{ readonly gesture: Gesture | undefined }>(() => ({ gesture: undefined }));

/** Begins, changes or ends (undefined) the gesture. */
export function setGesture(gesture: Gesture | undefined): void {
  useGesture.setState({ gesture });
}

/** Tells what would happen here; nothing changes while the answer stays the same. */
export function setOver(over: Gesture['over']): void {
  const { gesture } = useGesture.getState();
  if (!gesture) return;
  const known = gesture.over;
  if (JSON.stringify(known) !== JSON.stringify(over)) useGesture.setState({ gesture: { ...gesture, over } });
}

/** Whether a box of the canvas is being dragged, not a link or an item of the palette. */
export function isMovingBox(): boolean {
  const what = useGesture.getState().gesture?.what;
  return what !== undefined && 'payload' in what && 'move' in what.payload;
}

import { afterTyping, isTypingEdit } from './afterTyping.ts';
import { createStore } from '../ui/createStore.ts';

/** The longest that the rest of the page waits for the diagram, whose layout can be slow. */
const MAX_WAIT_MS = 250;

const useDiagramBusy = createStore<boolean>(() => false);

/** Called by the diagram pane. The pane is busy while it shows an older state of the design. */
export function reportDiagramBusy(isBusy: boolean): void {
  useDiagramBusy.setState(isBusy, true);
}

/** Calls `run` after the frame in which the diagram shows the current state, and not before a pause in typing. Returns a function that cancels the call. */
export function afterDiagram(run: () => void): () => void {
  const runAfterPaint = (): void => {
    const timer = setTimeout(run);
    cancel = () => clearTimeout(timer);
  };
  const atNextFrame = (next: () => void): void => {
    const frame = requestAnimationFrame(next);
    cancel = () => cancelAnimationFrame(frame);
  };
  const waitWhileBusy = (): void => {
    const proceed = (): void => {
      cancel();
      atNextFrame(runAfterPaint);
    };
    const timer = setTimeout(proceed, MAX_WAIT_MS);
    const unsubscribe = useDiagramBusy.subscribe(proceed);
    cancel = () => {
      clearTimeout(timer);
      unsubscribe();
    };
  };
  let cancel: () => void;
  const runIfDrawn = (): void => (useDiagramBusy.getState() ? waitWhileBusy() : runAfterPaint());
  if (isTypingEdit()) cancel = afterTyping(runIfDrawn);
  else atNextFrame(runIfDrawn);
  return () => cancel();
}

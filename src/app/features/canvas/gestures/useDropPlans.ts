import { useReactFlow } from '@xyflow/react';
import { useMemo, type RefObject } from 'react';
import type { Payload, Verdict } from '../../../../core/edits/verdict.ts';
import type { Design } from '../../../../core/model/design.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { engine } from '../../../../engine/editorEngine.ts';
import { currentDesign } from '../../../state/store.ts';
import { currentBox, currentBoxes } from '../currentLayout.ts';
import { setOver, useGesture } from './gesture.ts';
import { hitBoxes, type Point } from './hitBoxes.ts';
import { placeOnCanvas } from './placeOnCanvas.ts';
import { planDrop } from './planDrop.ts';
import { planGesture, type GesturePlan } from './planGesture.ts';
import { dragDistance } from './usePointer.ts';

/** What would happen at a point of the window. */
export interface Plans {
  planAt(payload: Payload, at: Point): GesturePlan;
  /** The box that a copy would go into; undefined is the empty canvas. */
  copyAt(id: ElementId, at: Point): ElementId | undefined;
  /** Adds to a duplication that a top-level copy of this box stays where it was dragged. */
  placeCopy(id: ElementId, verdict: Verdict): Verdict;
  chainAt(at: Point): readonly ElementId[];
  /** Tells it, without doing it; nothing would happen beside the canvas. */
  hover(payload: Payload, at: Point, isCopy?: boolean): void;
  /** Tells it again, when only a key has changed. */
  hoverAgain(isCopy: boolean): void;
  isOver(at: Point): boolean;
}

/** The plans stay the same across edits, because they read the layout when they are called. */
export function useDropPlans(pane: RefObject<HTMLDivElement | null>): Plans {
  const { screenToFlowPosition, getZoom } = useReactFlow();
  return useMemo(
    () => plansFor({ toCanvas: screenToFlowPosition, getZoom, isOver: (at) => isWithin(pane.current, at) }),
    [screenToFlowPosition, getZoom, pane],
  );
}

function isWithin(element: Element | null, { x, y }: Point): boolean {
  const area = element?.getBoundingClientRect();
  return area !== undefined && x >= area.left && x <= area.right && y >= area.top && y <= area.bottom;
}

interface Viewport {
  toCanvas(at: Point): Point;
  getZoom(): number;
  isOver(at: Point): boolean;
}

function plansFor({ toCanvas, getZoom, isOver }: Viewport): Plans {
  let last: { readonly payload: Payload; readonly at: Point } | undefined;
  const planAt = (payload: Payload, at: Point): GesturePlan =>
    planGesture(currentDesign(), currentBoxes(), {
      payload,
      along: useGesture.getState().gesture?.along ?? [],
      point: toCanvas(at),
      distance: dragDistance(toCanvas),
      zoom: getZoom(),
    });
  const copyAt: Plans['copyAt'] = (id, at) => {
    const point = toCanvas(at);
    const chain = hitBoxes(currentBoxes(), point, id);
    return planDrop(currentDesign(), { payload: { move: id }, chain, beforeIn: () => undefined }).targetId;
  };
  const hover = (payload: Payload, at: Point, isCopy = false): void => {
    last = { payload, at };
    if (!isOver(at)) {
      setOver(undefined);
      return;
    }
    if (isCopy && 'move' in payload) {
      const targetId = copyAt(payload.move, at);
      const copy = copyVerdict(payload.move, targetId);
      setOver({ targetId, ok: copy.ok, text: wordsOf(copy), isCopy });
      return;
    }
    const { targetId, verdict, hint, landing } = planAt(payload, at);
    setOver({ targetId, ok: verdict.ok, text: hint, landing });
  };
  return {
    planAt,
    copyAt,
    placeCopy: (id, verdict) => {
      const { left = 0, top = 0 } = currentBox(id) ?? {};
      const { x, y } = dragDistance(toCanvas);
      return placeOnCanvas(verdict, { boxes: currentBoxes(), cornerOf: () => ({ x: left + x, y: top + y }) });
    },
    chainAt: (at) => hitBoxes(currentBoxes(), toCanvas(at)),
    hover,
    hoverAgain: (isCopy) => {
      if (last) hover(last.payload, last.at, isCopy);
    },
    isOver,
  };
}

let lastCopy: { readonly design: Design; readonly key: string; readonly verdict: Verdict } | undefined;

/** What a copy would be, tried once for each box that the pointer is over: in large designs that takes longer than a move. */
function copyVerdict(id: ElementId, into: ElementId | undefined): Verdict {
  const design = currentDesign();
  const key = `${id} ${into}`;
  if (lastCopy?.design !== design || lastCopy.key !== key) {
    lastCopy = { design, key, verdict: engine.duplicateVerdict(design, [id], { into }) };
  }
  return lastCopy.verdict;
}

function wordsOf(verdict: Verdict): string {
  return verdict.ok ? verdict.label : verdict.why;
}

import { useReactFlow } from '@xyflow/react';
import { useMemo, type RefObject } from 'react';
import type { Payload, Verdict } from '../../../../core/edits/verdict.ts';
import type { Design } from '../../../../core/model/design.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import type { CanvasLayout } from '../../../../diagram/canvas/layoutCanvas.ts';
import { engine } from '../../../../engine/engine.ts';
import { currentDesign } from '../../../state/store.ts';
import { setOver, useGesture } from './gesture.ts';
import { hitBoxes, landingLine, siblingBehind, type Point } from './hitBoxes.ts';
import { planDrop, type DropPlan } from './planDrop.ts';

/** What would happen at a point of the window. */
export interface Plans {
  planAt(payload: Payload, at: Point): DropPlan;
  chainAt(at: Point): readonly ElementId[];
  /** Tells it, without doing it; nothing would happen beside the canvas. */
  hover(payload: Payload, at: Point, isCopy?: boolean): void;
  /** Tells it again, when only a key has changed. */
  hoverAgain(isCopy: boolean): void;
  isOver(at: Point): boolean;
}

/** The same plans until something is laid out anew. */
export function useDropPlans(layout: CanvasLayout, pane: RefObject<HTMLDivElement | null>): Plans {
  const { screenToFlowPosition } = useReactFlow();
  return useMemo(
    () => plansFor(layout, screenToFlowPosition, (at) => isWithin(pane.current, at)),
    [layout, screenToFlowPosition, pane],
  );
}

function isWithin(element: Element | null, { x, y }: Point): boolean {
  const area = element?.getBoundingClientRect();
  return area !== undefined && x >= area.left && x <= area.right && y >= area.top && y <= area.bottom;
}

function plansFor({ boxes }: CanvasLayout, toCanvas: (at: Point) => Point, isOver: (at: Point) => boolean): Plans {
  let last: { readonly payload: Payload; readonly at: Point } | undefined;
  const planAt = (payload: Payload, at: Point): DropPlan => {
    const point = toCanvas(at);
    const exceptId = 'move' in payload ? payload.move : undefined;
    const except = exceptId === undefined ? {} : { exceptId };
    const isPutBack = exceptId !== undefined && hitBoxes(boxes, point).includes(exceptId);
    return planDrop(currentDesign(), {
      payload,
      along: isPutBack ? [] : (useGesture.getState().gesture?.along ?? []),
      chain: hitBoxes(boxes, point, exceptId),
      beforeIn: (parentId) => siblingBehind(boxes, point, { parentId, ...except }),
    });
  };
  const hover = (payload: Payload, at: Point, isCopy = false): void => {
    last = { payload, at };
    if (!isOver(at)) {
      setOver(undefined);
      return;
    }
    const { targetId, verdict, reorder } = planAt(payload, at);
    if (isCopy && 'move' in payload) {
      const copy = copyVerdict(payload.move, targetId);
      setOver({ targetId, ok: copy.ok, text: wordsOf(copy), isCopy });
    } else if (reorder && 'move' in payload) {
      const spot = { parentId: targetId, exceptId: payload.move };
      const landing = reorder.isChange ? landingLine(boxes, spot, reorder.beforeId) : undefined;
      setOver({ targetId, ok: true, text: reorder.isChange ? wordsOf(verdict) : '', landing });
    } else setOver({ targetId, ok: verdict.ok, text: wordsOf(verdict) });
  };
  return {
    planAt,
    chainAt: (at) => hitBoxes(boxes, toCanvas(at)),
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

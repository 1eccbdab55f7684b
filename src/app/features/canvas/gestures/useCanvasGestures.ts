import type { ReactFlowProps } from '@xyflow/react';
import { useEffect, useEffectEvent, useMemo, type RefObject } from 'react';
import type { Payload } from '../../../../core/edits/verdict.ts';
import type { ElementId } from '../../../../core/model/element.ts';
import { applyAddition } from '../../../commands/applyAddition.ts';
import { duplicate } from '../../../commands/copyElements.ts';
import { findTargets } from '../../../commands/findTargets.ts';
import { closeMenu, openTargets } from '../../../state/elementUi.ts';
import { applyVerdict, currentDesign, select } from '../../../state/store.ts';
import type { BoxNode, LinkEdgeType } from '../canvasNodes.ts';
import { registerDropZone } from './dropZone.ts';
import { isMovingBox, setGesture, useGesture } from './gesture.ts';
import type { Point } from './hitBoxes.ts';
import { armLink, finishLink, hoverLink, linkSource } from './linking.ts';
import { onEscape } from './onEscape.ts';
import { acceptors } from './planDrop.ts';
import { useDropPlans, type Plans } from './useDropPlans.ts';

type FlowProps = ReactFlowProps<BoxNode, LinkEdgeType>;
type GestureProps = Pick<
  FlowProps,
  'onNodeDragStart' | 'onNodeDrag' | 'onNodeDragStop' | 'onConnectStart' | 'onConnectEnd'
>;

/** A link that is let go nearer to where it began, in pixels, was not drawn to an empty place. */
const NOT_A_CLICK = 30;

/**
 * Dragging boxes, drawing links, and letting palette items go: all of them ask the same plans. The functions stay the same
 * from one move to the next: React Flow tells each box of a new one.
 */
export function useCanvasGestures(snapBack: () => void, pane: RefObject<HTMLDivElement | null>): GestureProps {
  const plans = useDropPlans(pane);
  useDropZone(plans);
  useCopyKey(plans);
  useLinkInHand(plans);
  useCancelGesture(snapBack);
  return useMemo(() => ({ ...dragProps(plans, snapBack), ...linkProps(plans) }), [plans, snapBack]);
}

function dragProps(plans: Plans, snapBack: () => void): GestureProps {
  return {
    onNodeDragStart: (event, node, nodes) => {
      beginDrag(
        { move: node.id },
        nodes.flatMap(({ id }) => (id === node.id ? [] : [id])),
      );
      plans.hover({ move: node.id }, pointOf(event), event.altKey);
    },
    onNodeDrag: (event, node) => plans.hover({ move: node.id }, pointOf(event), event.altKey),
    onNodeDragStop: (event, node, nodes) => {
      const { gesture } = useGesture.getState();
      const at = pointOf(event);
      const plan = gesture && plans.isOver(at) ? plans.planAt({ move: node.id }, at) : undefined;
      setGesture(undefined);
      snapBack();
      if (!plan) return;
      const ids = nodes.map(({ id }) => id);
      if (event.altKey) {
        duplicate(ids, { into: plans.copyAt(node.id, at) }, (verdict) => plans.placeCopy(node.id, verdict));
        return;
      }
      if (applyVerdict(plan.verdict) && currentDesign().elements[node.id]) select(ids);
    },
  };
}

function linkProps(plans: Plans): GestureProps {
  let begin: Point = { x: 0, y: 0 };
  return {
    onConnectStart: (event, { nodeId }) => {
      begin = pointOf(event);
      if (nodeId !== null) armLink(nodeId);
    },
    onConnectEnd: (event) => {
      const at = pointOf(event);
      const chain = plans.chainAt(at);
      const fromId = linkSource();
      finishLink(chain);
      const isFar = Math.hypot(at.x - begin.x, at.y - begin.y) > NOT_A_CLICK;
      if (fromId !== undefined && chain.length === 0 && isFar) offerAdditions(fromId);
    },
  };
}

/** A link that ends on the empty canvas asks what is to be there; nothing if nothing could be. */
function offerAdditions(id: ElementId): void {
  if (!findTargets(currentDesign(), id, 'add').some(({ verdict }) => verdict.ok)) return;
  // A dialog that opens under a pointer that is just being let go takes that for a click beside it, and closes.
  requestAnimationFrame(() => openTargets(id, 'add'));
}

/** The palette lets go of its items here. */
function useDropZone({ planAt, hover, isOver }: Plans): void {
  useEffect(
    () =>
      registerDropZone({
        begin: beginDrag,
        hover,
        drop: (payload, at) => {
          if (isOver(at)) applyAddition(planAt(payload, at).verdict);
          return isOver(at);
        },
      }),
    [planAt, hover, isOver],
  );
}

/** Alt makes a copy of what is dragged, also if it is pressed or let go while the pointer rests. */
function useCopyKey({ hoverAgain }: Plans): void {
  useEffect(() => {
    const follow = (event: KeyboardEvent): void => {
      if (event.key === 'Alt' && isMovingBox()) hoverAgain(event.type === 'keydown');
    };
    addEventListener('keydown', follow);
    addEventListener('keyup', follow);
    return () => {
      removeEventListener('keydown', follow);
      removeEventListener('keyup', follow);
    };
  }, [hoverAgain]);
}

/** While a link is drawn or armed, the pointer shows what it would do. */
function useLinkInHand({ chainAt }: Plans): void {
  useEffect(() => {
    const follow = (event: PointerEvent): void => {
      if (linkSource() !== undefined) hoverLink(chainAt({ x: event.clientX, y: event.clientY }));
    };
    addEventListener('pointermove', follow);
    return () => removeEventListener('pointermove', follow);
  }, [chainAt]);
}

function beginDrag(payload: Payload, along: readonly ElementId[] = []): void {
  // A finger that has rested opened the menu; now it drags, and means that.
  closeMenu();
  setGesture({ what: { payload }, along, acceptors: acceptors(currentDesign(), payload) });
}

/** Where the pointer or the finger is, in pixels of the window. */
function pointOf(event: MouseEvent | TouchEvent | React.MouseEvent): Point {
  const touch = 'changedTouches' in event ? (event.touches[0] ?? event.changedTouches[0]) : undefined;
  if (touch) return { x: touch.clientX, y: touch.clientY };
  return 'clientX' in event ? { x: event.clientX, y: event.clientY } : { x: 0, y: 0 };
}

/** Esc puts everything back, whatever is dragged, and so does a system that takes the finger for a gesture of its own. */
function useCancelGesture(snapBack: () => void): void {
  const giveUp = useEffectEvent((): boolean => {
    if (useGesture.getState().gesture === undefined) return false;
    setGesture(undefined);
    // React Flow goes on with box and line until the button is let go; now it takes it for that.
    document.dispatchEvent(new MouseEvent('mouseup', { bubbles: true, view: window }));
    snapBack();
    return true;
  });
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    // React Flow tells of no end if the box is gone meanwhile, or if a second finger has come.
    const endUntold = (event: MouseEvent | TouchEvent): void => {
      const isLetGo = 'touches' in event ? event.touches.length === 0 : event.button === 0;
      const held = useGesture.getState().gesture?.what;
      if (isLetGo && isMovingBox()) setTimeout(() => useGesture.getState().gesture?.what === held && giveUp());
    };
    addEventListener('mouseup', endUntold, options);
    addEventListener('touchend', endUntold, options);
    addEventListener('touchcancel', () => giveUp(), options);
    const endEscape = onEscape(() => giveUp());
    return () => {
      endEscape();
      listening.abort();
    };
  }, []);
}

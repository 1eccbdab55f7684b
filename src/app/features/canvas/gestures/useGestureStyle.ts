import type { ElementId } from '../../../../core/model/element.ts';
import type { CanvasNode } from '../../../../diagram/canvas/canvasTree.ts';
import { engine } from '../../../../engine/editorEngine.ts';
import { useEditor } from '../../../state/store.ts';
import { useGesture, type Gesture } from './gesture.ts';

/** How a box looks while something is dragged or linked: it would take it, it is under the pointer, or it is no target. */
export type GestureStyle = 'takes' | 'over-good' | 'over-bad' | 'dim' | undefined;

/** The look of one box; it changes only when the answer does. */
export function useGestureStyle(id: ElementId): GestureStyle {
  return useGesture(({ gesture }) => gesture && lookOf(gesture, id));
}

/** Whether the empty canvas itself would take what is dragged. */
export function useCanvasStyle(): GestureStyle {
  return useGesture(({ gesture }) => {
    if (!gesture || !('payload' in gesture.what)) return undefined;
    if (gesture.over && gesture.over.targetId === undefined) return gesture.over.ok ? 'over-good' : 'over-bad';
    return gesture.acceptors.has(undefined) ? 'takes' : undefined;
  });
}

function lookOf(gesture: Gesture, id: ElementId): GestureStyle {
  if (gesture.over && gesture.over.targetId === id) return gesture.over.ok ? 'over-good' : 'over-bad';
  if (gesture.acceptors.has(id)) return 'takes';
  return litBy(gesture).has(id) ? undefined : 'dim';
}

const lit = new WeakMap<Gesture['acceptors'], ReadonlySet<ElementId>>();

/** Boxes that stay bright: what takes the thing, the thing itself, its siblings, and all that is around or inside of these. */
function litBy({ what, acceptors }: Gesture): ReadonlySet<ElementId> {
  const known = lit.get(acceptors);
  if (known) return known;
  const source = 'linkFrom' in what ? what.linkFrom : 'move' in what.payload ? what.payload.move : undefined;
  const tree = engine.canvas(useEditor.getState().history.present);
  const bright = new Set<ElementId>();
  const addInside = (node: CanvasNode | undefined): void => {
    if (!node) return;
    bright.add(node.id);
    node.children.forEach(addInside);
  };
  addInside(tree.node(source));
  if ('payload' in what && source !== undefined) {
    const home = tree.node(tree.containerOf(source));
    if (home) addInside(home);
    else tree.roots.forEach(addInside);
  }
  for (const id of acceptors) {
    addInside(tree.node(id));
    for (let at = id; at !== undefined; at = tree.containerOf(at)) bright.add(at);
  }
  lit.set(acceptors, bright);
  return bright;
}

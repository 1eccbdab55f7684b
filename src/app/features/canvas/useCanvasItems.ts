import { useReactFlow, type EdgeChange, type NodeChange } from '@xyflow/react';
import { useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { memoize } from '../../../core/lazy.ts';
import type { ElementId } from '../../../core/model/element.ts';
import { layoutBlocks, type BlockLayout } from '../../../diagram/canvas/layoutBlocks.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { proxiesFor } from '../../state/boxOf.ts';
import { select, useEditor } from '../../state/store.ts';
import { useTool } from '../../state/tool.ts';
import type { ShownState } from '../../state/useShownState.ts';
import type { BoxNode, LinkEdgeType } from './canvasNodes.ts';
import { currentBox } from './currentLayout.ts';
import { useGesture } from './gestures/gesture.ts';
import type { Point } from './gestures/hitBoxes.ts';
import { cover, selectedByMarquee, useMarquee } from './gestures/marquee.ts';
import { dragDistance } from './gestures/usePointer.ts';
import { hasCoarsePointer } from './hasCoarsePointer.ts';
import { tabStopOf } from './tabStopOf.ts';
import { useVisibleItems } from './useVisibleItems.ts';

/** Nodes and edges as React Flow wants them, and what to do with its changes. */
export interface CanvasItems {
  readonly layout: BlockLayout;
  readonly nodes: BoxNode[];
  readonly edges: LinkEdgeType[];
  onNodesChange(changes: NodeChange<BoxNode>[]): void;
  onEdgesChange(changes: EdgeChange<LinkEdgeType>[]): void;
  /** Puts dragged boxes back into their derived places. */
  snapBack(): void;
}

type Places = ReadonlyMap<ElementId, { readonly x: number; readonly y: number }>;
const NOWHERE: Places = new Map();

/** Positions follow from the design; only while something is dragged do boxes stand elsewhere. */
export function useCanvasItems({ analysis, selection: chosen }: ShownState): CanvasItems {
  const { screenToFlowPosition, getEdge } = useReactFlow<BoxNode, LinkEdgeType>();
  const marquee = useMarquee();
  const selection = selectedByMarquee(marquee) ?? chosen;
  const [moving, setMoving] = useState<Places>(NOWHERE);
  const tree = engine.canvas(analysis.design);
  const layout = layoutBlocks(tree);
  const { boxes, lines } = useVisibleItems(analysis, selection);
  const selected = useMemo(() => new Set(selection), [selection]);
  const standIns = proxiesFor(analysis.design, selection);
  // Boxes fill the canvas: a finger that moves the view begins on one, and drags only what was selected before.
  // What is being dragged may leave the selection meanwhile.
  const isDragging = useGesture(({ gesture }) => gesture !== undefined);
  const movesView = useTool() === 'select' && hasCoarsePointer() && !isDragging;
  const tabStopId = tabStopOf(tree, selection);
  const nodes = useMemo(
    () =>
      boxes.map((box) => {
        const node = box.id === tabStopId ? asTabStop(box) : box;
        if (selected.has(node.id)) return asSelected(node);
        const other = movesView ? asFixed(node) : node;
        return standIns.has(node.id) ? { ...other, className: 'stands-for-selected' } : other;
      }),
    [boxes, selected, standIns, movesView, tabStopId],
  );
  const edges = useMemo(
    () => lines.map((edge) => withSelection(edge, selected, standIns)),
    [lines, selected, standIns],
  );
  const isCopy = useGesture(({ gesture }) => gesture?.over?.isCopy === true);
  // The same functions while something is dragged: React Flow tells each box of a new one.
  const handlers = useMemo(
    (): Pick<CanvasItems, 'onNodesChange' | 'onEdgesChange' | 'snapBack'> => ({
      onNodesChange: (changes) => {
        const moves = placesOf(carriedIn(changes), dragDistance(screenToFlowPosition));
        // At once: what the drag says here changes at once too, and a second frame would paint everything again.
        if (moves.length > 0) flushSync(() => setMoving((places) => new Map([...places, ...moves])));
        applySelection(changes.filter((change) => change.type === 'select'));
      },
      onEdgesChange: (changes) => applySelection(selectionOfLines(changes, getEdge)),
      snapBack: () => setMoving(NOWHERE),
    }),
    [screenToFlowPosition, getEdge],
  );
  return {
    layout,
    nodes: moving === NOWHERE ? nodes : whileDragged(nodes, moving, isCopy),
    edges,
    ...handlers,
  };
}

function carriedIn(changes: readonly NodeChange<BoxNode>[]): readonly ElementId[] {
  return changes.flatMap((change) => (change.type === 'position' && change.dragging === true ? [change.id] : []));
}

/** Where boxes stand that have come as far as the pointer: React Flow forgets its first steps, and those at an edge. */
function placesOf(ids: readonly ElementId[], by: Point): (readonly [ElementId, Point])[] {
  return ids.flatMap((id) => currentBox(id) ?? []).map(({ id, x, y }) => [id, { x: x + by.x, y: y + by.y }]);
}

/** A line stands for its element. */
function selectionOfLines(
  changes: readonly EdgeChange<LinkEdgeType>[],
  getEdge: (id: string) => LinkEdgeType | undefined,
): SelectionChange[] {
  return changes.flatMap((change) => {
    const id = change.type === 'select' ? getEdge(change.id)?.data?.link.elementId : undefined;
    return change.type === 'select' && id !== undefined ? [{ id, selected: change.selected }] : [];
  });
}

function withSelection(
  edge: LinkEdgeType,
  selected: ReadonlySet<ElementId>,
  standIns: ReadonlySet<ElementId>,
): LinkEdgeType {
  const { data } = edge;
  if (!data) return edge;
  const pillId = data.link.whole?.elementId ?? '';
  if (selected.has(pillId)) return { ...edge, selected: true, data: { ...data, pillState: 'selected' } };
  const line = selected.has(data.link.elementId) ? { ...edge, selected: true } : edge;
  return standIns.has(pillId) ? { ...line, data: { ...data, pillState: 'stands in' } } : line;
}

const asTabStop = memoize((node: BoxNode): BoxNode => ({ ...node, data: { ...node.data, isTabStop: true } }));

const asFixed = memoize((node: BoxNode): BoxNode => ({ ...node, draggable: false }));

/** Where fingers point, the neighbours of a selected box lie above what its handle takes. */
function asSelected(node: BoxNode): BoxNode {
  return { ...node, selected: true, ...(hasCoarsePointer() ? { zIndex: (node.zIndex ?? 0) - 1 } : {}) };
}

function whileDragged(nodes: BoxNode[], moving: Places, isCopy: boolean): BoxNode[] {
  if (isCopy) return [...nodes, ...copiesOf(nodes, moving)];
  return nodes.map((node) => atPlace(node, moving.get(node.id)));
}

/** The node where it is dragged to, above all others. */
function atPlace(node: BoxNode, place: { readonly x: number; readonly y: number } | undefined): BoxNode {
  return place ? { ...node, position: place, dragging: true, zIndex: node.type === 'container' ? 150 : 200 } : node;
}

/** What is dragged to be copied: the boxes themselves, with all inside them, stay where they are. */
function copiesOf(nodes: readonly BoxNode[], moving: Places): BoxNode[] {
  const copied = new Map<ElementId, string>();
  return nodes.flatMap((node) => {
    const place = moving.get(node.id);
    const insideId = node.parentId === undefined ? undefined : copied.get(node.parentId);
    if (!place && insideId === undefined) return [];
    const id = `copy of ${node.id}`;
    copied.set(node.id, id);
    const copy = { ...atPlace(node, place), id, className: 'canvas-copy', domAttributes: { 'aria-hidden': true } };
    return [insideId === undefined ? copy : { ...copy, parentId: insideId, zIndex: 200 }];
  });
}

interface SelectionChange {
  readonly id: ElementId;
  readonly selected: boolean;
}

/** Follows React Flow's selection; elements that are not on the canvas leave it as soon as the canvas is used. */
function applySelection(changes: readonly SelectionChange[]): void {
  if (changes.length === 0) return;
  const { covered } = useMarquee.getState();
  if (covered) {
    const next = withChanges(covered, changes);
    if (next !== covered) cover(next);
    return;
  }
  const { selection, history } = useEditor.getState();
  const tree = engine.canvas(history.present);
  const isLine = (id: ElementId): boolean => tree.sectionOf(id).links.some(({ elementId }) => elementId === id);
  const onCanvas = selection.filter((id) => tree.node(id) !== undefined || isLine(id));
  const next = withChanges(onCanvas.length === selection.length ? selection : onCanvas, changes);
  if (next !== selection) select(next);
}

/** The same list if the changes change nothing. */
function withChanges(ids: readonly ElementId[], changes: readonly SelectionChange[]): readonly ElementId[] {
  const next = new Set(ids);
  for (const { id, selected } of changes) {
    if (selected) next.add(id);
    else next.delete(id);
  }
  const isSame = next.size === ids.length && ids.every((id) => next.has(id));
  return isSame ? ids : [...next];
}

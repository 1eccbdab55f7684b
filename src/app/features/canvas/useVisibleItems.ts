import { useStore, type ReactFlowState } from '@xyflow/react';
import { useMemo, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { ElementId } from '../../../core/model/element.ts';
import type { CanvasTree } from '../../../diagram/canvas/canvasTree.ts';
import { layoutBlocks, type CanvasBlock } from '../../../diagram/canvas/layoutBlocks.ts';
import { visibleBlocks } from '../../../diagram/canvas/visibleBlocks.ts';
import type { GroupAnalysis } from '../../../engine/analysis.ts';
import type { Analysis } from '../../../engine/createEngine.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { useFocusedBox } from '../../commands/focusBox.ts';
import { useElementUi } from '../../state/elementUi.ts';
import { boxNodes, linkEdges, type BoxNode, type LinkEdgeType } from './canvasNodes.ts';
import { useGesture } from './gestures/gesture.ts';
import { createIdentityCache } from './identityCache.ts';
import type { Rectangle } from './routeLink.ts';
import { tabStopOf } from './tabStopOf.ts';

/** Designs with up to this many elements are rendered in full. */
const FULL_UP_TO = 300;
/** The rendered area grows and shrinks in steps of about this many screen pixels. */
const STEP = 64;

/** The nodes and edges that are rendered. */
export interface VisibleItems {
  readonly boxes: readonly BoxNode[];
  readonly lines: readonly LinkEdgeType[];
}

/**
 * The boxes and lines in the viewport. Boxes that are selected, focused, being renamed or being linked are always included, and
 * so is the tab stop. Unchanged items keep their identity.
 */
export function useVisibleItems(analysis: Analysis, selection: readonly ElementId[]): VisibleItems {
  const isLarge = analysis.index.elements.length > FULL_UP_TO;
  const area = useStore((state) => (isLarge ? areaOf(state) : undefined), shallow);
  const focusedId = useFocusedBox(({ id }) => id);
  const renamedId = useElementUi(({ renaming }) => renaming?.elementId);
  const linkedId = useGesture(({ gesture }) =>
    gesture && 'linkFrom' in gesture.what ? gesture.what.linkFrom : undefined,
  );
  const [keepNodes] = useState(() => createIdentityCache<BoxNode>());
  const [keepEdges] = useState(() => createIdentityCache<LinkEdgeType>());
  return useMemo(() => {
    const tree = engine.canvas(analysis.design);
    const ids = [...selection, focusedId, renamedId, linkedId, tabStopOf(tree, selection)];
    const pinned = ids.flatMap((id) => (id === undefined ? [] : boxesFor(tree, id)));
    const { blocks, links } = area ? visibleBlocks(layoutBlocks(tree), area, pinned) : layoutBlocks(tree);
    const items = blocks.map((block) => itemsOf(block, analysis));
    return {
      boxes: keepNodes(items.flatMap(({ boxes }) => boxes)),
      lines: keepEdges([...items.flatMap(({ lines }) => lines), ...linkEdges(analysis, links)]),
    };
  }, [analysis, area, selection, focusedId, renamedId, linkedId, keepNodes, keepEdges]);
}

function areaOf({ transform: [x, y, zoom], width, height }: ReactFlowState): Rectangle {
  const step = 2 ** Math.round(Math.log2(STEP / zoom));
  const [left, top] = [Math.floor(-x / zoom / step) * step, Math.floor(-y / zoom / step) * step];
  const [right, bottom] = [Math.ceil((width - x) / zoom / step) * step, Math.ceil((height - y) / zoom / step) * step];
  return { left, top, width: right - left, height: bottom - top };
}

/** The box of an element, or the ends of its lines. */
function boxesFor(tree: CanvasTree, id: ElementId): readonly ElementId[] {
  if (tree.node(id)) return [id];
  const links = tree.sectionOf(id).links.filter(({ elementId, whole }) => elementId === id || whole?.elementId === id);
  return links.flatMap(({ fromId, toId }) => [fromId, toId]);
}

const cache = new WeakMap<CanvasBlock, VisibleItems & { readonly group: GroupAnalysis; readonly titles: string }>();

function itemsOf(block: CanvasBlock, analysis: Analysis): VisibleItems {
  const group = analysis.groupOf(block.frame.id);
  const { titles } = analysis.design.view;
  let items = cache.get(block);
  if (items?.group !== group || items.titles !== titles) {
    items = { group, titles, boxes: boxNodes(analysis, block.boxes()), lines: linkEdges(analysis, block.links) };
    cache.set(block, items);
  }
  return items;
}

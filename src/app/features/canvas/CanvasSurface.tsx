import {
  Background,
  BackgroundVariant,
  ConnectionMode,
  ReactFlow,
  SelectionMode,
  useStore,
  ViewportPortal,
  type EdgeTypes,
  type NodeTypes,
  type ReactFlowProps,
} from '@xyflow/react';
import { CircleCheck, CircleSlash, MousePointerClick } from 'lucide-react';
import { memo, useRef } from 'react';
import { useFocusedBox } from '../../commands/focusBox.ts';
import { closeMenu, openMenu, startRenaming } from '../../state/elementUi.ts';
import { select, useEditor } from '../../state/store.ts';
import { activeTool, useTool } from '../../state/tool.ts';
import type { ShownState } from '../../state/useShownState.ts';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { testIds } from '../../ui/testIds.ts';
import { useLongPress } from '../../ui/useLongPress.ts';
import { useWheelChoice } from '../../ui/wheel.ts';
import type { BoxNode, LinkEdgeType } from './canvasNodes.ts';
import { ContainerNode } from './ContainerNode.tsx';
import { DesignNoteButton } from './DesignNoteButton.tsx';
import { distanceAt, DistanceContext } from './distance.ts';
import { setGesture, useGesture } from './gestures/gesture.ts';
import { finishLink, linkSource } from './gestures/linking.ts';
import { endMarquee, prepareMarquee } from './gestures/marquee.ts';
import { useCanvasGestures } from './gestures/useCanvasGestures.ts';
import { useDragging } from './gestures/useDragging.ts';
import { useCanvasStyle } from './gestures/useGestureStyle.ts';
import { useMarqueeStart } from './gestures/useMarqueeStart.ts';
import { useMultiSelection } from './gestures/useMultiSelection.ts';
import { usePointer } from './gestures/usePointer.ts';
import { useSpaceHeld } from './gestures/useSpaceHeld.ts';
import { handleCanvasKey, handleCanvasKeyUp } from './handleCanvasKey.ts';
import { hasCoarsePointer } from './hasCoarsePointer.ts';
import { ChipNode, LeafNode } from './LeafNode.tsx';
import { LinkEdge } from './LinkEdge.tsx';
import { selectParent } from './selectParent.ts';
import { useCanvasItems } from './useCanvasItems.ts';
import { useCanvasPinch } from './useCanvasPinch.ts';
import { useCanvasView } from './useCanvasView.ts';
import { MAX_ZOOM, MIN_ZOOM } from './zoomLimits.ts';
import { ZoomTools } from './ZoomTools.tsx';

const NODE_TYPES: NodeTypes = { container: ContainerNode, leaf: LeafNode, chip: ChipNode };
const EDGE_TYPES: EdgeTypes = { link: LinkEdge };
const WORDS = {
  'node.a11yDescription.default': 'Use the arrow keys to navigate, Enter to rename, L to link and M to open the menu.',
  'edge.a11yDescription.default': 'A link between two elements.',
  'controls.ariaLabel': 'Canvas controls',
  'handle.ariaLabel': 'Link to another element',
};
const DISTANCE_CLASSES = { near: '', far: 'canvas-far', farther: 'canvas-far canvas-farther' } as const;
/** With more boxes than this, what does not take a dragged thing is not dimmed: it would be felt. */
const MANY = 150;
const THICKEST_LINE = 8;
const PAN_BUTTONS = [1];
/** With one of these the wheel zooms, whatever it does alone. */
const ZOOM_KEYS = ['Control', 'Meta', 'Alt'];
const ADD_KEYS = ['Shift', 'Meta', 'Control'];

/** The same functions all the time: with others, React Flow would draw every box anew. */
const HANDLERS: Partial<ReactFlowProps<BoxNode, LinkEdgeType>> = {
  onNodeClick: (event, node) => {
    if (linkSource() !== undefined) finishLink([node.id]);
    // React Flow leaves all selected if this one was among them.
    else if (!doesAdd(event)) select([node.id]);
  },
  onPaneClick: () => setGesture(undefined),
  onNodeDoubleClick: (event, node) => {
    // Two taps in a row add an element and take it out again.
    if (!doesAdd(event)) startRenaming(node.id, 'canvas');
  },
  onNodeContextMenu: (event, node) => openAt(event, node.id),
  onEdgeClick: (event, edge) => selectParent(edge, doesAdd(event)),
  onEdgeContextMenu: (event, edge) => openAt(event, edge.data?.link.whole?.elementId ?? edge.data?.link.elementId),
  onPaneContextMenu: (event) => openAt(event, undefined),
  onDoubleClick: (event) => {
    if (event.target instanceof Element && event.target.matches('.react-flow__pane')) openAt(event, undefined);
  },
  onSelectionEnd: endMarquee,
};

/** React Flow as the layer of gestures and viewport; what is shown, and where, follows from the design. */
export const CanvasSurface = memo(function CanvasSurface(shown: ShownState) {
  const pane = useRef<HTMLDivElement>(null);
  const { layout, nodes, edges, onNodesChange, onEdgesChange, snapBack } = useCanvasItems(shown);
  const gestures = useCanvasGestures(snapBack, pane);
  const onInit = useCanvasView(layout, shown.selection[0]);
  const onSelectionStart = useMarqueeStart(pane);
  useCanvasPinch(pane, snapBack);
  useLongPress(pane, openHeld, closeMenu);
  const look = useCanvasStyle();
  const isDragging = useGesture(({ gesture }) => gesture !== undefined);
  const isCarrying = useDragging(layout);
  const pressAt = usePointer();
  const distance = useStore(({ transform: [, , zoom] }) => distanceAt(zoom));
  const modes = `${DISTANCE_CLASSES[distance]} ${nodes.length > MANY ? 'canvas-large' : ''} ${isCarrying ? 'canvas-carrying' : ''}`;
  const chosen = useTool();
  const tool = useSpaceHeld() ? 'hand' : chosen;
  useMultiSelection(tool === 'several');
  const isPanned = tool === 'hand' || (tool === 'select' && hasCoarsePointer());
  const doesScroll = useWheelChoice() === 'scrolls';
  const frame = look === 'over-good' ? 'border-good' : look === 'over-bad' ? 'border-bad' : undefined;
  return (
    <div
      ref={pane}
      className={`relative size-full select-none ${modes}`}
      onFocusCapture={({ target }) =>
        useFocusedBox.setState({ id: target.closest('[data-element]')?.getAttribute('data-element') ?? undefined })
      }
      onPointerDownCapture={(event) => {
        // It has taken hold of the line beside the canvas, which is wider for the pointer than it looks.
        if (event.defaultPrevented) event.stopPropagation();
        else {
          pressAt({ x: event.clientX, y: event.clientY });
          prepareMarquee(doesAdd(event));
        }
      }}
    >
      <DistanceContext value={distance}>
        <ReactFlow<BoxNode, LinkEdgeType>
          aria-label="Canvas. Use the arrow keys to navigate, Enter to rename, L to link, Shift+M to move and M to open the menu."
          onKeyDown={handleCanvasKey}
          onKeyUp={handleCanvasKeyUp}
          nodes={nodes}
          edges={edges}
          nodeTypes={NODE_TYPES}
          edgeTypes={EDGE_TYPES}
          onNodesChange={onNodesChange}
          onEdgesChange={onEdgesChange}
          {...gestures}
          onInit={onInit}
          onSelectionStart={onSelectionStart}
          {...HANDLERS}
          isValidConnection={never}
          connectionMode={ConnectionMode.Loose}
          connectOnClick={false}
          zIndexMode="manual"
          elevateNodesOnSelect={false}
          disableKeyboardA11y
          nodesFocusable={false}
          edgesFocusable={false}
          deleteKeyCode={null}
          selectionKeyCode={null}
          panActivationKeyCode={null}
          multiSelectionKeyCode={ADD_KEYS}
          nodesDraggable={tool !== 'hand'}
          selectionOnDrag={!isPanned}
          panOnDrag={isPanned ? true : PAN_BUTTONS}
          selectionMode={SelectionMode.Full}
          panOnScroll={doesScroll}
          zoomActivationKeyCode={ZOOM_KEYS}
          zoomOnDoubleClick={false}
          nodeDragThreshold={4}
          // What a second finger has put back is not carried on at the edge.
          autoPanOnNodeDrag={isDragging}
          minZoom={MIN_ZOOM}
          maxZoom={MAX_ZOOM}
          ariaLabelConfig={WORDS}
        >
          <Background variant={BackgroundVariant.Dots} gap={20} size={1.4} />
          <ZoomTools />
          <DesignNoteButton />
          <LandingLine />
        </ReactFlow>
      </DistanceContext>
      {frame !== undefined && <div className={`pointer-events-none absolute inset-0 border-2 ${frame}`} />}
      {layout.blocks.length === 0 && (
        <div className="pointer-events-none absolute inset-0 grid place-items-center">
          <EmptyPanel icon={MousePointerClick}>
            Drag a cluster or a server from the palette onto the canvas, or click one to add it.
          </EmptyPanel>
        </div>
      )}
      <GestureHint />
    </div>
  );
});

/** Whether a click or a frame adds to what is selected. */
function doesAdd({ shiftKey, ctrlKey, metaKey }: Pick<React.MouseEvent, 'shiftKey' | 'ctrlKey' | 'metaKey'>): boolean {
  return shiftKey || ctrlKey || metaKey || activeTool() === 'several';
}

/** Links are checked and made by the canvas itself, which knows the reason of a refusal. */
function never(): boolean {
  return false;
}

/** The menu of the box, line or pill under a resting finger. */
function openHeld(target: Element, at: { readonly x: number; readonly y: number }): void {
  const held = target.closest('[data-element], .react-flow__node');
  const elementId = held?.getAttribute('data-element') ?? held?.getAttribute('data-id') ?? undefined;
  openMenu({ elementId, ...at }, useEditor.getState().selection);
}

function openAt(
  event: { preventDefault(): void; clientX: number; clientY: number } | MouseEvent,
  elementId: string | undefined,
): void {
  event.preventDefault();
  openMenu({ elementId, x: event.clientX, y: event.clientY }, useEditor.getState().selection);
}

/** Says what letting go would do, or why it would do nothing; read out as well. */
function GestureHint() {
  const gesture = useGesture((state) => state.gesture);
  const isLink = gesture !== undefined && 'linkFrom' in gesture.what;
  const text = gesture?.over?.text ?? (isLink ? askForEnd() : '');
  const isGood = gesture?.over?.ok ?? true;
  const Icon = isGood ? CircleCheck : CircleSlash;
  return (
    <div
      role="status"
      data-test={testIds.gesture}
      className="pointer-events-none absolute inset-x-0 top-3 z-10 flex justify-center px-3"
    >
      {gesture && text !== '' && (
        <span
          className={`inline-flex max-w-md items-center gap-1.5 rounded-full border bg-raised px-3 py-1 text-xs shadow-raised ${isGood ? 'border-good/50 text-good' : 'border-bad/50 text-bad'}`}
        >
          <Icon aria-hidden="true" size={14} className="shrink-0" />
          {text}
        </span>
      )}
    </div>
  );
}

/** A tablet has no Esc. */
function askForEnd(): string {
  return hasCoarsePointer()
    ? 'Tap or drop on the target element. Tap elsewhere to cancel.'
    : 'Click or drop on the target element. Press Esc to cancel.';
}

/** The line between two boxes where the dragged one would be inserted, or the outline of the free place that it would take. */
function LandingLine() {
  const landing = useGesture(({ gesture }) => gesture?.over?.landing);
  if (!landing) return null;
  const { left, top, width, height } = landing;
  return (
    <ViewportPortal>
      <div
        className={`pointer-events-none absolute ${Math.min(width, height) > THICKEST_LINE ? 'rounded-xl border-2 border-dashed border-accent' : 'rounded-full bg-accent'}`}
        style={{ transform: `translate(${left}px, ${top}px)`, width, height, zIndex: 210 }}
      />
    </ViewportPortal>
  );
}

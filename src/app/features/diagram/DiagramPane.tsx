import { ScrollText, Shapes as ShapesIcon } from 'lucide-react';
import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type MouseEvent,
  type RefObject,
} from 'react';
import type { ElementId } from '../../../core/model/element.ts';
import { drawSample, SAMPLE } from '../../../diagram/legend/drawSample.ts';
import { paletteOf, type DiagramAppearance, type DrawingTheme } from '../../../diagram/model/theme.ts';
import type { TiledDrawing } from '../../../diagram/tiles/tiledDrawing.ts';
import { showFindingsOf } from '../../commands/showFindingsOf.ts';
import { reportDiagramBusy } from '../../state/afterDiagram.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { openMenu, useElementUi } from '../../state/elementUi.ts';
import { reportFirstDiagram } from '../../state/firstDiagram.ts';
import { isFocusedElement } from '../../state/selection.ts';
import { openDialog } from '../../state/shellState.ts';
import { select, useEditor } from '../../state/store.ts';
import { activeTool } from '../../state/tool.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { isFramed } from '../../ui/isFramed.ts';
import { moveFocus } from '../../ui/moveFocus.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { useFullScreen } from '../../ui/useFullScreen.ts';
import { useLongPress } from '../../ui/useLongPress.ts';
import { badgesOf } from './badgesOf.ts';
import { DiagramTools } from './DiagramTools.tsx';
import { DiagramView } from './DiagramView.tsx';
import { frameOf } from './frameOf.ts';
import { FullScreenNotices } from './FullScreenNotices.tsx';
import { Shapes } from './Shapes.tsx';
import { useDrawing } from './useDrawing.ts';
import { useRegisteredView } from './useRegisteredView.ts';
import { useViewport, type ViewportControls } from './useViewport.ts';

/** Room for the frame of a sample, which is drawn on its border. */
const EDGE = 2;
const DIM_AFTER_MS = 200;

/** What the colours, lines and marks mean that are in the figure now, and the way to the figure in words. */
function DiagramLegend({
  drawing,
  look,
}: {
  readonly drawing: TiledDrawing | undefined;
  readonly look: DiagramAppearance;
}) {
  const entries = useMemo(() => drawing?.legend() ?? [], [drawing]);
  const palette = paletteOf(look.style, look.theme, look.contrast);
  const [width, height] = [SAMPLE.width + 2 * EDGE, SAMPLE.height + 2 * EDGE];
  return (
    <div className="flex shrink-0 items-end gap-2 border-t border-line bg-surface px-3 py-1.5 text-xs">
      <ul aria-label="Legend" className="flex grow flex-wrap items-center gap-x-4 gap-y-1 self-center">
        {entries.map((entry) => (
          <li key={entry.sample} className="flex items-center gap-1.5">
            <svg aria-hidden="true" width={width} height={height} className="shrink-0 forced-color-adjust-none">
              <Shapes shapes={drawSample(entry, { x: EDGE, y: height / 2 }, { style: look.style, palette })} />
            </svg>
            {entry.words}
          </li>
        ))}
      </ul>
      <Button look="quiet" className="shrink-0 whitespace-nowrap" onClick={() => openDialog({ name: 'words' })}>
        <ScrollText aria-hidden="true" size={14} /> Describe…
      </Button>
    </div>
  );
}

/** The live figure of the design, as it will be exported. What is selected here is selected everywhere. */
export function DiagramPane({
  theme,
  contrast,
  isFixed = false,
}: {
  readonly theme: DrawingTheme;
  readonly contrast: 'normal' | 'more';
  /** For the viewer: the elements have no menu, and no layout is saved. */
  readonly isFixed?: boolean;
}) {
  const { style, hasLegend } = useDiagramStyle();
  const { drawing, isStale, problem, retry } = useDrawing({ style, theme, contrast }, !isFixed);
  const selection = useEditor((state) => state.selection);
  const pane = useRef<HTMLDivElement>(null);
  const controls = useViewport(pane, drawing);
  useSelectionInView(isStale ? undefined : drawing, controls);
  useRegisteredView(drawing, controls);
  useFocusInDiagram(pane, drawing);
  const onSelect = useCallback((id: ElementId, isAdding: boolean) => select(nextSelection(id, isAdding)), []);
  useEffect(() => drawing && reportFirstDiagram(), [drawing]);
  const isBusy = isStale && problem === undefined;
  useLayoutEffect(() => {
    reportDiagramBusy(isBusy);
    return () => reportDiagramBusy(false);
  }, [isBusy]);
  useLongPress(pane, isFixed ? ignore : openLongPressMenu);
  const onClick = ({ target, detail, shiftKey, ctrlKey, metaKey }: MouseEvent): void => {
    // Ignore buttons activated by keyboard, and the end of the long press that opened the menu.
    if (detail === 0 || useElementUi.getState().menu) return;
    const isAdding = shiftKey || ctrlKey || metaKey;
    if (drawing && showClickedFindings(target, drawing)) return;
    const id = elementAt(target)?.getAttribute('data-element');
    if (id) onSelect(id, isAdding);
    else if (!isAdding) select([]);
  };
  const isFull = useFullScreen();
  const isEmpty = drawing !== undefined && drawing.tiles.length === 0 && !isStale;
  return (
    <div className="flex h-full min-h-0 flex-col" aria-busy={isBusy}>
      <DiagramTools style={style} scale={controls.viewport.scale} zoomBy={controls.zoomBy} fit={controls.fit} />
      <div
        ref={pane}
        className={`relative min-h-0 grow overflow-hidden bg-surface forced-color-adjust-none ${isFramed && !isFull ? 'touch-pan-y' : 'touch-none'}`}
        role="presentation"
        onClick={onClick}
        onContextMenu={isFixed ? undefined : openDiagramMenu}
      >
        {drawing && !isEmpty ? (
          <DiagramView
            drawing={drawing}
            controls={controls}
            selection={selection}
            onSelect={onSelect}
            hasBadges={style === 'workbench'}
          />
        ) : null}
        {drawing && isStale && <StaleOverlay />}
        {!drawing && problem === undefined ? <Skeleton label="Laying out the diagram" /> : null}
        {isEmpty ? (
          <div className="grid h-full place-items-center">
            <EmptyPanel icon={ShapesIcon}>The diagram appears here after you add a server.</EmptyPanel>
          </div>
        ) : null}
        {isFull && <FullScreenNotices />}
        {problem === undefined ? null : (
          <div className="absolute inset-x-3 bottom-3 flex items-center gap-3 rounded-md bg-bad-soft px-3 py-2 text-sm text-bad">
            <p role="alert" className="grow">
              {problem}
            </p>
            <Button onClick={retry}>Try again</Button>
          </div>
        )}
      </div>
      {hasLegend && !isEmpty && <DiagramLegend drawing={drawing} look={{ style, theme, contrast }} />}
    </div>
  );
}

/** Dims an outdated diagram after a delay. Changing the diagram's own opacity would lay out and paint all of it again. */
function StaleOverlay() {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), DIM_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  return isShown ? <div className="pointer-events-none absolute inset-0 bg-surface/50" /> : null;
}

const ignore = (): void => {};

/** True if the click was on a badge, whose findings are then shown. */
function showClickedFindings(target: EventTarget, drawing: TiledDrawing): boolean {
  const pill = target instanceof Element ? target.closest('[data-badge]') : null;
  const tile = pill && drawing.tiles.find(({ id }) => id === pill.getAttribute('data-tile'));
  const badge = tile && badgesOf(drawing, tile).find(({ item }) => item.key === pill.getAttribute('data-badge'));
  if (!badge) return false;
  showFindingsOf(badge.item.elementId, badge.findings.elementIds);
  return true;
}

function nextSelection(id: ElementId, isAdding: boolean): readonly ElementId[] {
  if (!isAdding && activeTool() !== 'several') return [id];
  const { selection } = useEditor.getState();
  return selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id];
}

/** The part of the figure that something in it belongs to. */
function elementAt(target: EventTarget): Element | undefined {
  return (target instanceof Element && target.closest('[data-element]')) || undefined;
}

/** Opens the menu of the element under the pointer, as canvas and outline do. */
function openDiagramMenu(event: MouseEvent): void {
  if (openLongPressMenu(event.target, { x: event.clientX, y: event.clientY })) event.preventDefault();
}

/** The same for a finger that rests on an element. False if there is none. */
function openLongPressMenu(target: EventTarget, at: { readonly x: number; readonly y: number }): boolean {
  const elementId = elementAt(target)?.getAttribute('data-element');
  if (!elementId) return false;
  openMenu({ elementId, ...at }, useEditor.getState().selection);
  return true;
}

/**
 * Whoever works in the figure finds the focus on what is selected, also after undo has brought it back: the figure is drawn
 * later than canvas and outline.
 */
function useFocusInDiagram(pane: RefObject<HTMLElement | null>, drawing: TiledDrawing | undefined): void {
  const selection = useEditor((state) => state.selection);
  useEffect(() => {
    const focused = document.activeElement;
    const id = pane.current?.contains(focused) === true ? focused?.getAttribute('data-element') : undefined;
    const [first] = selection;
    if (!drawing || !id || first === undefined || selection.includes(id) || isFocusedElement(id)) return;
    const item = drawing.locate(first)?.item;
    if (!item || item.elementId === id) return;
    moveFocus(() => pane.current?.querySelector<SVGElement>(`[data-element="${CSS.escape(item.elementId)}"]`)?.focus());
  }, [pane, drawing, selection]);
}

/** Brings a newly selected element into view, or what represents it. A new element waits for the drawing that contains it. */
function useSelectionInView(drawing: TiledDrawing | undefined, { show }: ViewportControls): void {
  const selectedId = useEditor((state) => state.selection[0]);
  const shownId = useRef(selectedId);
  useEffect(() => {
    if (!drawing || shownId.current === selectedId) return;
    shownId.current = selectedId;
    const item = selectedId === undefined ? undefined : drawing.locate(selectedId);
    const frame = item && frameOf(item);
    if (frame) show(frame);
  }, [selectedId, drawing, show]);
}

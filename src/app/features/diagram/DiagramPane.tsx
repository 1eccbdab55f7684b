import { ScrollText, MousePointerClick } from 'lucide-react';
import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ComponentType,
  type MouseEvent,
  type RefObject,
} from 'react';
import type { Design } from '#core/model/design.ts';
import { drawSample, SAMPLE } from '#diagram/legend/drawSample.ts';
import { PALETTES, type DiagramAppearance, type DrawingTheme } from '#diagram/model/theme.ts';
import { frameOf } from '#diagram/tiles/frameOf.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { lineElement } from '../../commands/focusBox.ts';
import { showFindingsOf } from '../../commands/showFindingsOf.ts';
import { lazyWithPreload } from '../../components/lazyWithPreload.tsx';
import { reportDiagramBusy } from '../../state/afterDiagram.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { closeMenu, openMenu, useElementUi } from '../../state/elementUi.ts';
import { reportFirstDiagram } from '../../state/firstDiagram.ts';
import { elementAt, lineAt, selectAt, selectLine } from '../../state/selectedLine.ts';
import { toggleSelected } from '../../state/selection.ts';
import { openDialog } from '../../state/shellState.ts';
import { setShownDrawing } from '../../state/shownDrawing.ts';
import { useShownView } from '../../state/shownView.ts';
import { useEditor } from '../../state/store.ts';
import { activeTool } from '../../state/tool.ts';
import { Button } from '../../ui/Button.tsx';
import { EmptyPanel } from '../../ui/EmptyPanel.tsx';
import { isFramed } from '../../ui/isFramed.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { testIds } from '../../ui/testIds.ts';
import { useFullScreen } from '../../ui/useFullScreen.ts';
import { useLongPress } from '../../ui/useLongPress.ts';
import { badgesOf } from './badgesOf.ts';
import { DiagramTools } from './DiagramTools.tsx';
import { DiagramView } from './DiagramView.tsx';
import { DrawingProblem } from './DrawingProblem.tsx';
import { FullScreenNotices } from './FullScreenNotices.tsx';
import { Shapes } from '../../ui/Shapes.tsx';
import { useDrawing } from './useDrawing.ts';
import { useViewport, type ViewportControls } from './useViewport.ts';
import { useViewRegistration } from './useViewRegistration.ts';

/** Padding for the frame of a legend sample, whose stroke is centered on the sample's edge. */
const EDGE = 2;
const DIM_AFTER_MS = 200;
/** The margin around an editable diagram in pixels, which leaves background to drop elements on. */
const ROOM = 40;

const OutageOverlay = lazyWithPreload(
  () => import('./OutageOverlay.tsx').then((module) => module.OutageOverlay),
  <></>,
);

const loadTabs = () => import('../views/ViewTabs.tsx');
const ViewTabs = lazyWithPreload(
  () => loadTabs().then((module) => module.ViewTabs),
  <div className="h-9 shrink-0 border-b border-line" />,
);
const ViewNotes = lazyWithPreload(() => loadTabs().then((module) => module.ViewNotes), <></>);

export interface EditorProps {
  readonly pane: RefObject<HTMLDivElement | null>;
  readonly drawing: TiledDrawing | undefined;
  readonly isStale: boolean;
  readonly controls: ViewportControls;
}

/** The components that make the diagram editable. They are loaded after the first diagram is shown. */
export interface Editing {
  readonly Editor: ComponentType<EditorProps>;
  readonly Tools: ComponentType;
}

/** The legend of the colors, lines and marks in the current diagram, with a link to its text description. */
function DiagramLegend({
  drawing,
  look,
  hasExamples,
}: {
  readonly drawing: TiledDrawing | undefined;
  readonly look: DiagramAppearance;
  readonly hasExamples: boolean;
}) {
  const entries = useMemo(() => drawing?.legend() ?? [], [drawing]);
  const palette = drawing?.palette ?? PALETTES[look.theme];
  const [width, height] = [SAMPLE.width + 2 * EDGE, SAMPLE.height + 2 * EDGE];
  return (
    <div className="flex shrink-0 items-end gap-2 border-t border-line bg-surface px-3 py-1.5 text-xs">
      <ul aria-label="Legend" className="flex grow flex-wrap items-center gap-x-4 gap-y-1 self-center">
        {entries.map((entry) => (
          <li key={entry.sample} className="flex items-center gap-1.5">
            <svg
              aria-hidden="true"
              width={width}
              height={height}
              className="shrink-0 forced-color-adjust-none"
              style={look.style === 'docs' ? { background: palette.paper } : undefined}
            >
              <Shapes shapes={drawSample(entry, { x: EDGE, y: height / 2 }, { theme: look.theme, palette })} />
            </svg>
            {entry.words}
          </li>
        ))}
        {hasExamples && <li className="italic">example value</li>}
      </ul>
      <Button look="quiet" className="shrink-0 whitespace-nowrap" onClick={() => openDialog({ name: 'words' })}>
        <ScrollText aria-hidden="true" size={14} /> Describe…
      </Button>
    </div>
  );
}

/** The live diagram of the design. It looks the same as the downloaded image. */
export function DiagramPane({
  theme,
  contrast,
  editing,
}: {
  readonly theme: DrawingTheme;
  readonly contrast: 'normal' | 'more';
  /** Undefined in the read-only viewer, where elements have no menu and layouts are not saved. */
  readonly editing?: Editing;
}) {
  const isFixed = editing === undefined;
  const { style, hasLegend } = useDiagramStyle();
  const look = { style, theme, contrast };
  const { drawing, design, isStale, isDraft, problem, retry } = useDrawing(look, !isFixed);
  const selection = useEditor((state) => state.selection);
  const isSimulating = useEditor((state) => state.events.length > 0);
  const hasViews = useEditor((state) => state.history.present.views !== undefined);
  const { caption, selection: shownIds, scenario } = useShownView();
  const pane = useRef<HTMLDivElement>(null);
  const controls = useViewport(pane, drawing, isFixed ? 0 : ROOM, isStale);
  useSelectionInView(isStale ? undefined : drawing, controls);
  useViewRegistration(drawing, controls);
  useLayoutEffect(() => {
    setShownDrawing(drawing);
    return () => setShownDrawing(undefined);
  }, [drawing]);
  useEffect(() => drawing && reportFirstDiagram(), [drawing]);
  const isBusy = isStale && problem === undefined;
  useLayoutEffect(() => {
    reportDiagramBusy(isBusy);
    return () => reportDiagramBusy(false);
  }, [isBusy]);
  useLongPress(pane, isFixed ? ignore : openMenuAt, closeMenu);
  const onClick = ({ target, detail, shiftKey, ctrlKey, metaKey }: MouseEvent): void => {
    // Ignore buttons activated by keyboard, and the end of the long press that opened the menu.
    if (detail === 0 || useElementUi.getState().menu || target instanceof HTMLInputElement) return;
    const isAdding = shiftKey || ctrlKey || metaKey || activeTool() === 'several';
    if (drawing && showClickedFindings(target, drawing)) return;
    const id = elementAt(target);
    if (!isAdding) selectAt(target);
    else if (id) toggleSelected(id);
  };
  const isFull = useFullScreen();
  const isEmpty = drawing !== undefined && drawing.tiles.length === 0 && !isStale;
  return (
    <div className="flex h-full min-h-0 flex-col" aria-busy={isBusy || (isDraft && problem === undefined)}>
      {hasViews && <ViewTabs isEditable={!isFixed} />}
      <DiagramTools
        style={style}
        hasLook={!isFixed}
        scale={controls.viewport.scale}
        zoomBy={controls.zoomBy}
        fit={controls.fit}
        extra={editing?.Tools}
        canAddView={!isFixed && !hasViews}
      />
      <div
        ref={pane}
        className={`relative min-h-0 grow overflow-hidden pane-layer select-none forced-color-adjust-none ${isFramed && !isFull ? 'touch-pan-y' : 'touch-none'}`}
        role="presentation"
        data-test={testIds.drawingArea}
        onClick={onClick}
        onContextMenu={isFixed ? undefined : openDiagramMenu}
      >
        {drawing && design && !isEmpty ? (
          <DiagramView
            drawing={drawing}
            controls={controls}
            selection={selection}
            design={design}
            isStale={isStale}
            marksExamples={!isFixed}
          />
        ) : null}
        {drawing && isSimulating && <OutageOverlay drawing={drawing} viewport={controls.viewport} />}
        {drawing && isStale && <StaleOverlay isBusy={isBusy} />}
        {!drawing && problem === undefined ? <Skeleton label="Laying out the diagram" /> : null}
        {isEmpty ? (
          <div className="grid h-full place-items-center">
            <EmptyPanel icon={MousePointerClick}>
              {shownIds
                ? 'None of the elements selected for this view is shown.'
                : isFixed
                  ? 'This design is empty.'
                  : 'Drag a cluster or a server here from the palette, or click one to add it.'}
            </EmptyPanel>
          </div>
        ) : null}
        {editing && <editing.Editor pane={pane} drawing={drawing} isStale={isStale} controls={controls} />}
        {isFull && <FullScreenNotices />}
        {problem !== undefined && (
          <DrawingProblem problem={problem} isOutdated={drawing !== undefined} onRetry={retry} />
        )}
      </div>
      {(caption ?? shownIds ?? scenario) !== undefined && <ViewNotes isEditable={!isFixed} />}
      {hasLegend && !isEmpty && (
        <DiagramLegend
          drawing={drawing}
          look={look}
          hasExamples={!isFixed && design !== undefined && hasExamples(design)}
        />
      )}
    </div>
  );
}

/** Dims an outdated diagram after a delay. Changing the diagram's own opacity would lay out and paint all of it again. */
function StaleOverlay({ isBusy }: { readonly isBusy: boolean }) {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), DIM_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  return isShown ? (
    <div className="pointer-events-none absolute inset-0 grid place-items-center bg-surface/50">
      {isBusy && <progress aria-label="Laying out the diagram" />}
    </div>
  ) : null;
}

function hasExamples({ elements }: Design): boolean {
  for (const id in elements)
    if (Object.values(elements[id]?.valueOrigins ?? {}).some((origin) => origin.startsWith('example:'))) return true;
  return false;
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

function openDiagramMenu(event: MouseEvent): void {
  if (event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  openMenuAt(event.target, { x: event.clientX, y: event.clientY });
}

/** Opens the menu of the element under the pointer, or that of the background. */
function openMenuAt(pressed: EventTarget, at: { readonly x: number; readonly y: number }): void {
  // For a finger, the link handle is so large that it can cover a short line.
  const target = isLinkHandle(pressed)
    ? (document.elementsFromPoint(at.x, at.y).find((one) => !isLinkHandle(one)) ?? pressed)
    : pressed;
  const [elementId, line] = [elementAt(target), lineAt(target)];
  if (line && !useEditor.getState().selection.includes(elementId ?? '')) selectLine(line);
  if (line) lineElement(line)?.focus({ preventScroll: true });
  openMenu({ elementId, line, ...at }, useEditor.getState().selection);
}

function isLinkHandle(target: EventTarget): boolean {
  return target instanceof Element && target.closest('[data-handle]') !== null;
}

/** Scrolls a newly selected element, or the box that represents it, into view. For a new element, waits until it is drawn. */
function useSelectionInView(drawing: TiledDrawing | undefined, { show }: ViewportControls): void {
  const selectedId = useEditor((state) => state.selection[0]);
  const shownId = useRef(selectedId);
  useEffect(() => {
    if (!drawing || shownId.current === selectedId) return;
    shownId.current = selectedId;
    // The focused item is in view already, and may be a standby row far from the element's first item.
    if (document.activeElement?.matches(`g[data-element="${CSS.escape(selectedId ?? '')}"]:focus-visible`)) return;
    const item = selectedId === undefined ? undefined : drawing.locate(selectedId);
    const frame = item && frameOf(item);
    if (frame) show(frame);
  }, [selectedId, drawing, show]);
}

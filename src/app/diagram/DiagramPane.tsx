import { Shapes as ShapesIcon } from 'lucide-react';
import { useCallback, useRef } from 'react';
import type { DrawingTheme } from '../../core/diagram/theme.ts';
import type { ElementId } from '../../core/model/element.ts';
import { toolInHand } from '../canvas/tool.ts';
import { useElementUi } from '../build/elementUi.ts';
import { showFindingsOf } from '../findings/showFindingsOf.ts';
import { select, useEditor } from '../store/store.ts';
import { useAnalysis } from '../store/useAnalysis.ts';
import { Button } from '../ui/Button.tsx';
import { EmptyNote } from '../ui/EmptyNote.tsx';
import { isFramed } from '../ui/isFramed.ts';
import { Skeleton } from '../ui/Skeleton.tsx';
import { useFullScreen } from '../ui/useFullScreen.ts';
import { useLongPress } from '../ui/useLongPress.ts';
import { DiagramTools } from './DiagramTools.tsx';
import { useDiagramStyle } from './diagramStyle.ts';
import { Figure } from './Figure.tsx';
import { badgesOf, FigureBadges } from './FigureBadges.tsx';
import { FigureLegend } from './FigureLegend.tsx';
import { FullScreenNews } from './FullScreenNews.tsx';
import { elementAt, openFigureMenu, openHeldMenu } from './figureMenu.ts';
import { useDrawing } from './useDrawing.ts';
import { useFocusInFigure } from './useFocusInFigure.ts';
import { useGestures } from './useGestures.ts';
import { useOfferedView } from './useOfferedView.ts';
import { useSelectionInView } from './useSelectionInView.ts';
import { useViewport } from './useViewport.ts';

/** The live figure of the design, as it will be exported. What is selected here is selected everywhere. */
export function DiagramPane({
  theme,
  contrast,
  isFixed = false,
}: {
  readonly theme: DrawingTheme;
  readonly contrast: 'normal' | 'more';
  /** Nothing can be done to the elements, so that they have no menu. */
  readonly isFixed?: boolean;
}) {
  const { style, hasLegend } = useDiagramStyle();
  const { drawing, isStale, problem, retry } = useDrawing(style, theme, contrast === 'more');
  const selection = useEditor((state) => state.selection);
  const analysis = useAnalysis();
  const pane = useRef<HTMLDivElement>(null);
  const controls = useViewport(pane, drawing);
  useSelectionInView(drawing, analysis, controls);
  useOfferedView(drawing, analysis, controls);
  useFocusInFigure(pane, drawing, analysis);
  const onSelect = useCallback((id: ElementId, isAdding: boolean) => select(nextSelection(id, isAdding)), []);
  useLongPress(pane, isFixed ? ignore : openHeldMenu);
  const gestures = useGestures({
    ...controls,
    onClick: (target, isAdding) => {
      // The finger that has opened it is lifted.
      if (useElementUi.getState().menu) return;
      if (drawing && showClickedFindings(target, badgesOf(drawing, analysis))) return;
      const id = elementAt(target)?.getAttribute('data-element');
      if (id) onSelect(id, isAdding);
      else if (!isAdding) select([]);
    },
  });
  const isFull = useFullScreen();
  const isEmpty = drawing !== undefined && drawing.items.length === 0 && !isStale;
  return (
    <div className="flex h-full min-h-0 flex-col" aria-busy={isStale && problem === undefined}>
      <DiagramTools style={style} controls={controls} />
      <div
        ref={pane}
        className={`relative min-h-0 grow overflow-hidden bg-surface forced-color-adjust-none ${isFramed && !isFull ? 'touch-pan-y' : 'touch-none'}`}
        {...gestures}
        onContextMenu={isFixed ? undefined : openFigureMenu}
      >
        {drawing && !isEmpty ? (
          <div className={`h-full transition-opacity delay-150 ${isStale ? 'opacity-50' : ''}`}>
            <Figure drawing={drawing} controls={controls} selection={selection} onSelect={onSelect}>
              {style === 'workbench' && (
                <FigureBadges drawing={drawing} analysis={analysis} scale={controls.viewport.scale} />
              )}
            </Figure>
          </div>
        ) : null}
        {!drawing && problem === undefined ? <Skeleton label="The figure is being laid out" /> : null}
        {isEmpty ? (
          <div className="grid h-full place-items-center">
            <EmptyNote icon={ShapesIcon}>The figure appears here as soon as the design holds a server.</EmptyNote>
          </div>
        ) : null}
        {isFull && <FullScreenNews />}
        {problem === undefined ? null : (
          <div className="absolute inset-x-3 bottom-3 flex items-center gap-3 rounded-md bg-bad-soft px-3 py-2 text-sm text-bad">
            <p role="alert" className="grow">
              {problem}
            </p>
            <Button onClick={retry}>Try again</Button>
          </div>
        )}
      </div>
      {hasLegend && !isEmpty && <FigureLegend look={{ style, theme, contrast }} />}
    </div>
  );
}

const ignore = (): void => {};

/** True if the click was on a badge, whose findings are then shown. */
function showClickedFindings(target: EventTarget, badges: ReturnType<typeof badgesOf>): boolean {
  const key = target instanceof Element ? target.closest('[data-badge]')?.getAttribute('data-badge') : undefined;
  const badge = badges.find(({ item }) => item.key === key);
  if (!badge) return false;
  showFindingsOf(badge.item.elementId, badge.findings.elementIds);
  return true;
}

function nextSelection(id: ElementId, isAdding: boolean): readonly ElementId[] {
  if (!isAdding && toolInHand() !== 'several') return [id];
  const { selection } = useEditor.getState();
  return selection.includes(id) ? selection.filter((other) => other !== id) : [...selection, id];
}

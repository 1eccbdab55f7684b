import { useCallback, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import type { Result } from '#core/result.ts';
import { dotsFor } from '#diagram/drawing/parts.ts';
import type { Rankings } from '#diagram/layout/layout.ts';
import type { DiagramAppearance, DrawingStyle } from '#diagram/model/theme.ts';
import { drawTiles, type LaidOutTiles } from '#diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '#diagram/tiles/tilesOf.ts';
import { engine } from '#engine/editorEngine.ts';
import { layoutService, saveLayouts } from '#platform/layout/layoutService.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { useShownView } from '../../state/shownView.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';

/** The diagram of the design on the screen. */
export interface LiveDrawing {
  /** The newest drawing that could be made; undefined until there is a first one. */
  readonly drawing: TiledDrawing | undefined;
  readonly design: Design | undefined;
  /** True while the drawing shows an older state of the design. */
  readonly isStale: boolean;
  /** Why the current state cannot be drawn. */
  readonly problem: string | undefined;
  /** Asks for the layout once more after a problem. */
  readonly retry: () => void;
}

interface Answer {
  readonly dots: readonly string[];
  readonly rankings: Result<Rankings, string | undefined>;
}

/** In the docs style, a section with more elements than this takes several frames to draw, so the rest of the page updates first. */
const LARGE_SECTION = 200;

/** Layouts are saved when the diagram has been unchanged for this many milliseconds. */
const SAVE_DELAY = 300;

/**
 * Draws the design whenever it changes. If tile rankings are missing, the old drawing stays until a worker computes them. `savesLayouts` stores them
 * for the next page load.
 */
export function useDrawing(
  { style, theme, contrast }: Required<DiagramAppearance>,
  savesLayouts: boolean,
): LiveDrawing {
  const [last, setLast] = useState<LaidOutTiles & { readonly style: DrawingStyle; readonly design: Design }>();
  const analysis = useAnalysis();
  const isSlow =
    last?.style === 'docs' && last.diagram.sections.some(({ index }) => index.elements.length > LARGE_SECTION);
  const view = useShownView();
  const wanted = useMemo(() => ({ analysis, view }), [analysis, view]);
  const deferred = useDeferredValue(isSlow ? wanted : undefined);
  const drawn = (isSlow ? deferred : undefined) ?? wanted;
  const diagram = engine.drawSections(drawn.analysis, drawn.view);
  const findings = useFindings();
  const tiles = useMemo(() => tilesOf(diagram, style), [diagram, style]);
  const dots = useMemo(() => dotsFor(tiles), [tiles]);
  const [answer, setAnswer] = useState<Answer>();

  const isAnswered = answer?.dots === dots;
  const rankings = useMemo(
    () => (isAnswered && answer.rankings.ok ? answer.rankings.value : layoutService.known(dots)),
    [dots, isAnswered, answer],
  );
  useEffect(() => {
    if (isAnswered || rankings) return undefined;
    let isWanted = true;
    void layoutService.rank(dots, 'figure').then((result) => {
      if (isWanted) setAnswer({ dots, rankings: result });
    });
    return () => {
      isWanted = false;
    };
  }, [dots, isAnswered, rankings]);
  useEffect(() => {
    // Only workbench rankings are saved, because the page always opens in that style.
    if (!savesLayouts || !rankings || style !== 'workbench') return undefined;
    const timer = setTimeout(() => saveLayouts(rankings), SAVE_DELAY);
    return () => clearTimeout(timer);
  }, [savesLayouts, style, rankings]);

  const { design } = drawn.analysis;
  const current = useMemo(
    () => rankings && { diagram, tiles, rankings, style, design },
    [diagram, tiles, rankings, style, design],
  );
  if (current && current !== last) setLast(current);
  const shown = current ?? last;
  return {
    drawing: useMemo(
      () => shown && drawTiles(shown, findings, { style: shown.style, theme, contrast }),
      [shown, findings, theme, contrast],
    ),
    design: shown?.design,
    isStale: current === undefined || drawn !== wanted,
    problem: isAnswered && !answer.rankings.ok ? answer.rankings.error : undefined,
    retry: useCallback(() => setAnswer(undefined), []),
  };
}

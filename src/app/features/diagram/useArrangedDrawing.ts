import { useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import type { Design, View } from '#core/model/design.ts';
import type { Result } from '#core/result.ts';
import { readInSteps, type Steps } from '#core/steps.ts';
import { dotsFor } from '#diagram/drawing/parts.ts';
import type { Rankings } from '#diagram/layout/layout.ts';
import { needsWorker } from '#diagram/layout/layOutGraph.ts';
import type { DiagramAppearance } from '#diagram/model/theme.ts';
import { drawTiles, type LaidOutTiles } from '#diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { tilesOf, type Tile } from '#diagram/tiles/tilesOf.ts';
import { startInSteps } from '#engine/analysis.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { layoutService, saveLayouts } from '#platform/layout/layoutService.ts';
import { isTypingEdit } from '../../state/afterTyping.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { budgetFor, useSteps } from '../../state/useSteps.ts';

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

/** A view in a state of the design. */
export interface Wanted {
  readonly analysis: Analysis;
  readonly view: View;
}

interface Answer {
  readonly tiles: readonly Tile[];
  readonly rankings: Result<Rankings, string | undefined>;
}

/** Layouts are saved when the diagram has been unchanged for this many milliseconds. */
const SAVE_DELAY = 300;

/** An edit of one cluster in a large design is drawn within this many milliseconds, and so in the same frame. */
const BUDGET_MS = 50;

const NO_TILES: readonly Tile[] = [];

function* cutIntoTiles({ analysis, view }: Wanted): Steps<Omit<LaidOutTiles, 'rankings'>> {
  yield* startInSteps(analysis);
  const diagram = engine.drawSections(analysis, view);
  for (const section of diagram.sections) yield* readInSteps(section.diagram, 'cards');
  return { diagram, tiles: tilesOf(diagram) };
}

/** Arranges a view, unless it is undefined. While a worker computes the layout, it gives the old drawing. */
export function useArrangedDrawing(
  wanted: Wanted | undefined,
  { theme, contrast = 'normal' }: DiagramAppearance,
  savesLayouts: boolean,
): LiveDrawing {
  const [last, setLast] = useState<LaidOutTiles & { readonly design: Design }>();
  const start = useMemo(() => wanted && (() => cutIntoTiles(wanted)), [wanted]);
  const { value, isBehind } = useSteps(start, wanted ? budgetFor(wanted.analysis.design, BUDGET_MS) : 0);
  const { diagram, tiles = NO_TILES } = (!isBehind && value) || {};
  const findings = useFindings();
  const dots = useMemo(() => dotsFor(tiles), [tiles]);
  const [answer, setAnswer] = useState<Answer>();

  const answered = answer?.tiles === tiles ? answer.rankings : undefined;
  const large = useMemo(() => {
    const when = isTypingEdit() ? 'whileTyping' : 'usually';
    return tiles.map(({ graph }) => graph).filter((graph) => needsWorker(graph, when));
  }, [tiles]);
  const rankings = useMemo(
    () => (answered?.ok ? answered.value : large.length === 0 ? layoutService.known(dots) : undefined),
    [dots, large, answered],
  );
  const isWaiting = !answered && !rankings;
  // A layout effect, so that the worker starts before the page paints.
  useLayoutEffect(() => {
    if (!isWaiting) return undefined;
    let isWanted = true;
    void layoutService.rank(dots, 'figure').then(async (ranked) => {
      const placed = ranked.ok && isWanted ? await layoutService.place(large, ranked.value, 'figure') : ranked;
      if (isWanted) setAnswer({ tiles, rankings: placed });
    });
    return () => {
      isWanted = false;
    };
  }, [tiles, dots, large, isWaiting]);
  useEffect(() => {
    if (!savesLayouts || !diagram || !rankings) return undefined;
    const timer = setTimeout(() => saveLayouts(rankings), SAVE_DELAY);
    return () => clearTimeout(timer);
  }, [savesLayouts, diagram, rankings]);

  const design = wanted?.analysis.design;
  const current = useMemo(
    () => (diagram && design && rankings ? { diagram, tiles, rankings, design } : undefined),
    [diagram, tiles, rankings, design],
  );
  if ((current !== undefined || !wanted) && current !== last) setLast(current);
  const shown = current ?? last;
  const drawing = useMemo(
    () => shown && drawTiles(shown, findings, { theme, contrast }),
    [shown, findings, theme, contrast],
  );
  return {
    drawing,
    design: shown?.design,
    isStale: current === undefined,
    problem: answered?.ok === false ? answered.error : undefined,
    retry: useCallback(() => setAnswer(undefined), []),
  };
}

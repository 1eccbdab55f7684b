import { useCallback, useDeferredValue, useEffect, useMemo, useState } from 'react';
import type { Design, View } from '#core/model/design.ts';
import type { Result } from '#core/result.ts';
import { dotsFor } from '#diagram/drawing/parts.ts';
import type { Rankings } from '#diagram/layout/layout.ts';
import type { DiagramAppearance, DrawingStyle } from '#diagram/model/theme.ts';
import { drawTiles, type LaidOutTiles } from '#diagram/tiles/drawTiles.ts';
import type { TiledDrawing } from '#diagram/tiles/tiledDrawing.ts';
import { tilesOf } from '#diagram/tiles/tilesOf.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { layoutService, saveLayouts } from '#platform/layout/layoutService.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import type { Tile } from '#diagram/tiles/tilesOf.ts';
import { planLayouts } from '#diagram/tiles/planLayouts.ts';
import { afterDiagram } from '#app/state/afterDiagram.ts';

/** The diagram of the design on the screen. */
export interface LiveDrawing {
  /** The newest drawing that could be made; undefined until there is a first one. */
  readonly drawing: TiledDrawing | undefined;
  readonly design: Design | undefined;
  /** True while the drawing shows an older state of the design. */
  readonly isStale: boolean;
  /** True while the drawing shows the current state, but not yet in its final layout. */
  readonly isDraft: boolean;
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

/** In the docs style, a section with more elements than this takes several frames to draw, so the rest of the page updates first. */
export const LARGE_SECTION = 200;

/** Layouts are saved when the diagram has been unchanged for this many milliseconds. */
const SAVE_DELAY = 300;

/** Arranges a view, unless it is undefined. While a worker computes the layout, it gives a draft or else the old drawing. */
export function useArrangedDrawing(
  wanted: Wanted | undefined,
  { style, theme, contrast = 'normal' }: DiagramAppearance,
  savesLayouts: boolean,
): LiveDrawing {
  const [last, setLast] = useState<LaidOutTiles & { readonly style: DrawingStyle; readonly design: Design }>();
  const isSlow =
    wanted !== undefined &&
    last?.style === 'docs' &&
    last.diagram.sections.some(({ index }) => index.elements.length > LARGE_SECTION);
  const deferred = useDeferredValue(isSlow ? wanted : undefined);
  const drawn = (isSlow ? deferred : undefined) ?? wanted;
  const diagram = drawn && engine.drawSections(drawn.analysis, drawn.view);
  const findings = useFindings();
  const tiles = useMemo(() => (diagram ? tilesOf(diagram, style) : []), [diagram, style]);
  const dots = useMemo(() => dotsFor(tiles), [tiles]);
  const [answer, setAnswer] = useState<Answer>();

  const [plan, setPlan] = useState(() => ({ tiles, ...planLayouts(tiles, undefined) }));
  const planned =
    plan.tiles === tiles ? plan : { tiles, ...planLayouts(tiles, last?.style === style ? last : undefined) };
  if (planned !== plan) setPlan(planned);
  const { pending } = planned;

  const answered = answer?.tiles === tiles ? answer.rankings : undefined;
  const rankings = useMemo(() => (answered?.ok ? answered.value : layoutService.known(dots)), [dots, answered]);
  const drafts = answered?.ok || pending.length === 0 ? undefined : planned.drafts;
  const isWaiting = !answered && (!rankings || drafts !== undefined);
  useEffect(() => {
    if (!isWaiting) return undefined;
    let isWanted = true;
    const ask = async (): Promise<void> => {
      const ranked = await layoutService.rank(dots, 'figure');
      const placed = ranked.ok && isWanted ? await layoutService.place(pending, ranked.value, 'figure') : ranked;
      if (isWanted) setAnswer({ tiles, rankings: placed });
    };
    // A draft is painted first.
    const cancel = drafts?.size ? afterDiagram(() => void ask()) : void ask();
    return () => {
      isWanted = false;
      cancel?.();
    };
  }, [tiles, dots, pending, drafts, isWaiting]);
  useEffect(() => {
    // Only workbench rankings are saved, because that is the style of a design that has not chosen one.
    if (!savesLayouts || !diagram || !rankings || style !== 'workbench') return undefined;
    const timer = setTimeout(() => saveLayouts(rankings), SAVE_DELAY);
    return () => clearTimeout(timer);
  }, [savesLayouts, diagram, style, rankings]);

  const design = drawn?.analysis.design;
  const isComplete = !drafts || drafts.size === pending.length;
  const current = useMemo(
    () =>
      diagram && design && rankings && isComplete ? { diagram, tiles, rankings, drafts, style, design } : undefined,
    [diagram, tiles, rankings, isComplete, drafts, style, design],
  );
  if ((current !== undefined || !wanted) && current !== last) setLast(current);
  const shown = current ?? last;
  const drawing = useMemo(
    () => shown && drawTiles(shown, findings, { style: shown.style, theme, contrast }),
    [shown, findings, theme, contrast],
  );
  return {
    drawing,
    design: shown?.design,
    isStale: current === undefined || drawn !== wanted,
    isDraft: drafts !== undefined,
    problem: answered?.ok === false ? answered.error : undefined,
    retry: useCallback(() => setAnswer(undefined), []),
  };
}

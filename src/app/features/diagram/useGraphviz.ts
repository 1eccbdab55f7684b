import { useCallback, useEffect, useId, useMemo, useState } from 'react';
import type { View } from '#core/model/design.ts';
import { succeed, type Result } from '#core/result.ts';
import type { Steps } from '#core/steps.ts';
import { diagramDotInSteps } from '#diagram/dot/diagramDot.ts';
import type { GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { DrawingTheme } from '#diagram/model/theme.ts';
import type { DrawnDot } from '#diagram/tiles/graphvizTiles.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { engine } from '#engine/editorEngine.ts';
import { figureInSteps, type FigureEngine } from '#figures/figure.ts';
import type { DotAst } from '#formats/dot/dotAst.ts';
import { printDot } from '#formats/dot/printDot.ts';
import { layoutService } from '#platform/layout/layoutService.ts';
import { budgetFor, useSteps, type LiveSteps } from '../../state/useSteps.ts';

/** The DOT of a view, as it is exported. */
export interface DotSource extends Omit<DrawnDot, 'layout'> {
  readonly graph: DotAst;
  readonly text: string;
}

/** The DOT of a view. That of a large design is written after the page has updated. */
export function useDotSource(
  analysis: Analysis | undefined,
  view: View | undefined,
  theme: DrawingTheme,
): LiveSteps<DotSource> {
  const start = useMemo(
    () => analysis && view && (() => writeDotSource(analysis, view, theme)),
    [analysis, view, theme],
  );
  return useSteps(start, analysis ? budgetFor(analysis.design) : 0);
}

function* writeDotSource(analysis: Analysis, view: View, theme: DrawingTheme): Steps<DotSource> {
  // DOT shows no findings, so it does not wait for the rules.
  const withoutRules: FigureEngine = {
    analyze: engine.analyze,
    simulate: (_design, events = []) => analysis.replay(events),
    draw: (state, findings = [], own) => engine.draw(state, findings, own),
  };
  const { diagram } = yield* figureInSteps(withoutRules, analysis, { view, style: 'docs', hasBadges: false });
  const graph = yield* diagramDotInSteps(diagram, theme);
  yield;
  return { diagram, index: analysis.index, graph, text: printDot(graph) };
}

export interface LiveGraphviz {
  /** The newest picture that Graphviz could draw; undefined until there is a first one. */
  readonly drawn: DrawnDot | undefined;
  /** True while the picture shows an older source. */
  readonly isStale: boolean;
  /** Why the current source cannot be drawn. */
  readonly problem: string | undefined;
  readonly retry: () => void;
}

/** Has the worker draw a source whenever its text changes. While a source `isComing`, the last picture stays. */
export function useGraphviz(source: DotSource | undefined, isComing = false): LiveGraphviz {
  const asker = useId();
  const text = source?.text;
  const [answer, setAnswer] = useState<{
    readonly text: string;
    readonly picture: Result<GraphvizPicture, string | undefined>;
  }>();
  const known = text === undefined ? undefined : layoutService.drawn(text);
  const answered = known ? succeed(known) : answer?.text === text ? answer?.picture : undefined;
  const isWaiting = answered === undefined;
  useEffect(() => {
    if (text === undefined || !isWaiting) return undefined;
    let isWanted = true;
    void layoutService.draw(text, asker).then((picture) => isWanted && setAnswer({ text, picture }));
    return () => {
      isWanted = false;
    };
  }, [text, isWaiting, asker]);

  const picture = answered?.ok ? answered.value : undefined;
  const current = useMemo(
    () => source && picture && { ...source, layout: { graph: source.graph, picture } },
    [source, picture],
  );
  const [last, setLast] = useState(current);
  if ((current !== undefined || !(source || isComing)) && current !== last) setLast(current);
  return {
    drawn: current ?? last,
    isStale: current === undefined,
    problem: answered?.ok === false ? answered.error : undefined,
    retry: useCallback(() => setAnswer(undefined), []),
  };
}

import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Result } from '../../../core/result.ts';
import type { Drawing } from '../../../diagram/drawing/drawing.ts';
import { makeDrawing } from '../../../diagram/drawing/makeDrawing.ts';
import type { Layout } from '../../../diagram/layout/layout.ts';
import { layoutJobs, type LayoutJob } from '../../../diagram/layout/layoutJobs.ts';
import type { DrawingStyle, DrawingTheme } from '../../../diagram/model/theme.ts';
import { engine } from '../../../engine/editorEngine.ts';
import { layoutService } from '../../../platform/layout/layoutService.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';

/** The figure of the design on the screen. */
export interface LiveDrawing {
  /** The newest picture that could be made; undefined until there is a first one. */
  readonly drawing: Drawing | undefined;
  /** True while the picture shows an older state of the design. */
  readonly isStale: boolean;
  /** Why the present state cannot be drawn. */
  readonly problem: string | undefined;
  /** Asks for the layout once more after a problem. */
  readonly retry: () => void;
}

interface Answer {
  readonly jobs: readonly LayoutJob[];
  readonly layout: Result<Layout, string | undefined>;
}

/**
 * Draws the design whenever it changes. Changes that move nothing (colours, roles, findings, failures) find their layout
 * known and are drawn at once; for the others a worker makes the layout while the last picture stays.
 */
export function useDrawing(style: DrawingStyle, theme: DrawingTheme, isStrong: boolean): LiveDrawing {
  const diagram = engine.draw(useAnalysis(), useFindings());
  const jobs = useMemo(() => layoutJobs(diagram, style), [diagram, style]);
  const [answer, setAnswer] = useState<Answer>();
  const [last, setLast] = useState<Drawing>();

  const isAnswered = answer?.jobs === jobs;
  const layout = useMemo(
    () => (isAnswered && answer.layout.ok ? answer.layout.value : layoutService.known(jobs)),
    [jobs, isAnswered, answer],
  );
  useEffect(() => {
    if (isAnswered || layoutService.known(jobs)) return undefined;
    let isWanted = true;
    void layoutService.layout(jobs, 'figure').then((result) => {
      if (isWanted) setAnswer({ jobs, layout: result });
    });
    return () => {
      isWanted = false;
    };
  }, [jobs, isAnswered]);

  const drawing = useMemo(
    () =>
      layout &&
      makeDrawing(layout, diagram, { style, theme, findings: 'apart', ...(isStrong ? { contrast: 'more' } : {}) }),
    [layout, diagram, style, theme, isStrong],
  );
  if (drawing && drawing !== last) setLast(drawing);
  return {
    drawing: drawing ?? last,
    isStale: drawing === undefined,
    problem: isAnswered && !answer.layout.ok ? answer.layout.error : undefined,
    retry: useCallback(() => setAnswer(undefined), []),
  };
}

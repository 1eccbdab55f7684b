import { useEffect, useMemo, useState } from 'react';
import { patchView } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import { styleFields } from '#core/model/views.ts';
import { fail, type Result } from '#core/result.ts';
import type { ComparisonInput } from '#document/buildDocument.ts';
import type { Chapters } from '#document/ownSections.ts';
import type { Engine } from '#engine/addRules.ts';
import { engine } from '#engine/engine.ts';
import type { LayOut } from '#figures/layOutFigure.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import { layOutInWorker } from '../diagram/svgOf.ts';
import { knownReport } from '../resilience/service/requestReport.ts';
import { useReport, type LiveReport } from '../resilience/useReport.ts';

export interface LiveChapters {
  /** The newest ones. They belong to an earlier input unless `isReady`. */
  readonly chapters: Chapters | undefined;
  readonly isReady: boolean;
  /** The progress of the figures, from 0 to 1. */
  readonly done: number;
  readonly error: string | undefined;
}

/** Analyzes a design and its options. `pending` is the analysis that the input still waits for. */
export function useAnalyzed(
  design: Design,
  options: readonly { readonly design: Design }[],
): { readonly input: ComparisonInput | undefined; readonly pending: LiveReport | undefined } {
  const style = useDiagramStyle((state) => state.style);
  const order = knownReport(design)?.order === 3 ? 3 : 2;
  const lives = [
    useReport(design, order),
    useReport(options[0]?.design, order),
    useReport(options[1]?.design, order),
    useReport(options[2]?.design, order),
  ].slice(0, options.length + 1);
  const pending = lives.find(({ phase }) => phase !== 'ready');
  const [first, second, third, fourth] = pending ? [] : lives.map(({ report }) => report);
  const input = useMemo(() => {
    const [own, ...others] = [{ design }, ...options].flatMap(({ design: one }, at) => {
      const report = [first, second, third, fourth][at];
      // The only view of a design has the style of the screen, even if it does not store one.
      return report ? { design: one.views ? one : patchView(one, styleFields(style)), report } : [];
    });
    return own && { ...own, options: others };
  }, [design, options, style, first, second, third, fourth]);
  return { input, pending };
}

/** Builds the chapters of a document whenever the input changes. */
export function useChapters<Input extends ComparisonInput>(
  build: (engine: Engine, input: Input, layOut: LayOut) => Promise<Result<Chapters, string>>,
  input: Input | undefined,
): LiveChapters {
  const [done, setDone] = useState(0);
  const [built, setBuilt] = useState<{ readonly input: Input; readonly result: Result<Chapters, string> }>();
  useEffect(() => {
    if (!input) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const onProgress = (now: number): void => {
      if (!signal.aborted) setDone(now);
    };
    void build(engine, { ...input, onProgress }, layOutUntil(signal)).then((result) => {
      if (signal.aborted) return;
      setBuilt({ input, result });
      setDone(0);
    });
    return () => controller.abort();
  }, [build, input]);
  const result = built?.result;
  const isCurrent = built?.input === input;
  return {
    chapters: result?.ok ? result.value : undefined,
    isReady: isCurrent && result?.ok === true,
    done,
    error: isCurrent && result?.ok === false ? result.error : undefined,
  };
}

/** Lays out figures until the signal is aborted. It yields before each, so that the page responds even if all layouts are cached. */
function layOutUntil(signal: AbortSignal): LayOut {
  const inWorker = layOutInWorker('document');
  const unlessAborted = async <T>(work: () => Promise<Result<T, string>>): Promise<Result<T, string>> => {
    await new Promise((resume) => setTimeout(resume));
    return signal.aborted ? fail('The document was canceled.') : work();
  };
  return {
    arrange: (diagram) => unlessAborted(() => inWorker.arrange(diagram)),
    drawDot: (dot) => unlessAborted(() => inWorker.drawDot(dot)),
  };
}

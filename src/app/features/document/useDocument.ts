import { useEffect, useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { sectionsOf } from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { fail, type Result } from '#core/result.ts';
import { buildDocument, type DesignDocument, type DocumentInput } from '#document/buildDocument.ts';
import { engine } from '#engine/engine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import type { LayOut } from '#figures/layOutFigure.ts';
import { today } from '#platform/today.ts';
import { layOutInWorker } from '../diagram/svgOf.ts';
import { useDowntimeChange } from '../differences/useDowntimeChange.ts';
import { knownReport } from '../resilience/service/requestReport.ts';
import { useReport, type LiveReport } from '../resilience/useReport.ts';
import { usePorts } from './usePorts.ts';

export interface LiveDocument {
  readonly analysis: LiveReport;
  /** The newest document. It belongs to earlier settings unless `isReady`. */
  readonly document: DesignDocument | undefined;
  readonly isReady: boolean;
  /** The progress of the figures, from 0 to 1. */
  readonly done: number;
  readonly error: string | undefined;
}

type Input = Omit<DocumentInput, 'onProgress'>;

/** Analyzes a design and builds its document. No setting of the document repeats the analysis, and the cover's facts change only the cover. */
export function useDocument(
  design: Design,
  events: readonly ScenarioEvent[],
  earlier: DiffInput | undefined,
): LiveDocument {
  const [analyzed, setAnalyzed] = useState(design);
  if (!isSameValue({ ...analyzed, document: undefined }, { ...design, document: undefined })) setAnalyzed(design);
  const own = useReport(analyzed, knownReport(analyzed)?.order === 3 ? 3 : 2);
  const { sentences: downtime, pending } = useDowntimeChange(earlier, analyzed);
  const analysis = own.phase === 'ready' && pending ? pending : own;
  const report = analysis.phase === 'ready' ? analysis.report : undefined;

  const ports = usePorts(analyzed);

  const { customer, author, revision, paper = 'a4' } = design.document ?? {};
  const [content, setContent] = useState({ paper, sections: sectionsOf(design.document) });
  const wanted = { paper, sections: sectionsOf(design.document) };
  if (!isSameValue(content, wanted)) setContent(wanted);
  const input = useMemo(
    () =>
      report &&
      ports?.ok && {
        ports: ports.value,
        design: { ...analyzed, document: content },
        report,
        date: today(),
        events,
        changes: earlier && { earlier, downtime },
      },
    [analyzed, content, report, ports, events, earlier, downtime],
  );

  const [done, setDone] = useState(0);
  const [built, setBuilt] = useState<{ readonly input: Input; readonly result: Result<DesignDocument, string> }>();
  useEffect(() => {
    if (!input) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const onProgress = (now: number): void => {
      if (!signal.aborted) setDone(now);
    };
    void buildDocument(engine, { ...input, onProgress }, layOutUntil(signal)).then((result) => {
      if (signal.aborted) return;
      setBuilt({ input, result });
      setDone(0);
    });
    return () => controller.abort();
  }, [input]);

  const result = built?.result;
  const document = useMemo(() => {
    if (!result?.ok) return undefined;
    const { cover } = result.value;
    return { ...result.value, ...(cover && { cover: { ...cover, customer, author, revision } }) };
  }, [result, customer, author, revision]);
  const isCurrent = built?.input === input;
  const error = ports?.ok === false ? ports.error : isCurrent && result?.ok === false ? result.error : undefined;
  return { analysis, document, isReady: isCurrent && document !== undefined, done, error };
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

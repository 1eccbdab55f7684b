import { useMemo } from 'react';
import { patchView } from '#core/edits/patchView.ts';
import type { Design } from '#core/model/design.ts';
import { styleFields } from '#core/model/views.ts';
import type { ComparisonInput } from '#document/buildDocument.ts';
import type { Chapters } from '#document/ownSections.ts';
import { useDiagramStyle } from '../../state/diagramStyle.ts';
import type { JobInput } from '../../state/jobs/jobs.ts';
import { useJob, type LiveWork } from '../../state/jobs/useJob.ts';
import { knownReport } from '../resilience/service/requestReport.ts';
import { useReport, type LiveReport } from '../resilience/useReport.ts';

export interface LiveChapters {
  /** The newest ones. They belong to an earlier input unless `isReady`. */
  readonly chapters: Chapters | undefined;
  readonly isReady: boolean;
  readonly work: LiveWork;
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

/** Builds the chapters of a document in a worker whenever the input changes. */
export function useChapters<Name extends 'document' | 'comparison'>(
  name: Name,
  input: JobInput<Name> | undefined,
): LiveChapters {
  const work = useJob<'document' | 'comparison'>(name, input);
  const { output, phase } = work;
  return {
    chapters: output?.ok ? output.value : undefined,
    isReady: phase === 'ready' && output?.ok === true,
    work,
    error: phase === 'ready' && output?.ok === false ? output.error : undefined,
  };
}

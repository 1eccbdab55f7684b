import { useMemo } from 'react';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import { makeComparable } from '#engine/resilience/makeComparable.ts';
import { describeDowntimeChange } from '#formats/resilience/describeDowntimeChange.ts';
import { CopyButton } from '../../components/ExportRow.tsx';
import { ReportProgress } from '../resilience/ReportProgress.tsx';
import { useReport } from '../resilience/useReport.ts';
import type { PickedDesign } from '../import/DesignPicker.tsx';

/** The summary of a change, and the change in downtime once the worker has analyzed both designs. */
export function ChangeSummary({
  sentences,
  earlier,
  design,
}: {
  readonly sentences: readonly string[];
  readonly earlier: PickedDesign;
  readonly design: Design;
}) {
  // Configuration files do not describe the hardware.
  const [before, after] = useMemo(
    () => (earlier.isConfig ? [] : makeComparable([earlier.design, design], (one) => engine.analyze(one).index)),
    [earlier, design],
  );
  const [first, second] = [useReport(before?.design, 2), useReport(after?.design, 2)];
  const live = first.phase === 'ready' ? second : first;
  const downtime =
    before && after && live.phase === 'ready' && first.report && second.report
      ? describeDowntimeChange({ ...first.report, ...before }, { ...second.report, ...after })
      : [];
  return (
    <section aria-label="Summary" className="flex flex-col gap-1.5 text-sm break-words">
      <div className="flex items-center justify-between gap-2">
        <h3 className="min-w-0 font-semibold">From {earlier.name} to the open design</h3>
        <CopyButton name="summary" text={[...sentences, ...downtime].join('\n')} />
      </div>
      <ul className="list-disc pl-5">
        {sentences.map((sentence, at) => (
          <li key={at}>{sentence}</li>
        ))}
      </ul>
      <p aria-live="polite">{downtime.join(' ')}</p>
      {before && <ReportProgress live={live} />}
    </section>
  );
}

import type { Design } from '#core/model/design.ts';
import { CopyButton } from '../../components/ExportRow.tsx';
import { ReportProgress } from '../resilience/ReportProgress.tsx';
import type { PickedDesign } from '../import/DesignPicker.tsx';
import { useDowntimeChange } from './useDowntimeChange.ts';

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
  const { sentences: downtime, pending } = useDowntimeChange(earlier, design);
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
      {pending && <ReportProgress live={pending} />}
    </section>
  );
}

import { useMemo } from 'react';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/editorEngine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { makeComparable } from '#engine/resilience/makeComparable.ts';
import { describeDowntimeChange } from '#formats/resilience/describeDowntimeChange.ts';
import { useReport, type LiveReport } from '../resilience/useReport.ts';

export interface DowntimeChange {
  readonly sentences: readonly string[];
  /** The analysis that the sentences still wait for. */
  readonly pending: LiveReport | undefined;
}

/** The change in downtime, once the worker has analyzed both designs. Configuration files have none, because they do not describe the hardware. */
export function useDowntimeChange(earlier: DiffInput | undefined, design: Design): DowntimeChange {
  const [before, after] = useMemo(
    () =>
      !earlier || earlier.isConfig ? [] : makeComparable([earlier.design, design], (one) => engine.analyze(one).index),
    [earlier, design],
  );
  const [first, second] = [useReport(before?.design, 2), useReport(after?.design, 2)];
  const pending = before && [first, second].find(({ phase }) => phase !== 'ready');
  const [old, now] = pending ? [] : [first.report, second.report];
  const sentences = useMemo(
    () => (before && after && old && now ? describeDowntimeChange({ ...old, ...before }, { ...now, ...after }) : []),
    [before, after, old, now],
  );
  return { sentences, pending };
}

import { useMemo } from 'react';
import type { Design } from '#core/model/design.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { describeDowntimeChange } from '#formats/resilience/describeDowntimeChange.ts';
import { useReport, type LiveReport } from '../resilience/useReport.ts';

export interface DowntimeChange {
  readonly sentences: readonly string[];
  /** The analysis that the sentences still wait for. */
  readonly pending: LiveReport | undefined;
}

/** The change in downtime, once the worker has analyzed both designs. Configuration files have none, because they do not describe the hardware. */
export function useDowntimeChange(earlier: DiffInput | undefined, design: Design): DowntimeChange {
  const before = earlier?.isConfig ? undefined : earlier?.design;
  const [first, second] = [useReport(before, 2), useReport(before && design, 2)];
  const pending = before && [first, second].find(({ phase }) => phase !== 'ready');
  const [old, now] = pending ? [] : [first.report, second.report];
  const sentences = useMemo(() => (before && old && now ? describeDowntimeChange(old, now) : []), [before, old, now]);
  return { sentences, pending };
}

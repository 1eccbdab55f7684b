import { useMemo, useState } from 'react';
import type { Design } from '#core/model/design.ts';
import { sectionsOf } from '#core/model/documentSettings.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import type { Finding } from '#core/rules/rule.ts';
import { withOwnText, type DesignDocument } from '#document/ownSections.ts';
import { engine } from '#engine/engine.ts';
import type { DiffInput } from '#engine/findDifferences.ts';
import { today } from '#platform/today.ts';
import { useDowntimeChange } from '../differences/useDowntimeChange.ts';
import type { LiveReport } from '../resilience/useReport.ts';
import { useAnalyzed, useChapters, type LiveChapters } from './useChapters.ts';
import { usePorts } from './usePorts.ts';

export interface LiveDocument extends LiveChapters {
  readonly pending: LiveReport | undefined;
  readonly document: DesignDocument | undefined;
  /** None until the design is analyzed. */
  readonly findings: readonly Finding[];
}

/** Analyzes a design and builds its document. No setting of the document repeats the analysis, and the author's text repeats no figure. */
export function useDocument(
  design: Design,
  options: readonly { readonly design: Design }[],
  events: readonly ScenarioEvent[],
  earlier: DiffInput | undefined,
): LiveDocument {
  const [analyzed, setAnalyzed] = useState(design);
  if (!isSameValue({ ...analyzed, document: undefined }, { ...design, document: undefined })) setAnalyzed(design);
  const own = useAnalyzed(analyzed, options);
  const change = useDowntimeChange(earlier, analyzed);
  const pending = own.pending ?? change.pending;
  const [base, downtime] = [pending ? undefined : own.input, change.sentences];
  const ports = usePorts(analyzed);

  const { paper = 'a4', omittedFindings = [] } = design.document ?? {};
  const wanted = { paper, omittedFindings, sections: sectionsOf(design.document) };
  const [content, setContent] = useState(wanted);
  if (!isSameValue(content, wanted)) setContent(wanted);
  const input = useMemo(
    () =>
      base && ports?.ok
        ? {
            ...base,
            ports: ports.value,
            design: { ...base.design, document: content },
            events,
            changes: earlier && { earlier, downtime },
          }
        : undefined,
    [base, content, ports, events, earlier, downtime],
  );
  const live = useChapters('document', input);
  const { chapters } = live;
  const document = useMemo(
    () => chapters && withOwnText(chapters, design, engine.catalog, today()),
    [chapters, design],
  );
  return {
    ...live,
    pending,
    document,
    findings: chapters ? engine.analyze(analyzed).findings : [],
    error: ports?.ok === false ? ports.error : live.error,
  };
}

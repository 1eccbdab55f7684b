import { useCallback } from 'react';
import { NO_FINDINGS } from '#core/rules/rule.ts';
import { readInSteps, type Steps } from '#core/steps.ts';
import { startInSteps } from '#engine/analysis.ts';
import { printDescription, type DescriptionSection } from '#engine/describeTopology.ts';
import { engine } from '#engine/engine.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyButton } from '../../components/ExportRow.tsx';
import { useShownView } from '../../state/shownView.ts';
import { useAnalysis } from '../../state/useAnalysis.ts';
import { budgetFor, useSteps } from '../../state/useSteps.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';

/** A text description of the topology and its simulated state, for screen readers and for quoting. */
export function DescriptionDialog({ onClose }: { readonly onClose: () => void }) {
  const { design, events } = useAnalysis();
  const view = useShownView();
  const describe = useCallback(
    function* (): Steps<readonly DescriptionSection[]> {
      const analysis = engine.analyze(design, events, yield* engine.findDefects(design));
      yield* startInSteps(analysis);
      yield* readInSteps(engine.draw(analysis, NO_FINDINGS, view), 'name', 'status', 'boxes');
      return engine.describeState(analysis, view);
    },
    [design, events, view],
  );
  const { value: sections } = useSteps(describe, budgetFor(design));
  return (
    <Dialog title="Topology description" isText onClose={onClose}>
      <div className="flex flex-col gap-3 text-sm">
        {!sections && <Skeleton label="Describing the design" />}
        {sections?.length === 0 && <p>The design is empty.</p>}
        {sections?.map(({ title, sentences }) => (
          <section key={title}>
            <h3 className="pb-1 font-semibold">{title}</h3>
            <ul className="flex list-disc flex-col gap-0.5 pl-4.5">
              {sentences.map((sentence, at) => (
                <li key={at}>{sentence}</li>
              ))}
            </ul>
          </section>
        ))}
        {sections && sections.length > 0 && (
          <div className="flex justify-end">
            <CopyButton name="text" text={printDescription(sections)} />
          </div>
        )}
      </div>
    </Dialog>
  );
}

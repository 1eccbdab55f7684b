import type { ResilienceReport } from '#core/resilience/report.ts';
import { judgeGoal } from '#formats/resilience/judgeGoal.ts';
import { useFindings } from '../../state/findings/checkedAnalysis.ts';
import { useEditor } from '../../state/store.ts';
import { GoalFields } from './GoalFields.tsx';

/** The goal of the design, and whether it is met. */
export function GoalSection({ report }: { readonly report: ResilienceReport }) {
  const goal = useEditor((state) => state.history.present.goal);
  const findings = useFindings();
  const judged = goal && judgeGoal(goal, report, findings);
  return (
    <section aria-label="Goal">
      <h2>Goal</h2>
      <GoalFields goal={goal} />
      {judged && (
        <p>
          <strong className={`font-semibold ${judged.isMet ? 'text-good' : 'text-warn'}`}>
            The goal is {judged.verdict}.
          </strong>{' '}
          {[...judged.missed, judged.omissions].join(' ')}
        </p>
      )}
    </section>
  );
}

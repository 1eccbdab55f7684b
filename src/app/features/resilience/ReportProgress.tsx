import { WorkProgress } from '../../components/WorkProgress.tsx';
import type { LiveReport } from './useReport.ts';

/** The progress of an analysis with a button to cancel it, or why there is no current result. */
export function ReportProgress({ live }: { readonly live: LiveReport }) {
  return <WorkProgress live={live} label="Analyzing" what="The analysis" again="Analyze" />;
}

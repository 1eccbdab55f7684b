import { formatCount } from '../limits.ts';
import type { LineMark, MarkedLine } from './markLines.ts';

export const MARK_LABELS: Readonly<Record<LineMark, string>> = { used: 'used', prose: 'prose', 'left-out': 'left out' };

/** The number of lines with each mark, as a sentence. */
export function summarizeLines(lines: readonly MarkedLine[]): string {
  const count = (wanted: LineMark): string => formatCount(lines.filter(({ mark }) => mark === wanted).length);
  return `Lines: ${count('used')} used, ${count('prose')} taken as prose, ${count('left-out')} left out.`;
}

import { CircleDashed, CircleX, Info, TriangleAlert, type LucideIcon } from 'lucide-react';
import type { Finding, Severity } from '#core/rules/rule.ts';

/** Each severity has an icon and a word, so it does not depend on color alone. */
export const SEVERITY: Readonly<
  Record<
    Severity,
    {
      readonly one: string;
      readonly many: string;
      readonly icon: LucideIcon;
      readonly text: string;
      readonly soft: string;
    }
  >
> = {
  error: { one: 'error', many: 'errors', icon: CircleX, text: 'text-bad', soft: 'bg-bad-soft' },
  warning: { one: 'warning', many: 'warnings', icon: TriangleAlert, text: 'text-warn', soft: 'bg-warn-soft' },
  info: { one: 'info', many: 'infos', icon: Info, text: 'text-info', soft: 'bg-info-soft' },
};

/** Severities from worst to mildest. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info'];

/** Formats the nonzero counts by severity, worst first: "1 error, 3 infos". */
export function formatSeverities(counts: Readonly<Record<Severity, number>>): string {
  return SEVERITIES.filter((severity) => counts[severity] > 0)
    .map(
      (severity) => `${counts[severity]} ${counts[severity] === 1 ? SEVERITY[severity].one : SEVERITY[severity].many}`,
    )
    .join(', ');
}

const TO_DO = { ...SEVERITY.warning, icon: CircleDashed, one: 'to do', many: 'to do' };

/** The icon, words and colors of a finding. A value that is not entered yet does not look like an error. */
export function lookOf({ severity, isMissingValue }: Finding): (typeof SEVERITY)[Severity] {
  return isMissingValue ? TO_DO : SEVERITY[severity];
}

import { memoize } from '../lazy.ts';
import { isToDo } from '../model/unknownFields.ts';
import { NO_DEFECTS, type Defect } from '../model/defect.ts';
import type { Finding } from './rule.ts';

/**
 * The findings that bear on a simulation. A value that is not entered yet does not. A waiver says that a finding does not apply, so a waived
 * finding has no effect; it is still named if it would have one.
 */
export const defectsIn = memoize((findings: readonly Finding[]): readonly Defect[] => {
  const defects = findings.flatMap((finding): Defect[] => {
    const { ruleId, elementId, message, severity, effect, waived, isMissingValue } = finding;
    if (isMissingValue || isToDo(finding)) return [];
    if (waived !== undefined) return effect ? [{ ruleId, elementId, message, waived }] : [];
    return effect || severity === 'error' ? [{ ruleId, elementId, message, ...(effect && { effect }) }] : [];
  });
  return defects.length === 0 ? NO_DEFECTS : defects;
});

import { memoize } from '../lazy.ts';
import { isToDo } from '../model/unknownFields.ts';
import { NO_DEFECTS, type Defect } from '../model/defect.ts';
import type { Finding } from './rule.ts';

/** The findings that bear on a simulation. A value that is not entered yet does not. A waiver accepts a risk, and changes no effect. */
export const defectsIn = memoize((findings: readonly Finding[]): readonly Defect[] => {
  const defects = findings.flatMap((finding): Defect[] => {
    const { ruleId, elementId, message, severity, effect, waived, isMissingValue } = finding;
    if (isMissingValue || isToDo(finding) || (!effect && severity !== 'error')) return [];
    return [{ ruleId, elementId, message, ...(effect && { effect }), ...(waived !== undefined && { waived }) }];
  });
  return defects.length === 0 ? NO_DEFECTS : defects;
});

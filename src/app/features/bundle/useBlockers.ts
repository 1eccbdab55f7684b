import { useMemo } from 'react';
import type { BundleRefusal } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import type { ElementBase } from '#core/model/element.ts';
import { incompleteElements } from '#core/model/unknownFields.ts';
import type { Finding } from '#core/rules/rule.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { engine } from '#engine/editorEngine.ts';
import { useFindings, useFindingsOf } from '../../state/findings/checkedAnalysis.ts';
import { countFindings } from '../../state/findings/countFindings.ts';
import { groupByCause } from '../../state/findings/groupByCause.ts';
import { useBundle } from './useBundle.ts';

/** Everything that prevents generating a design's bundle. */
export interface Blockers {
  /** While `isChecked` is false, these errors may belong to the previous design. */
  readonly errors: readonly Finding[];
  /** Imported elements with unknown values. */
  readonly incomplete: readonly ElementBase[];
  readonly needsTargetOs: boolean;
  /** Set if a value cannot be written to a configuration file and the error about it was waived. */
  readonly refusal: BundleRefusal | undefined;
  readonly count: number;
  /** The number of open warnings, which do not block. */
  readonly warnings: number;
  /** False while the check of this design is still running. */
  readonly isChecked: boolean;
  /** True if a download will succeed. */
  readonly isReady: boolean;
}

/** Finds what blocks the design's bundle. `asker` identifies the calling component to the bundle worker. */
export function useBlockers(design: Design, asker: string): Blockers {
  const findings = useFindings();
  const hasFindings = useFindingsOf(design) !== undefined;
  const errors = useMemo(() => groupByCause(findings.filter(isBlocking)).map(([first]) => first), [findings]);
  const incomplete = useMemo(() => incompleteElements(engine.analyze(design).index), [design]);
  const needsTargetOs = design.imported?.targetOsUnknown === true;
  const known = errors.length + incomplete.length + Number(needsTargetOs);
  // The rules report every value that cannot be written, so only a waived error calls for a trial run of the generator.
  const needsTrial =
    known === 0 && findings.some(({ severity, waived }) => severity === 'error' && waived !== undefined);
  const trial = useBundle(needsTrial && hasFindings ? design : undefined, asker);
  const refusal = trial?.phase === 'failed' ? trial.refusal : undefined;
  const count = known + Number(refusal !== undefined);
  const isChecked = hasFindings && trial?.phase !== 'building';
  const warnings = countFindings(findings).warning;
  return { errors, incomplete, needsTargetOs, refusal, count, warnings, isChecked, isReady: isChecked && count === 0 };
}

export function describeBlockers(count: number): string {
  return count === 1 ? '1 item blocks the bundle.' : `${count} items block the bundle.`;
}

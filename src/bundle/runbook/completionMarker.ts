import { PHASES, type Phase } from './phases.ts';

/** The quoted path of the marker file that records the successful completion of a script. */
export function completionMarker(phase: Phase): string {
  return `"$STATE/$DESIGN/${PHASES[phase].file}"`;
}

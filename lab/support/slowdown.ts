/**
 * With `--slowdown`, the lab and all its processes run under libfaketime. The guests then get that many times more CPU time
 * in each of their seconds, so the timeouts of a design need no change.
 */
const FACTOR = 'QUORATE_LAB_SLOWDOWN';

/** The command, with clocks that are slower by this factor. */
export function slowedDown(command: readonly string[], factor: number): readonly string[] {
  if (factor === 1) return command;
  return ['env', `${FACTOR}=${factor}`, 'NO_FAKE_STAT=1', 'faketime', '-m', '-f', `+0 x${1 / factor}`, ...command];
}

/** The factor of this process. */
export function slowdown(): number {
  return Number(process.env[FACTOR] ?? 1);
}

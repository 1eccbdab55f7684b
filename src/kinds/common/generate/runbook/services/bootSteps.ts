import type { RunbookStep } from '#bundle/runbook/deployment.ts';

/** A systemd unit that only the cluster manager may start, and the hosts on which that applies. */
export interface ClusterUnit extends Pick<RunbookStep, 'hostIds' | 'elementIds'> {
  readonly unit: string;
}

/** Disables the unit at boot. It does not stop the unit, so it is safe on a cluster in production. */
export function disableStep({ unit, ...scope }: ClusterUnit, at: Pick<RunbookStep, 'phase' | 'stage'>): RunbookStep {
  return {
    ...scope,
    ...at,
    title: `Disable ${unit} at boot (managed by the cluster)`,
    done: `is_disabled ${unit}`,
    run: `systemctl disable ${unit}`,
    check: `is_disabled ${unit}`,
  };
}

/** Fails the verification if systemd would start the unit at boot. */
export function verifyDisabledStep({ unit, ...scope }: ClusterUnit): RunbookStep {
  return {
    ...scope,
    phase: 'verify',
    stage: 'units-disabled',
    title: `Check that only the cluster starts ${unit}`,
    run: `need_disabled ${unit}`,
  };
}

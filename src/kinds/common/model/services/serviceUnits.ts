import type { TargetOs } from '#core/model/design.ts';
import { workloadOf, type ServiceProgram } from '../presets/workload.ts';

/** The systemd unit that starts a service, now and at boot. For a service that has only an OCF agent, its runbook label. */
export function serviceUnit(service: ServiceProgram, targetOs: TargetOs): string {
  const { unit, label } = workloadOf(service, targetOs);
  return unit ?? label;
}

/**
 * The systemd unit that runs the daemon. It can differ from `serviceUnit`: on Debian 12, postfix.service and postgresql.service run `/bin/true`,
 * and stay active if the daemon dies.
 */
export function daemonUnit(service: ServiceProgram, targetOs: TargetOs): string {
  const { daemon, label } = workloadOf(service, targetOs);
  return daemon ?? label;
}

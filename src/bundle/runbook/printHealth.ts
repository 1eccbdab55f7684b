import { groupBy } from '#core/model/groupBy.ts';
import { shellCommand } from '#formats/shell.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { singleLine } from './singleLine.ts';
import { wrapShell } from './wrapShell.ts';

/** The line of the verification script that runs the health check instead, and exits. */
export const HEALTH_OPTION =
  '[[ " $* " != *" --health "* ]] || report_health health_checks "$@" # a plugin for Nagios or Icinga';

/** The function of `lib.sh` that starts the health checks of each host. */
export function printHealth(context: RunbookContext): readonly ConfigLine[] {
  const alike = groupBy(context.deployment.health, ({ subject, command }) =>
    shellCommand('probe', singleLine(subject), ...command),
  );
  const probes = [...alike].flatMap(([probe, same]) => {
    const hosts = hostNamesOf([...new Set(same.flatMap(({ hostIds }) => hostIds))], context);
    const elementIds = new Set(same.flatMap((check) => check.elementIds));
    return hosts.length === 0 ? [] : linesOf(wrapShell(`  ${shellCommand('on', ...hosts)} && ${probe}`), ...elementIds);
  });
  return [
    ...linesOf('\n# health_checks: the probes of this design.\nhealth_checks() {'),
    ...probes,
    ...linesOf('  return 0\n}'),
  ];
}

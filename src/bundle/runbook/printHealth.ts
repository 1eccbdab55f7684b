import { groupBy } from '#core/model/groupBy.ts';
import { shellCommand } from '#formats/shell.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';
import { singleLine } from './singleLine.ts';
import { wrapShell } from './wrapShell.ts';

/** The part of the verification script that runs, and exits, with `--health`. */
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
    ...linesOf(
      '\n# With --health, the script is a plugin for Nagios or Icinga. It changes nothing, and prints one line.\nhealth_checks() {',
    ),
    ...probes,
    ...linesOf(`  return 0\n}\n[ "$*" != --health ] || report_health health_checks\n`),
  ];
}

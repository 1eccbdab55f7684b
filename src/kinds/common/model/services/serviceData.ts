import type { TargetOs } from '#core/model/design.ts';
import { quoteShell } from '#formats/shell.ts';
import { presetOf, type Role } from '../presets/servicePresets.ts';
import { workloadOf, type ServiceProgram } from '../presets/workload.ts';

/** The directories that the runbook moves to the data directory of a service. */
export function packagedDirectories(service: ServiceProgram, targetOs: TargetOs): readonly string[] {
  return workloadOf(service, targetOs).directories;
}

/**
 * Shell that prints a service's data directories on a host, one per line and outer ones first. They come from its configuration,
 * or else from its packages. Sources: imapd.conf(5), my_print_defaults(1), postconf(1), dscreate(8), and the package file lists
 * of each system.
 */
export function listDataCommand(service: ServiceProgram, targetOs: TargetOs): string {
  const { configuredDirectories, directories } = workloadOf(service, targetOs);
  return ['directories_of', configuredDirectories ?? 'false', ...directories].map(quoteShell).join(' ');
}

/** Like `listDataCommand`, but it also prints the packaged directories that the configuration does not use. */
export function listAllDataCommand(service: ServiceProgram, targetOs: TargetOs): string {
  const listed = listDataCommand(service, targetOs);
  if (workloadOf(service, targetOs).configuredDirectories === undefined) return listed;
  return `all_${listed}`;
}

/**
 * Shell that prints the first queued item that a service has not delivered, if any. Undefined for services without a queue.
 * Sources: postconf(5), queue_directory, and qshape(1).
 */
export function findUnsentCommand(role: Role, targetOs: TargetOs): string | undefined {
  const { unsent } = presetOf({ role });
  if (!unsent) return undefined;
  return `${listDataCommand({ role }, targetOs)} |
  while read -r directory; do
    (cd "$directory" && find ${unsent.join(' ')} -type f -print -quit) 2>/dev/null || true
  done`;
}

/** The user that owns the data, optionally followed by a colon and an additional group. */
export function dataOwner(service: ServiceProgram, targetOs: TargetOs): string {
  const { group } = presetOf(service);
  return `${workloadOf(service, targetOs).user}${group === undefined ? '' : `:${group}`}`;
}

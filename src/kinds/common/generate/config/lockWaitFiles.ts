import { linesOf, type ConfigFragment } from '#bundle/files/configFragment.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { PathContext } from '#core/storage/offer.ts';
import { quoteShell } from '#formats/shell.ts';
import { quoteSystemd } from '#formats/systemd.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import type { Service } from '../../model/elements/index.ts';
import { packagedDirectories } from '../../model/services/serviceData.ts';
import { staleLocksOf, type StaleLocks } from '../../model/services/staleLocks.ts';
import waitForLocks from './waitForLocks.sh?raw';
import { configuredServices } from '../../model/services/configuredServices.ts';

/** A service whose unit waits for locks. `base` is the path of its two files, without their extensions. */
export interface LockWait {
  readonly service: Service;
  readonly wait: NonNullable<StaleLocks['wait']>;
  readonly base: string;
}

export function lockWaits(paths: PathContext): readonly LockWait[] {
  return configuredServices(paths.index).flatMap((service) => {
    const wait = staleLocksOf(service, paths)?.wait;
    if (!wait || !isPlainPath(service.dataPath)) return [];
    return { service, wait, base: `etc/systemd/system/${wait.unit}.service.d/quorate-locks` };
  });
}

/**
 * A drop-in and its script, which delay the start of a service until the locks of a dead host have expired. The script runs as the
 * user of the unit, because root may be squashed. Its failure is ignored: the service's own locking protects the data.
 */
export function lockWaitFiles(paths: PathContext): readonly ConfigFragment[] {
  const { index } = paths;
  const files = lockWaits(paths).flatMap(({ service, wait, base }) => {
    const directories = new Set([...packagedDirectories(service, index.design.targetOs), service.dataPath]);
    const names = wait.names.map((name) => `-name ${quoteShell(name)}`).join(' -o ');
    // Only a sample of the files is tested. Lock files are usually at the top, so deeper files must not crowd them out.
    const waits = (wait.names.includes('*') ? [1, 2] : [2]).map(
      (depth) =>
        `wait_for_locks ${wait.seconds} ${[...directories].map(quoteShell).join(' ')} -maxdepth ${depth} -type f '(' ${names} ')'`,
    );
    const script = `#!/bin/bash
# Runs before the service starts. After a failover, the storage server still holds the locks of the dead host.
set -euo pipefail

${waitForLocks}
${waits.join('\n')}`;
    const dropIn = `[Service]\nExecStartPre=-/bin/bash ${quoteSystemd(`/${base}.sh`)}`;
    return candidateServersOf(service).flatMap((hostId): ConfigFragment[] => [
      { hostId, path: `${base}.conf`, exclusive: true, lines: linesOf(dropIn, service.id) },
      { hostId, path: `${base}.sh`, exclusive: true, executable: true, lines: linesOf(script, service.id) },
    ]);
  });
  // Two services with the same unit on one host are reported by a rule.
  return [...new Map(files.map((file) => [`${file.hostId} ${file.path}`, file])).values()];
}

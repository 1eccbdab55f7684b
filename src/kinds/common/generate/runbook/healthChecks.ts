import type { HealthCheck } from '#bundle/runbook/deployment.ts';
import { isPlainPath } from '#core/model/isPlainPath.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Mount } from '../../model/elements/index.ts';
import { candidateServersOf } from '../../model/storage/dataMount.ts';
import { isExternalAtBoot } from '../../simulation/externalStorage.ts';
import { isMountedUnaided } from '../config/fstabLines.ts';
import { unitUses } from './services/serviceSteps.ts';

/** Checks that each filesystem answers, and that the services outside a cluster run. */
export function healthChecks(context: ViewContext): readonly HealthCheck[] {
  const mounts = context.index.all(Mount).filter((mount) => isPlainPath(mount.path) && !isExternalAtBoot(mount));
  return [
    ...mounts.map((mount) => ({
      subject: mount.path,
      command: ['mount_health', mount.path, ...(isMountedUnaided(mount, context.paths) ? [] : ['optional'])],
      hostIds: candidateServersOf(mount),
      elementIds: [mount.id],
    })),
    ...unitUses(context).atBoot.map(({ unit, daemon = unit, hostIds, elementIds }) => ({
      subject: 'systemd',
      command: ['unit_health', 'broken', daemon],
      hostIds,
      elementIds,
    })),
  ];
}

import type { HealthCheck } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Brick, GlusterVolume } from '../../model/elements.ts';
import { thinArbiterHosts } from '../../model/thinArbiter.ts';
import { THIN_ARBITER_UNIT } from '../config/thinArbiterUnit.ts';
import { poolHosts } from './packages.ts';

/** Each server checks its peers and its own bricks, and each client its connections to all bricks. */
export function healthChecks(index: DesignIndex): readonly HealthCheck[] {
  const volumes = index.all(GlusterVolume).filter(({ started }) => started !== 'no');
  return [
    ...[...poolHosts(index)].map(([hostId, elementIds]) => ({
      subject: 'glusterd',
      command: ['pool_health'],
      hostIds: [hostId],
      elementIds,
    })),
    ...volumes.flatMap(({ id, volumeName }) => [
      ...index.by(Brick, 'volumeId', id).map((brick) => ({
        subject: `the brick ${brick.path}`,
        command: ['brick_health', volumeName, brick.path, `${brick.path.replaceAll('/', '-')}.pid`],
        hostIds: [brick.serverId],
        elementIds: [brick.id],
      })),
      ...index.by(Mount, 'sourceId', id).map((mount) => ({
        subject: `the volume ${volumeName}`,
        command: ['client_health', mount.path],
        hostIds: candidateServersOf(mount),
        elementIds: [mount.id],
      })),
    ]),
    ...[...thinArbiterHosts(index)].map(([hostId, own]) => ({
      subject: 'systemd',
      command: ['unit_health', 'degraded', THIN_ARBITER_UNIT],
      hostIds: [hostId],
      elementIds: own.map(({ id }) => id),
    })),
  ];
}

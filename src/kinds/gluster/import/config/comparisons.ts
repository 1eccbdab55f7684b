import { defineComparison, optionTexts, sorted, UNKNOWN, type Comparison, type Side } from '#compare/comparison.ts';
import { isA } from '#core/model/element.ts';
import type { Format } from '#import/config/formats.ts';
import { externalClientsOf, Disk, Mount } from '#kinds/common/index.ts';
import { Brick, GlusterVolume } from '../../index.ts';
import { mountPointOf } from '../../model/mountPointOf.ts';

const GLUSTER: readonly Format[] = ['gluster-text', 'gluster-xml', 'gluster-commands'];

function bricksOf({ id }: GlusterVolume, { index }: Side): readonly Brick[] {
  return index.by(Brick, 'volumeId', id);
}

export const glusterComparisons: readonly Comparison[] = [
  defineComparison({
    type: GlusterVolume,
    keys: ({ volumeName }) => [volumeName],
    isExpected: (volume, side, files) =>
      files.describes(
        GLUSTER,
        bricksOf(volume, side).map(({ serverId }) => serverId),
      ),
    facts: [
      { in: ['fstab'], fields: { backupServers: ({ backupServers = 'all' }) => backupServers } },
      {
        in: GLUSTER,
        fields: {
          form: true,
          setSize: ({ form, setSize }) => (form === 'replicate' || form === 'disperse' ? setSize : undefined),
          redundancy: ({ form, redundancy }) => (form === 'disperse' ? redundancy : undefined),
          thinArbiterId: ({ form, thinArbiterId }, side) =>
            form === 'thin-arbiter' ? side.nameOf(thinArbiterId) : undefined,
          quorumType: ({ form, setSize, quorumType }) =>
            quorumType === 'default' && (form === 'arbiter' || (form === 'replicate' && setSize > 2))
              ? 'auto'
              : quorumType,
          quorumCount: ({ quorumType, quorumCount }) => (quorumType === 'fixed' ? quorumCount : undefined),
          serverQuorum: true,
          pingTimeout: true,
          transport: ({ transport = 'tcp' }) => transport,
          sharding: ({ sharding = 'off' }) => sharding,
          selfHeal: ({ selfHeal = 'on' }) => selfHeal,
          favoriteChild: ({ favoriteChild = 'none' }) => favoriteChild,
          allow: (volume, { index }) =>
            volume.allow ? sorted([...new Set([...volume.allow, ...externalClientsOf(volume, index)])]) : UNKNOWN,
          reject: ({ reject = [] }) => sorted(reject),
          encryption: ({ encryption = 'off' }) => encryption,
          extraOptions: ({ extraOptions }) => optionTexts(extraOptions),
        },
      },
    ],
  }),
  defineComparison({
    type: Brick,
    keys: ({ serverId, path }, side) => [`${side.nameOf(serverId)}:${path}`],
    isExpected: ({ volumeId }, _, files) => files.includes(volumeId) && files.describes(GLUSTER, []),
    // Without the volume, the fstab entry of a brick is imported as a mount.
    implies: (brick, side) =>
      isA(Disk, side.index.get(brick.backingId))
        ? [[Mount.type, `${mountPointOf(brick, side.index)} on ${side.nameOf(brick.serverId)}`]]
        : [],
    facts: [
      {
        in: GLUSTER,
        fields: {
          volumeId: ({ volumeId }, side) => side.nameOf(volumeId),
          position: ({ volumeId, position }, { index }) =>
            index.by(Brick, 'volumeId', volumeId).filter((other) => other.position <= position).length,
          backingId: ({ backingId }, side) => side.nameOf(backingId),
        },
      },
    ],
  }),
];

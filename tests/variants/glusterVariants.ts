import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { Brick } from '../../src/kinds/gluster/index.ts';
import { extend } from '../rules/designs.ts';
import { glusterDesign } from '../support/glusterDesign.ts';
import type { Variant } from './variant.ts';

/** A dispersed set of six bricks, two on each of three servers. */
export function twoBricksPerServerDesign(redundancy = 2): Design {
  const base = extend(
    () => glusterDesign({ form: 'disperse', bricks: 3, setSize: 6, redundancy, serverQuorum: 'on' }),
    (build) => {
      for (const number of [1, 2, 3]) {
        const serverId = `server-n${number}`;
        build.add(Brick, `brick-${number + 3}`, `Brick ${number + 3}`, {
          volumeId: 'gv0',
          serverId,
          backingId: build.dataDisk(serverId, '/dev/vdc'),
          position: number + 2,
          path: '/data/glusterfs/gv0-2/brick',
        });
      }
    },
  );
  return base();
}

/** Volumes in all forms. */
export const glusterVariants: readonly Variant[] = [
  {
    id: 'gluster-replica-3',
    title: 'GlusterFS, replica 3 with server quorum',
    design: () => glusterDesign({ form: 'replicate', bricks: 3, serverQuorum: 'on' }),
  },
  {
    id: 'gluster-arbiter',
    title: 'GlusterFS, 2 + 1 arbiter',
    design: () => glusterDesign({ form: 'arbiter', bricks: 3 }),
  },
  {
    id: 'gluster-thin-arbiter',
    title: 'GlusterFS, two replica sets with a thin arbiter',
    design: () => glusterDesign({ form: 'thin-arbiter', bricks: 4 }),
  },
  {
    id: 'gluster-disperse',
    title: 'GlusterFS, disperse 4 + 2',
    design: () => glusterDesign({ form: 'disperse', bricks: 6, redundancy: 2, serverQuorum: 'on' }),
  },
  {
    id: 'gluster-disperse-three-servers',
    title: 'GlusterFS, disperse 4 + 2 on three servers',
    design: twoBricksPerServerDesign,
  },
  {
    id: 'gluster-distributed-replicate',
    title: 'GlusterFS, distributed replica 2 × 3',
    design: () => glusterDesign({ form: 'replicate', bricks: 6, setSize: 3 }),
  },
  {
    id: 'gluster-distributed-disperse',
    title: 'GlusterFS, distributed disperse 2 × (2 + 1)',
    design: () => glusterDesign({ form: 'disperse', bricks: 6, setSize: 3, redundancy: 1 }),
  },
  {
    id: 'gluster-distribute',
    title: 'GlusterFS, distributed without copies',
    design: () => {
      const design = glusterDesign({ form: 'distribute', bricks: 2, setSize: 1 });
      const waiver = { ruleId: 'gluster/no-copies', elementId: 'gv0', reason: 'A place for what can be made again.' };
      return { ...design, waivers: { [waiverKey(waiver.ruleId, waiver.elementId)]: waiver } };
    },
  },
  {
    id: 'gluster-tls',
    title: 'GlusterFS with TLS and access lists, bricks on ext4',
    design: () =>
      glusterDesign({
        form: 'replicate',
        bricks: 3,
        brick: { format: 'ext4' },
        volume: { encryption: 'tls', allow: ['10.77.*'], reject: ['10.77.0.99'] },
      }),
  },
  {
    id: 'gluster-extra-options',
    title: 'GlusterFS with extra volume options',
    design: () =>
      glusterDesign({
        form: 'replicate',
        bricks: 3,
        volume: {
          extraOptions: [
            { name: 'performance.cache-size', value: '256MB' },
            { name: 'user.note', value: 'a;b' },
          ],
        },
      }),
  },
  {
    id: 'gluster-options',
    title: 'GlusterFS with options of volume, bricks and ports specified',
    design: () =>
      glusterDesign({
        form: 'replicate',
        bricks: 3,
        quorumType: 'auto',
        inodeShare: 25,
        pool: { firstPort: 49152, lastPort: 49251, serverQuorumRatio: 51 },
        brick: { inodeSize: '1024', stripeUnit: '64', accessTimes: 'relatime' },
        volume: { selfHeal: 'on', favoriteChild: 'none', backupServers: 'all', started: 'yes', sharding: 'off' },
      }),
  },
];

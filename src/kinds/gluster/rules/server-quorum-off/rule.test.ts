import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { glusterDesign } from '#tests/support/glusterDesign.ts';
import { Site } from '#kinds/common/index.ts';
import { Brick, Peer } from '../../model/elements.ts';
import { rule } from './rule.ts';

/** A pool with one peer at each of the sites. */
const peersAt = (...siteIds: string[]) =>
  change(
    extend(
      () => glusterDesign({ form: 'replicate', bricks: siteIds.length }),
      (build) => {
        for (const id of new Set(siteIds)) build.add(Site, id, id, { scale: 'site' });
      },
    ),
    Object.fromEntries(siteIds.map((siteId, at) => [`server-n${at + 1}`, { siteId }])),
  );

ruleCases(rule, {
  bad: {
    'three peers': {
      design: change(
        extend('glusterfs', (build) => {
          const third = build.server('gluster3', { 'network-storage': '10.10.1.23' });
          build.add(Peer, 'gluster-peer-3', 'gluster3', { poolId: 'gluster-pool', serverId: third });
          build.add(Brick, 'brick-3', 'Brick 3', {
            volumeId: 'gluster-volume-gv0',
            serverId: third,
            backingId: build.dataDisk(third, '/dev/vdb'),
            position: 2,
            path: '/data/glusterfs/gv0/brick',
          });
        }),
        { 'gluster-volume-gv0': { form: 'replicate', setSize: 3 } },
      ),
      reports: ['gluster-volume-gv0'],
      fixable: true,
    },
    'two of three peers at one site': {
      design: peersAt('north', 'north', 'south'),
      reports: ['gv0'],
      message: /the loss of north would stop all bricks/,
      fixable: false,
    },
    'all peers at one site': { design: peersAt('north', 'north', 'north'), reports: ['gv0'], fixable: true },
  },
  good: {
    'two peers': template('glusterfs'),
    'three peers with quorum': change(
      extend('glusterfs', (build) => {
        const third = build.server('gluster3', { 'network-storage': '10.10.1.23' });
        build.add(Peer, 'gluster-peer-3', 'gluster3', { poolId: 'gluster-pool', serverId: third });
        build.add(Brick, 'brick-3', 'Brick 3', {
          volumeId: 'gluster-volume-gv0',
          serverId: third,
          backingId: build.dataDisk(third, '/dev/vdb'),
          position: 2,
          path: '/data/glusterfs/gv0/brick',
        });
      }),
      { 'gluster-volume-gv0': { form: 'replicate', setSize: 3, serverQuorum: 'on' } },
    ),
  },
});

import { change, draw, type MakeDesign } from '../rules/designs.ts';
import type { Variant } from './variant.ts';

/** Three nodes: a cloned load balancer with an address, a web server with a cache, and two guests that are kept apart. */
export const threeTierDesign: MakeDesign = change(
  draw((build) => {
    const client = build.network('client', '192.0.2.0/24', 'client');
    const [a = '', b = '', c = ''] = ['alice', 'bob', 'charlie'].map((name, at) =>
      build.server(name, { [client]: `192.0.2.3${at + 1}` }),
    );
    const clusterId = build.cluster({
      clusterName: 'apps',
      serverIds: [a, b, c],
      ringNetworkIds: [client],
      fenceIps: ['10.3.1.31', '10.3.1.32', '10.3.1.33'],
    });
    build.floatingAddress('192.0.2.10', client, clusterId, build.service('haproxy', '', [a, b, c]));
    build.service('nginx', '', [b, c, a]);
    build.service('custom', '', [c, a, b], 'Cache');
    build.service('guest', '', [a, b, c], 'DNS 1');
    build.service('guest', '', [a, b, c], 'DNS 2');
  }),
  {
    'service-haproxy': { runsOn: 'all', ports: ['8080'] },
    'service-nginx': { preference: 2000, startAfterIds: ['service-guest'] },
    'service-custom': { unit: 'memcached', runsWithIds: ['service-nginx'] },
    'service-guest': { preference: 400 },
    'service-guest-2': { apartFromIds: ['service-guest'] },
  },
);

export const placementVariants: readonly Variant[] = [
  { id: 'placement', title: 'Placement: clone, together, apart, order, failback', design: threeTierDesign },
  {
    id: 'placement-drbd-apart',
    title: 'Placement: two DRBD groups kept apart',
    design: change('drbd-cross-link', { 'service-imap': { apartFromIds: ['service-ldap'] } }),
  },
  {
    id: 'placement-drbd-together',
    title: 'Placement: two DRBD groups together and in order',
    design: change('drbd-cross-link', {
      'service-imap': { runsWithIds: ['service-ldap'], startAfterIds: ['service-ldap'] },
      'service-ldap': { preference: 5000 },
    }),
  },
  {
    id: 'placement-clone-gfs2',
    title: 'Placement: web server on all nodes, on GFS2',
    design: change('drbd-dual-primary', { 'service-web': { runsOn: 'all' } }),
  },
];

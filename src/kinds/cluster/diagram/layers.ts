import type { DiagramLayer } from '#diagram/model/diagram.ts';

/** The diagram layers that the author can hide. */
export const layers: readonly DiagramLayer[] = [
  { id: 'clusters', label: 'Clusters', views: ['overview', 'replication', 'services', 'power'] },
  {
    id: 'floating-addresses',
    label: 'Virtual IP addresses',
    views: ['network', 'services'],
    inDocs: (_, isBrief) => !isBrief,
  },
  { id: 'fence-devices', label: 'Fence devices', views: ['power'], inDocs: false },
  { id: 'quorum-devices', label: 'Quorum devices', views: ['replication', 'network'] },
];

import type { DiagramLayer } from '#diagram/model/diagram.ts';

/** The diagram layers that the author can hide. */
export const layers: readonly DiagramLayer[] = [
  { id: 'gluster-pools', label: 'GlusterFS pools', views: ['overview', 'storage', 'replication', 'services'] },
];

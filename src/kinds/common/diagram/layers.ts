import type { DiagramLayer } from '#diagram/model/diagram.ts';
import { DETAILS_LAYER } from '#diagram/model/layerPresets.ts';
import { needsMounts } from './needsMounts.ts';

/** The diagram layers that the author can hide. */
export const layers: readonly DiagramLayer[] = [
  { id: 'sites', label: 'Sites and racks', views: ['overview', 'power'] },
  { id: 'failure-domains', label: 'Power feeds, switches, enclosures', views: ['power'], inDocs: false },
  {
    id: DETAILS_LAYER,
    label: 'Details, in Workbench',
    views: ['storage', 'replication', 'services', 'network', 'power'],
  },
  { id: 'os-disks', label: 'OS disks', views: ['storage'], inDocs: (_, isBrief) => isBrief },
  { id: 'sizes', label: 'Sizes, in Workbench', views: ['storage', 'replication', 'services', 'network', 'power'] },
  {
    id: 'mounts',
    label: 'Mounts',
    views: ['overview', 'storage', 'services'],
    inDocs: (index, isBrief) => !isBrief || needsMounts(index),
  },
  { id: 'service-ldap', label: 'LDAP', views: ['overview', 'services'] },
  { id: 'service-imap', label: 'IMAP', views: ['overview', 'services'] },
  { id: 'service-smtp', label: 'SMTP', views: ['overview', 'services'] },
  { id: 'service-web', label: 'Web', views: ['overview', 'services'] },
  { id: 'service-database', label: 'Database', views: ['overview', 'services'] },
  { id: 'service-other', label: 'Other services', views: ['overview', 'services'] },
  {
    id: 'dependencies',
    label: 'Dependencies',
    views: ['overview', 'storage', 'replication', 'services', 'network', 'power'],
  },
  { id: 'networks', label: 'Networks', views: ['network'], inDocs: false },
  { id: 'addresses', label: 'Addresses', views: ['network'], inDocs: false },
];

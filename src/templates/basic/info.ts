import type { TemplateInfo } from '../template.ts';

/** The titles and summaries of the six templates, in order. The start page lists them without loading their code. */
export const templateInfo = {
  drbdSinglePrimary: {
    id: 'drbd-single-primary',
    title: 'DRBD, single-primary',
    summary:
      'One-way replication, also called master/slave. The primary runs all services, and the secondary takes over if it fails.',
  },
  drbdCrossLink: {
    id: 'drbd-cross-link',
    title: 'DRBD, cross-link',
    summary: 'Two volumes replicated in opposite directions, so that both servers are active.',
  },
  drbdDualPrimary: {
    id: 'drbd-dual-primary',
    title: 'DRBD, dual-primary with GFS2',
    summary: 'Both servers write to the same device, coordinated by GFS2 and DLM. Each data set still has one owner.',
  },
  san: {
    id: 'san',
    title: 'SAN with two fabrics',
    summary: 'A LUN on a dual-controller array, connected through two switches. One server mounts it at a time.',
  },
  nas: {
    id: 'nas',
    title: 'NAS',
    summary: 'Both servers mount an export from a filer with two NAS heads. The services run on one server.',
  },
  glusterfs: {
    id: 'glusterfs',
    title: 'GlusterFS',
    summary: 'Two GlusterFS nodes provide a volume that both Kolab servers mount. The services run on one server.',
  },
} as const satisfies Record<string, TemplateInfo>;

export const templateList: readonly TemplateInfo[] = Object.values(templateInfo);

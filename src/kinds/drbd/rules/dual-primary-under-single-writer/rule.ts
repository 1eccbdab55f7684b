import { isA, type ElementBase } from '#core/model/element.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, Mount, Service } from '#kinds/common/index.ts';
import { Resource, Volume } from '../../model/elements.ts';
import { runsDualPrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-under-single-writer',
  title: 'Single-writer storage on a dual-primary volume',
  severity: 'error',
  effect: 'corrupts-data',
  remedy:
    'Place GlusterFS bricks and other replicas on local disks, and use only GFS2 or OCFS2 on a dual-primary volume.',
  sources: [
    {
      title: "DRBD user's guide, using GFS with DRBD",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#ch-gfs',
    },
    {
      title: "DRBD user's guide, dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-dual-primary-mode',
    },
    {
      title: 'Kolab documentation, deployment on redundant servers: GFS is not GlusterFS',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
  ],
  appliesTo: [Volume],
  check(volume, context) {
    const { index } = context;
    const resource = index.find(Resource, volume.resourceId);
    if (!resource || !runsDualPrimary(resource, context)) return [];
    const users = index.referrers(volume.id).filter(({ spec, element }) => spec.to === 'storage' && !isShared(element));
    if (users.length === 0) return [];
    const names = formatNames(users.map(({ element }) => element));
    return [
      {
        message: `Exclusive write access to ${volume.name} is required by ${names}, but ${resource.name} allows two primaries.`,
        related: users.map(({ element }) => element.id),
      },
    ];
  },
});

/** True for volume users that this rule ignores: other rules check filesystems and mounts, and a service runs on one server at a time. */
function isShared(element: ElementBase): boolean {
  return isA(Filesystem, element) || isA(Mount, element) || isA(Service, element);
}

import { memoize } from '#core/lazy.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '../../model/elements/index.ts';
import { groupServices } from '../../model/services/serviceGroups.ts';

export const rule = defineRule({
  id: 'common/name-service-inside-cluster',
  title: 'Name resolution depends on a clustered service',
  severity: 'warning',
  remedy: 'List the servers in the hosts file, and use IP addresses in the cluster configuration.',
  sources: [
    { title: 'nsswitch.conf(5)' },
    { title: 'corosync.conf(5), ring0_addr' },
    { title: 'systemd-resolved(8), and services that depend on name resolution' },
  ],
  appliesTo: [Server],
  check(server, { index }) {
    if (server.nameSource !== 'own-service' || !managedServers(index).has(server.id)) return [];
    return [
      {
        message: `${server.name} resolves names through a service in its own cluster, but the cluster needs name resolution to start.`,
      },
    ];
  },
});

/** Servers on which the cluster manager starts a service of this kind. */
const managedServers = memoize((index: DesignIndex) => {
  const { groups, clones } = groupServices(index);
  return new Set([
    ...groups.flatMap(({ serverIds }) => serverIds),
    ...clones.flatMap(({ mounts }) => mounts.map(({ serverId }) => serverId)),
  ]);
});

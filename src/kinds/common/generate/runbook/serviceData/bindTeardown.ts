import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { dataBinds } from '../../../model/services/dataBinds.ts';
import { TARGET_SYSTEMS } from '../../../model/system/targetSystems.ts';
import { dataPlaces } from './dataPlaces.ts';

const STEPS = `## Service data

Do this first. The data of the services is on the storage of this design, which the steps below release.

1. Stop the services on the hosts where they run, and leave their storage mounted. With Pacemaker, set
   \`target-role=Stopped\` for each service.
1. If a host will continue to use the data on its own, copy each source in the table to a new directory on a local disk
   (\`cp -a\`).
1. On each host, run \`umount\` for each directory in the table that has a \`noauto\` entry in \`/etc/fstab\`.
   The others are unmounted when the cluster manager or the switchover script stops the services.`;

const SELINUX_STEP = `1. On each host, remove the SELinux rules that \`semanage fcontext -l -C\` lists for the sources:
   \`semanage fcontext -d -e DIRECTORY SOURCE\`. If no other web content needs them, turn off the booleans \`httpd_use_nfs\` and
   \`httpd_use_fusefs\` (\`setsebool -P\`).`;

/** How to save the data of the services and release the mounts of their directories. */
export function bindTeardown(context: ViewContext): readonly RunbookSection[] {
  const rows = new Map(
    dataPlaces(context).flatMap(({ service, mount }) => {
      const binds = dataBinds(service, mount, context.paths);
      const places = binds.length > 0 ? binds : [{ directory: service.dataPath, source: service.dataPath }];
      return places.map(({ directory, source }) => [`| \`${directory}\` | \`${source}\` |`, service.id] as const);
    }),
  );
  if (rows.size === 0) return [];
  const { hasSelinux } = TARGET_SYSTEMS[context.index.design.targetOs];
  const lines = [
    ...linesOf([STEPS, ...(hasSelinux ? [SELINUX_STEP] : []), '', '| Directory | Source |', '|---|---|'].join('\n')),
    ...[...rows].flatMap(([row, id]) => linesOf(row, id)),
  ];
  return [{ page: 'teardown', topic: 'data', lines }];
}

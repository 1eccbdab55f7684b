import { linesOf } from '../../../../bundle/files/configFragment.ts';
import type { RunbookSection } from '../../../../bundle/runbook/deployment.ts';
import type { ViewContext } from '../../../contract/kind.ts';
import { dataBinds, usesBinds } from '../../model/dataBinds.ts';
import { dataPlaces } from './dataPlaces.ts';

const STEPS = `## Service data

Do this first. The data directories of the services are mounts from the storage of this design. The steps below cannot release
that storage while they are mounted.

1. Stop the services on the hosts where they run, and leave their storage mounted. With Pacemaker, set
   \`target-role=Stopped\` for each service.
1. If a host will continue to use the data on its own, copy each source in the table to a new directory on a local disk
   (\`cp -a\`).
1. On each host, run \`umount\` for each directory in the table that has an entry in \`/etc/fstab\`. The cluster manager unmounts
   the others when it stops.
1. On each host, remove the SELinux rules that \`semanage fcontext -l -C\` lists for the sources:
   \`semanage fcontext -d -e DIRECTORY SOURCE\`. If no other web content needs them, turn off the booleans \`httpd_use_nfs\` and
   \`httpd_use_fusefs\` (\`setsebool -P\`).

| Directory | Source |
|---|---|`;

/** How to release the mounts of service directories. It takes the place of the section about symbolic links. */
export function bindTeardown(context: ViewContext): readonly RunbookSection[] {
  if (!usesBinds(context.index.design.targetOs)) return [];
  const rows = new Map(
    dataPlaces(context).flatMap(({ service, mount }) =>
      dataBinds(service, mount, context.paths).map(
        ({ directory, source }) => [`| \`${directory}\` | \`${source}\` |`, service.id] as const,
      ),
    ),
  );
  if (rows.size === 0) return [];
  const lines = [...linesOf(STEPS), ...[...rows].flatMap(([row, id]) => linesOf(row, id))];
  return [{ page: 'teardown', topic: 'data', lines }];
}

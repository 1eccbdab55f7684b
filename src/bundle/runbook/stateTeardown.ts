import { linesOf } from '../files/configFragment.ts';
import type { RunbookSection } from './deployment.ts';
import { STATE_FOLDER } from './library/index.ts';
import { PHASES } from './phases.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

/** Adds the first and the last section. A kind that mounts the service directories provides the first one itself. */
export function wholeTeardown(sections: readonly RunbookSection[], context: RunbookContext): readonly RunbookSection[] {
  return sections.some(({ topic }) => topic === 'data')
    ? [
        ...sections,
        stateTeardown(context, 'empty mount points of the service directories', ', then run `restorecon -R` on each'),
      ]
    : [dataTeardown(), ...sections, stateTeardown(context, 'symbolic links', '')];
}

/** The first teardown section, because the others remove the storage that holds the service data. */
function dataTeardown(): RunbookSection {
  const text = `## Service data

If a host will continue to use the data on its own, do this first. The data directories of the services are symbolic links
to the storage of this design, which the steps below unmount.

1. Stop the services on the hosts where they run, and leave their storage mounted. With Pacemaker, set
   \`target-role=Stopped\` for each service.
1. Copy the target of each link to a new directory on a local disk (\`cp -a\`). To locate the links, list the original
   directories next to them: \`find /etc /srv /var -xdev -type d -name '*.before-quorate'\`.`;
  return { page: 'teardown', topic: 'data', lines: linesOf(text) };
}

/**
 * The last teardown section. Until it is done, the hosts reject other designs and do not wipe devices that were in
 * service.
 */
function stateTeardown(context: RunbookContext, replaced: string, afterward: string): RunbookSection {
  const { deployment, slug } = context;
  const hosts = hostNamesOf(deployment.hostIds, context).map((host) => `\`${host}\``);
  const folder = `${STATE_FOLDER}/${slug}`;
  const text = `## Deployment state

Do this last, and only when no part of this design is in service. On ${hosts.join(', ')}:

1. Replace the ${replaced} with the data that you copied at the beginning${afterward}. Do not restore the \`*.before-quorate\`
   directories next to them: their contents date from before the deployment. The services remain disabled until you run
   \`systemctl enable\`.
1. Remove or restore the files that \`${PHASES.files.file}\` installed. They are listed in \`${folder}/files\`.
   The original files are saved next to them as \`*.before-quorate\`. In \`/etc/fstab\` and \`/etc/hosts\`, the added lines are
   between \`# BEGIN Quorate\` and \`# END Quorate\`.
1. Remove the state directory: \`rm -r ${folder}\`

Until you remove the state directory, these hosts reject any other design. Afterward, a new deployment overwrites the
devices that you specify in \`CONFIRM\`.`;
  return { page: 'teardown', topic: 'state', lines: linesOf(text) };
}

import { linesOf } from '../files/configFragment.ts';
import type { RunbookSection } from './deployment.ts';
import { STATE_FOLDER } from './library/index.ts';
import { PHASES } from './phases.ts';
import { hostNamesOf, type RunbookContext } from './runbookContext.ts';

/** What comes before all other sections: they take away the storage that the data of the services is on. */
export function dataTeardown(): RunbookSection {
  const text = `## The data of the services

Before anything else, if a host is to go on with this data by itself: directories of services are links to the storage of this
design, which the steps below unmount. Where the services run, stop them (with Pacemaker by \`target-role=Stopped\` for each) and
leave their storage mounted. Copy what each link leads to (\`cp -a\`) to a new directory on a disk of the host.
\`find /etc /srv /var -xdev -type d -name '*.before-quorate'\` finds what lies beside the links.`;
  return { page: 'teardown', topic: 'data', lines: linesOf(text) };
}

/** The end of a deployment, after all other sections: until then its hosts take no other design, and wipe nothing that was in service. */
export function stateTeardown(context: RunbookContext): RunbookSection {
  const { deployment, slug } = context;
  const hosts = hostNamesOf(deployment.hostIds, context).map((host) => `\`${host}\``);
  const folder = `${STATE_FOLDER}/${slug}`;
  const text = `## What the hosts remember

Last of all, and only when nothing of this design is in service any more, on ${hosts.join(', ')}:

1. Put what you have copied at the beginning into the place of the links. What lies beside them as \`*.before-quorate\` is as old
   as this deployment: do not put it back. The services stay disabled until \`systemctl enable\`.
1. Take away or put back the files that \`${PHASES.files.file}\` has put in place: \`${folder}/files\` lists them. What was there before
   lies beside them as \`*.before-quorate\`. In \`/etc/fstab\` and \`/etc/hosts\` our lines stand between \`# BEGIN Quorate\`
   and \`# END Quorate\`.
1. \`rm -r ${folder}\`

Until then these hosts take no other design. From then on a new deployment wipes what is on their devices where \`CONFIRM\`
names it.`;
  return { page: 'teardown', topic: 'state', lines: linesOf(text) };
}

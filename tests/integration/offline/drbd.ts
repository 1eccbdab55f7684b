import { asHost } from './asHost.ts';
import { linesIn } from './execute.ts';
import {
  disagreements,
  hostsWith,
  textOf,
  type BundleFile,
  type Complaint,
  type OfflineValidator,
} from './offlineValidator.ts';

const READ = ['drbdadm dump', 'drbdadm -d up all', 'drbdadm -d create-md all'];

/** A tie-breaker has no disk to make metadata on, and drbdadm says so. */
const DISKLESS = /requires a local disk, but the configuration gives none/;

/** Each host reads its DRBD files as its own: syntax, names, addresses that are its own, numbers that are taken once. */
export const drbd: OfflineValidator = {
  id: 'drbdadm',
  title: 'DRBD files: `drbdadm dump`, `up`, `adjust`, `create-md` as dry runs',
  tools: ['drbdadm', 'unshare'],
  appliesTo: (files) => drbdHosts(files).length > 0,
  judge: async (folder, files) => {
    const said = await Promise.all(
      drbdHosts(files).map(async (host) => {
        const version = drbdVersion(files);
        const commands = version.startsWith('8.')
          ? READ
          : [...READ, 'FAKE_DRBDSETUP_SHOW=/dev/null drbdadm -d adjust all'];
        const set = `export DRBD_DRIVER_VERSION_OVERRIDE=${version}; `;
        const outcomes = await asHost(
          folder,
          host,
          commands.map((command) => set + command),
        );
        return { host, commands, outcomes };
      }),
    );
    const refused = said.flatMap(({ host, commands, outcomes }) =>
      outcomes.flatMap(({ code, stderr }, at): Complaint[] => {
        const words = withoutNoise(stderr);
        if (words.length === 0 ? code === 0 : words.every((line) => DISKLESS.test(line))) return [];
        return [{ where: `${commands[at]} on ${host}`, words: `exit ${code}: ${words.join('\n')}` }];
      }),
    );
    const texts = new Map(said.map(({ host, outcomes }) => [host, sameEverywhere(outcomes[0]?.stdout)]));
    return [...refused, ...disagreements(texts, /^\s+on "?([^\s"]+)"? \{/gm)];
  },
};

/** The version of the kernel module, by which drbdadm chooses its syntax. */
export function drbdVersion(files: readonly BundleFile[]): string {
  return textOf(files, 'drbd-version').trim() || '9.1.13';
}

function drbdHosts(files: readonly BundleFile[]): readonly string[] {
  return hostsWith(files, /^etc\/drbd\.conf$/);
}

/** The normal form of drbdadm without its remarks, which name the host. */
function sameEverywhere(dump = ''): string {
  return linesIn(dump)
    .filter((line) => !/^\s*#/.test(line))
    .join('\n');
}

/** What drbdadm says apart from the missing kernel module. */
function withoutNoise(stderr: string): readonly string[] {
  return linesIn(stderr).filter((line) => !/^mod(info|probe): |DRBD module version/.test(line));
}

import { asHost } from './asHost.ts';
import {
  disagreements,
  hostsWith,
  textOf,
  type BundleFile,
  type Complaint,
  type OfflineValidator,
} from './offlineValidator.ts';

const CONF = 'etc/corosync/corosync.conf';

/** Each member reads its file; it has to find itself among the nodes. All members of a cluster have the same file. */
export const corosync: OfflineValidator = {
  id: 'corosync',
  title:
    '`corosync.conf`: `corosync -t` of version 3 on every member; the two transport lines for version 2 are not checked',
  tools: ['corosync', 'unshare'],
  appliesTo: (files) => members(files).length > 0,
  judge: async (folder, files) => {
    const texts = new Map(members(files).map((host) => [host, textOf(files, `hosts/${host}/${CONF}`)]));
    const refused = await Promise.all(members(files).map((host) => askCorosync(folder, host)));
    return [...disagreements(texts, /^\s+node \{[^}]*?\sname: (\S+)/gm), ...refused.flat()];
  },
};

function members(files: readonly BundleFile[]): readonly string[] {
  return hostsWith(files, /^etc\/corosync\/corosync\.conf$/);
}

/** The key is made on the hosts; any will do here. */
async function askCorosync(folder: string, host: string): Promise<readonly Complaint[]> {
  const key = 'head -c 256 /dev/urandom >/etc/corosync/authkey && chmod 400 /etc/corosync/authkey';
  // Debian has no Corosync 2, and version 3 encrypts only with knet.
  const forVersion3 = `sed -e 's/transport: udpu/transport: knet/' -e '/rrp_mode: passive/d' /${CONF} >/etc/corosync/checked.conf`;
  const [outcome] = await asHost(folder, host, [
    `${key} && ${forVersion3} && corosync -t -c /etc/corosync/checked.conf`,
  ]);
  const words = `${outcome?.stdout}${outcome?.stderr}`;
  const isGood = outcome?.code === 0 && !/ (error|warning|crit|alert|emerg) /.test(words);
  return isGood ? [] : [{ where: host, words: `exit ${outcome?.code}: ${words}` }];
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { quoteShell } from '../../src/formats/shell.ts';
import { openLab, type Lab } from '../hosts/lab.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { removeFolder, writeConfigs } from './bundleFolder.ts';
import { hasTools } from './hasTools.ts';

const AGENT = '/usr/lib/ocf/resource.d/heartbeat/Filesystem';
const DEVICE = '/dev/vdb';
const DIRECTORY = '/srv/kolab';

/** How closely the cluster of the SAN template has its agent look at the filesystem. */
function levelOfDesign(): string {
  const folder = writeConfigs(templateDesign('san'));
  const cib = readFileSync(join(folder, 'cluster/cib.xml'), 'utf8');
  removeFolder(folder);
  return /<op id="p_fs_kolab-monitor[^]*?name="OCF_CHECK_LEVEL" value="(\d+)"[^]*?<\/op>/.exec(cib)?.[1] ?? '0';
}

/** What the real agent answers: 0 while all is well (ocf(7)). */
async function look(lab: Lab, level: string): Promise<number> {
  const settings = [
    'OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=p_fs_kolab OCF_RESKEY_CRM_meta_interval=20000',
    `OCF_RESKEY_device=${DEVICE} OCF_RESKEY_directory=${DIRECTORY} OCF_RESKEY_fstype=xfs OCF_CHECK_LEVEL=${level}`,
  ];
  return (await lab.run('n1', `env ${settings.join(' ')} ${AGENT} monitor`)).code;
}

describe.skipIf(!hasTools('unshare', 'nsenter', 'mkfs.xfs', 'cibadmin', AGENT))('the cluster notices', () => {
  test('that a mounted filesystem has lost its storage', async () => {
    const level = levelOfDesign();
    const lab = await openLab();
    try {
      await lab.add('n1', '10.77.0.11', '');
      await lab.addDisk('n1', DEVICE);
      const made = await lab.run(
        'n1',
        `mkfs.xfs -q ${DEVICE} && mkdir -p ${DIRECTORY} && mount ${DEVICE} ${DIRECTORY}`,
      );
      expect(made).toEqual({ code: 0, output: '' });
      expect(await look(lab, level)).toBe(0);
      await lab.loseDisk('n1', DEVICE);
      expect(await look(lab, '0'), 'it is still mounted').toBe(0);
      expect(await look(lab, level)).not.toBe(0);
    } finally {
      await lab.close();
    }
  });

  test.each(['xfs', 'ext4'])('that %s has shut down, but not that it is full', async (type) => {
    const folder = writeConfigs(templateDesign('drbd-single-primary'));
    const [script, cib] = ['hosts/alice/etc/systemd/system/quorate-filesystems.sh', 'cluster/cib.xml'].map((path) =>
      readFileSync(join(folder, path), 'utf8'),
    );
    removeFolder(folder);
    const lab = await openLab();
    const stubs = 'systemctl() { :; }; crm_node() { echo alice; }; crm_resource() { echo "$*"; }';
    const after = (command) =>
      lab.run(
        'n1',
        `{ ${command}; } >/dev/null 2>&1; CIB_file=/run/cib.xml bash -c ${quoteShell(`${stubs}\n${script}`)}`,
      );
    try {
      await lab.add('n1', '10.77.0.11', '');
      await lab.addDisk('n1', DEVICE);
      const mount = `mkfs.${type} -q ${DEVICE} && mkdir -p ${DIRECTORY} && mount ${DEVICE} ${DIRECTORY}`;
      expect((await lab.run('n1', `${mount} && printf %s ${quoteShell(cib)} >/run/cib.xml`)).code).toBe(0);
      const fill = `for size in 256M 64M 16M 1M 4K; do while fallocate -l $size ${DIRECTORY}/$((++n)); do :; done; done`;
      expect(await after(fill)).toEqual({ code: 0, output: '' });
      const { output } = await after(`xfs_io -x -c shutdown ${DIRECTORY}`);
      expect(output).toMatch(/has failed: .*\n--fail --resource p_fs_kolab --node alice$/m);
    } finally {
      await lab.close();
    }
  });
});

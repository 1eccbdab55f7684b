import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openLab, type Lab } from '../lab/lab.ts';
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

describe.skipIf(!hasTools('unshare', 'nsenter', 'mkfs.xfs', AGENT))('the cluster notices', () => {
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
});

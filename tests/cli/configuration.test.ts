import { symlinkSync } from 'node:fs';
import { expect } from 'vitest';
import { FORMAT_SAMPLES, RUNNING_CLUSTER } from '../import/formatSamples.ts';
import { test } from './quorate.ts';

test('quorate plan prints the steps, writes their folder, and refuses a target with new errors', async ({
  folder,
  quorate,
}) => {
  const filesWith = (crm: string) => ({
    'r0.res': FORMAT_SAMPLES.drbd,
    'corosync.conf': FORMAT_SAMPLES.corosync,
    'crm.txt': crm,
  });
  folder.writeAll('before', filesWith(FORMAT_SAMPLES.crmsh));
  folder.writeAll('after', filesWith(FORMAT_SAMPLES.crmsh.replace('stickiness=200', 'stickiness=500')));
  folder.writeAll('broken', filesWith(FORMAT_SAMPLES.crmsh.replace('Mandatory:', 'Optional:')));
  expect(await quorate('plan before before')).toMatchObject({
    status: 0,
    out: expect.stringContaining('No changes.'),
  });
  const planned = await quorate('plan before after --format json -o plan');
  expect(JSON.parse(planned.out).steps).toMatchObject([{ impact: 'none', hosts: ['oak'] }]);
  expect(folder.read('plan/plan.json')).toBe(planned.out);
  expect(folder.sh('plan/apply.sh --help')).toMatchObject({ status: 0, err: '' });
  expect(await quorate('plan before broken')).toMatchObject({
    status: 1,
    out: '',
    err: expect.stringContaining('cluster/order-missing'),
  });
  expect((await quorate('plan before')).status).toBe(2);
});

test('the command follows no link out of a folder, and asks for unknown values before a bundle', async ({
  folder,
  quorate,
}) => {
  folder.writeAll('files', { 'r0.res': FORMAT_SAMPLES.drbd });
  folder.write('outside.conf', FORMAT_SAMPLES.corosync);
  symlinkSync('../outside.conf', folder.path('files/corosync.conf'));
  expect((await quorate('import files -o design.json')).err).toContain('files/corosync.conf: skipped');
  expect(folder.read('design.json')).not.toContain('forest');
  expect(await quorate('bundle design.json -o bundle')).toMatchObject({
    status: 2,
    err: expect.stringContaining('“Subnet” of network replication'),
  });
  expect((await quorate('import --collect-script')).out).toMatch(/^#!\/bin\/sh\n/);
});

test('quorate diff names the files that it could not compare', async ({ folder, quorate }) => {
  folder.writeAll('before', RUNNING_CLUSTER);
  folder.writeAll('after', { ...RUNNING_CLUSTER, 'dlm.conf': 'enable_fencing=0\n' });
  expect((await quorate('diff before after')).err).toContain('after/dlm.conf: Not compared');
});

test('simulate, analyze and document start with an imported fault, unless it is repaired', async ({
  folder,
  quorate,
}) => {
  const status =
    'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm role:Secondary\n    peer-disk:Inconsistent\n';
  folder.writeAll('files', { ...RUNNING_CLUSTER, status });
  await quorate('import files -o a.quorate.json');
  const resultsWith = async (option: string) => {
    await quorate(`document a.quorate.json --sections summary -o a.md ${option}`);
    return [
      (await quorate(`simulate a.quorate.json --fail oak ${option}`)).out.includes('elm is promoted'),
      /Single points of failure: oak/.test((await quorate(`analyze a.quorate.json --order 1 ${option}`)).out),
      folder.read('a.md').includes('the failure of any one server'),
      folder.read('a.md').includes('is Inconsistent on elm'),
      folder.read('a-figure-1.svg').includes('>inconsistent<'),
    ];
  };
  expect(await resultsWith('')).toEqual([false, true, false, true, true]);
  expect(await resultsWith('--repaired')).toEqual([true, false, true, false, false]);
});

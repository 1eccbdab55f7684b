import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { removeSecrets } from '../../src/secrets/removeSecrets.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { FORMAT_SAMPLES } from '../import/formatSamples.ts';
import {
  allPlantedParameters,
  CARRIERS,
  FILTERED_LINES,
  MARK,
  ORDINARY_LINES,
  plantedHostFiles,
} from '../import/plantedSecrets.ts';
import { importFiles } from '../import/runningCluster.ts';
import { hasTools } from './hasTools.ts';
import { generate } from '../support/generate.ts';

const SCRIPT = join(import.meta.dirname, '../../src/import/config/collect.sh');

/** Runs the script on a host that has only these files, and commands with these outputs. */
function collect(files: Record<string, string>, outputs: Record<string, string> = {}, awk = 'awk'): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-'));
  try {
    const write = (path: string, text: string): void => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: 0o755 });
    };
    for (const [path, text] of Object.entries(files)) write(path, text);
    for (const [name, text] of Object.entries({ uname: 'oak', ...outputs }))
      write(`bin/${name}`, `#!/bin/sh\ncat <<'END'\n${text}\nEND\n`);
    for (const [name, program] of Object.entries({ cat: 'cat', timeout: 'timeout', awk }))
      symlinkSync(`/usr/bin/${program}`, join(root, 'bin', name));
    const script = readFileSync(SCRIPT, 'utf8').replaceAll(/ \/(etc|var)\//g, ` ${root}/$1/`);
    return execFileSync('/bin/sh', ['-c', script], { env: { PATH: join(root, 'bin') }, encoding: 'utf8' });
  } finally {
    rmSync(root, { recursive: true });
  }
}

test('the output of the collection script imports, and has no secrets', () => {
  const output = collect(
    {
      'etc/drbd.d/r0.res': FORMAT_SAMPLES.drbd,
      'etc/corosync/corosync.conf': FORMAT_SAMPLES.corosync
        .replace('version: 2', 'version: 2\n  key: hunter2')
        .trimEnd(),
      'etc/fstab': '//files/a /mnt/a cifs user=me,pass=hunter2 0 0\n//files/b /mnt/b cifs password="hunter2" 0 0\n',
      'etc/drbd-reactor.d/other.toml':
        '[[promoter]]\n[promoter.resources.other]\nstart = ["ocf:heartbeat:mysql db test_passwd=\\"x hunter2\\" user=me"]\n',
      'etc/os-release': FORMAT_SAMPLES['os-release'],
    },
    { cibadmin: FORMAT_SAMPLES.cib, lsblk: FORMAT_SAMPLES.lsblk, ip: FORMAT_SAMPLES.addresses },
  );
  expect(output).not.toMatch(/tiger lily|hunter2/);
  const { design, files } = importFiles({ 'oak.txt': output });
  expect(files[0]?.formats).toHaveLength(8);
  expect(design.targetOs).toBe('el-9');
  expect(elementsOf(design, 'server').map(({ hostName }) => hostName)).toEqual(['oak', 'elm']);
  expect(elementsOf(design, 'disk')[0]).toMatchObject({ device: '/dev/vg0/r0', size: 536_870_912_000 });
});

test('the script collects the status of the cluster, of DRBD and of each SBD disk', () => {
  const output = collect(
    { 'etc/drbd.d/r0.res': FORMAT_SAMPLES.drbd, 'etc/sysconfig/sbd': 'SBD_DEVICE="/dev/sdx;/dev/sdy" # two disks\n' },
    {
      cibadmin: FORMAT_SAMPLES.cib,
      crm_mon: FORMAT_SAMPLES['crm-mon'],
      drbdsetup: FORMAT_SAMPLES['drbd-status'],
      sbd: FORMAT_SAMPLES['sbd-dump'],
    },
  );
  expect(output.match(/sbd -d .* dump/g)).toEqual(['sbd -d /dev/sdx dump', 'sbd -d /dev/sdy dump']);
  const { design, files } = importFiles({ 'oak.txt': output });
  expect(files[0]?.formats).toEqual(expect.arrayContaining(['pcs status or crm_mon', 'drbdadm status', 'sbd dump']));
  expect(elementsOf(design, 'drbd-replica').map(({ role }) => role)).toEqual(['secondary', 'primary']);
});

// Debian has mawk, and RHEL and SLES have gawk.
describe.skipIf(!hasTools('mawk', 'gawk')).each(['mawk', 'gawk'])('with %s, the script', (awk) => {
  const filtered = (text: string): string => collect({}, { cibadmin: text }, awk).replace(/^.*\n/, '').trimEnd();

  test('keeps ordinary values', () => {
    for (const line of ORDINARY_LINES) expect(filtered(line)).toBe(line);
  });

  test('removes only the secret of a line', () => {
    for (const [line, left] of FILTERED_LINES) expect(filtered(line)).toBe(left);
  });

  test('removes planted secrets from every format, exactly as the import does', async () => {
    await fc.assert(
      fc.property(allPlantedParameters, plantedHostFiles, (parameters, hostFiles) => {
        const files = [hostFiles, ...Object.values(CARRIERS).map((carry) => carry(parameters))];
        const text = files.flatMap((some) => Object.values(some)).join('\n');
        const output = filtered(text);
        expect(output.split('\n').filter((line) => line.includes(MARK))).toEqual([]);
        expect(output).toBe(removeSecrets(text).text.trimEnd());
      }),
      { numRuns: 5, endOnFailure: true },
    );
  });

  test('treats any mix of names and punctuation as the import does', () => {
    const names = 'password --token key user auth mysql -p -u a 80 shared-secret ocf: <nvpair name value // @ :';
    const piece = fc.constantFrom(...names.split(' '), ...'====    ""\'\',;&%\\{#/'.split(''), '&quot;', '\\"', '/>');
    const lines = generate(fc.array(piece, { minLength: 4, maxLength: 24, size: 'max' }), 3_000);
    const text = lines.map((pieces) => `${pieces.join('')}.\n</>`).join('\n');
    expect(filtered(text).split('\n')).toEqual(removeSecrets(text).text.split('\n'));
  });
});

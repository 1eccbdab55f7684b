import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { elementsOf } from '../import/findingsOf.ts';
import { FORMAT_SAMPLES } from '../import/formatSamples.ts';
import { importFiles } from '../import/runningCluster.ts';

const SCRIPT = join(import.meta.dirname, '../../src/import/config/collect.sh');

test('the output of the collection script imports, and has no secrets', () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  // The script sees only these files and commands. Those that a host lacks are skipped.
  write('etc/drbd.d/r0.res', FORMAT_SAMPLES.drbd);
  write('etc/corosync/corosync.conf', FORMAT_SAMPLES.corosync.trimEnd());
  write('etc/fstab', '//files/a /mnt/a cifs user=me,pass=hunter2 0 0\n//files/b /mnt/b cifs password="hunter2" 0 0\n');
  write(
    'etc/drbd-reactor.d/other.toml',
    '[[promoter]]\n[promoter.resources.other]\nstart = ["ocf:heartbeat:mysql db test_passwd=\\"x hunter2\\" user=me"]\n',
  );
  write('etc/os-release', FORMAT_SAMPLES['os-release']);
  const cib = FORMAT_SAMPLES.cib.replace(/\n +name=/, ' name=');
  const outputs = { uname: 'oak', cibadmin: cib, lsblk: FORMAT_SAMPLES.lsblk, ip: FORMAT_SAMPLES.addresses };
  for (const [name, text] of Object.entries(outputs)) write(`bin/${name}`, `#!/bin/sh\ncat <<'END'\n${text}\nEND\n`);
  for (const name of ['cat', 'sed', 'timeout']) symlinkSync(`/usr/bin/${name}`, join(root, 'bin', name));
  const script = readFileSync(SCRIPT, 'utf8').replaceAll(/ \/(etc|var)\//g, ` ${root}/$1/`);
  const output = execFileSync('/bin/sh', ['-c', script], { env: { PATH: join(root, 'bin') }, encoding: 'utf8' });
  expect(output).not.toMatch(/tiger lily|hunter2/);
  const { design, files } = importFiles({ 'oak.txt': output });
  expect(files[0]?.formats).toHaveLength(8);
  expect(design.targetOs).toBe('el-9');
  expect(elementsOf(design, 'server').map(({ hostName }) => hostName)).toEqual(['oak', 'elm']);
  expect(elementsOf(design, 'disk')[0]).toMatchObject({ device: '/dev/vg0/r0', size: 536_870_912_000 });
});

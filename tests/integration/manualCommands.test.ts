// Runs every shell command of the README, the user guide and the reference of the command.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { RUNNING_CLUSTER } from '../import/formatSamples.ts';
import { template, test } from '../cli/quorate.ts';
import { CLI, type Folder } from '../support/folder.ts';
import { hasTools } from './hasTools.ts';
import { isFull } from '../support/full.ts';

const PAGES = [
  'README.md',
  'docs/reference/cli.md',
  ...readdirSync('docs/guide').flatMap((name) => (name.endsWith('.md') ? `docs/guide/${name}` : [])),
];

/** The commands that need more than a folder, each with the test that runs it and a text that this test contains. */
const RUN_ELSEWHERE: readonly (readonly [command: RegExp, file: string, text: string])[] = [
  [/^npm test$/, '.ci/run', 'npm test'],
  [/^npm install (--save-dev )?\.\/quorate-\*\.tgz$/, 'e2e/package.spec.ts', 'npm pack'],
  [/^CONFIRM=\w+ runbook\/30-storage\.sh$/, 'tests/integration/glusterRunbook.test.ts', "'30-storage.sh', confirm"],
  [/^CONFIRM=full-drill runbook\/90-failover-drill\.sh --full$/, 'tests/bundle/fullDrill.test.ts', '--full'],
];

/** Arguments of `unshare`. In a network namespace, the port is free and nothing else can connect. */
const OWN_NETWORK = ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];

function commandsIn(page: string): string[] {
  return [...readFileSync(page, 'utf8').matchAll(/^ *(?:```sh\n([^]*?)^ *```|- run: (.*))/gm)].flatMap(
    ([, block, step]) =>
      (block ?? step!)
        .replaceAll('&&\n', '&& ')
        .split('\n')
        .map((line) => line.replace(/\s#.*/, '').trim())
        .filter(Boolean),
  );
}

/** The files that the pages expect the reader to have. */
function prepare(folder: Folder): void {
  const designs = {
    cluster: 'drbd-single-primary',
    design: 'nas',
    drbd: 'postgresql-drbd',
    gluster: 'glusterfs',
    'designs/one': 'san',
  };
  const files = {
    ...Object.fromEntries(Object.entries(designs).map(([name, id]) => [`${name}.quorate.json`, template(id)])),
    ...Object.fromEntries(Object.entries(RUNNING_CLUSTER).map(([name, text]) => [`collected/${name}`, text])),
    'etc/drbd.d/r0.res': RUNNING_CLUSTER['r0.res']!,
    'etc/corosync/corosync.conf': RUNNING_CLUSTER['corosync.conf']!,
    'look.json': '{ "base": "modern", "font": "Arial" }',
    'docs/index.md': '',
  };
  folder.writeAll('.', files);
}

/** Starts a server in a process group of its own, and stops the group once the server is ready. */
async function expectToServe(program: string, args: readonly string[], cwd: string): Promise<void> {
  const server = spawn(program, args, { cwd, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(server, 'exit');
  let last = '';
  for await (last of createInterface(server.stdout)) if (last.startsWith('Quorate is ready')) break;
  if (server.exitCode === null) process.kill(-server.pid!);
  await exited;
  expect(last).toMatch(/^Quorate is ready at http:/);
}

for (const page of PAGES.filter((one) => commandsIn(one).length > 0)) {
  test.skipIf(!hasTools('unshare', 'ip'))(`the commands of ${page} work`, async ({ folder, quorate }) => {
    prepare(folder);
    await quorate('import --collect-script -o quorate-collect.sh');
    for (const command of commandsIn(page)) {
      const [, file, text] = RUN_ELSEWHERE.find(([pattern]) => pattern.test(command)) ?? [];
      if (file !== undefined) expect(readFileSync(file, 'utf8'), command).toContain(text);
      else if (command === 'npm start') await expectToServe('unshare', [...OWN_NETWORK, 'npm', 'start'], resolve('.'));
      else if (command.startsWith('quorate serve'))
        await expectToServe(
          'unshare',
          [...OWN_NETWORK, process.execPath, CLI, ...command.split(' ').slice(1)],
          folder.root,
        );
      else {
        const line = command.replaceAll('npx quorate', 'quorate').replaceAll(' /etc/', ' etc/');
        const [, words] = /^quorate ([\w ,./=-]+)$/.exec(line) ?? [];
        const { status, err } = words ? await quorate(words) : folder.sh(`set -o pipefail; ${line}`);
        // The example compares two different designs.
        expect(status, `${command}\n${err}`).toBe(/diff \S+ running/.test(command) ? 1 : 0);
      }
    }
  });
}

if (isFull)
  test('npm start installs, builds and serves a fresh clone', async ({ folder }) => {
    expect(folder.sh(`git clone --quiet "${resolve('.')}" .`)).toMatchObject({ status: 0 });
    await expectToServe('npm', ['start', '--', '--port', '0'], folder.root);
  });

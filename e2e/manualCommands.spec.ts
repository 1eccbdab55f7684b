// Runs every shell command of the README, the user guide and the reference of the command.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect } from '@playwright/test';
import { RUNNING_CLUSTER } from '../tests/import/formatSamples.ts';
import { noteSkip } from '../tests/support/skips.ts';
import { CLI, template, test, type Folder } from './cli.ts';

const PAGES = [
  'README.md',
  'docs/reference/cli.md',
  ...readdirSync('docs/guide').flatMap((name) => (name.endsWith('.md') ? `docs/guide/${name}` : [])),
];

/** The commands that need more than a folder, each with the test that runs it and a text that this test contains. */
const RUN_ELSEWHERE: readonly (readonly [command: RegExp, file: string, text: string])[] = [
  [/^npm test$/, '.ci/run', 'npm test'],
  [/^npm start$/, 'e2e/manualCommands.spec.ts', 'npm start'],
  [/^npm install (--save-dev )?\.\/quorate-\*\.tgz$/, 'e2e/package.spec.ts', 'npm pack'],
  [/^CONFIRM=\w+ runbook\/30-storage\.sh$/, 'tests/integration/glusterRunbook.test.ts', "'30-storage.sh', confirm"],
];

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
    'docs/index.md': '',
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(folder.path(name)), { recursive: true });
    folder.write(name, text);
  }
  folder.sh('quorate import --collect-script > quorate-collect.sh');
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
  test(`the commands of ${page} work`, async ({ folder }) => {
    test.setTimeout(300_000);
    const lacksNamespace =
      commandsIn(page).some((command) => command.startsWith('quorate serve')) &&
      spawnSync('unshare', ['--map-root-user', '--net', 'ip', 'link']).status !== 0;
    if (lacksNamespace)
      noteSkip('The test of `quorate serve` in the manual needs Linux with user namespaces, and `ip`.');
    test.skip(lacksNamespace);
    prepare(folder);
    for (const command of commandsIn(page)) {
      const [, file, text] = RUN_ELSEWHERE.find(([pattern]) => pattern.test(command)) ?? [];
      if (file !== undefined) expect(readFileSync(file, 'utf8'), command).toContain(text);
      else if (command.startsWith('quorate serve')) {
        // In a network namespace, the port is free and nothing else can connect.
        const args = [
          '--map-root-user',
          '--net',
          'sh',
          '-c',
          'ip link set lo up && exec "$@"',
          'sh',
          process.execPath,
          CLI,
        ];
        await expectToServe('unshare', [...args, ...command.split(' ').slice(1)], folder.root);
      } else {
        const { status, err } = folder.sh(
          `set -o pipefail; ${command.replaceAll('npx quorate', 'quorate').replaceAll(' /etc/', ' etc/')}`,
        );
        // The example compares two different designs.
        expect(status, `${command}\n${err}`).toBe(/diff \S+ running/.test(command) ? 1 : 0);
      }
    }
  });
}

test('npm start installs, builds and serves a fresh clone', async ({ folder }) => {
  test.setTimeout(900_000);
  expect(folder.sh(`git clone --quiet "${resolve('.')}" .`)).toMatchObject({ status: 0 });
  await expectToServe('npm', ['start', '--', '--port', '0'], folder.root);
});

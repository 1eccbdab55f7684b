import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

/** Runs the setup script in a checkout without packages. The npm there only records its arguments. */
function setUp(oldestNode: string) {
  const checkout = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(checkout, { recursive: true }));
  cpSync(join(import.meta.dirname, '../../scripts'), join(checkout, 'scripts'), { recursive: true });
  writeFileSync(join(checkout, 'package.json'), JSON.stringify({ engines: { node: `>=${oldestNode}` } }));
  writeFileSync(join(checkout, 'calls'), '');
  writeFileSync(
    join(checkout, 'npm.cjs'),
    `require('node:fs').writeFileSync('calls', process.argv.slice(2).join(' '));`,
  );
  const { status, stderr } = spawnSync(process.execPath, ['scripts/setup.mjs'], {
    cwd: checkout,
    env: { ...process.env, npm_execpath: join(checkout, 'npm.cjs') },
    encoding: 'utf8',
  });
  return { status, stderr, npm: readFileSync(join(checkout, 'calls'), 'utf8') };
}

test.each(['9.99', process.versions.node])('if Node.js %s suffices, the build tools are installed', (oldest) => {
  expect(setUp(oldest)).toMatchObject({ status: 0, npm: expect.stringMatching(/^ci .*--include=dev/) });
});

test('an old Node.js is refused before anything is installed', () => {
  expect(setUp('100.1')).toEqual({
    status: 1,
    stderr: `Quorate needs Node.js 100.1 or newer, but this is ${process.versions.node}.\n`,
    npm: '',
  });
});

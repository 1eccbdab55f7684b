import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';

const PROJECT = join(import.meta.dirname, '../..');
/** The files on data loss, storage and compatibility. */
const ALWAYS_RUN = 'backup compatibility dataLoss designs files persistence safeWrites storage tabs versions'.split(
  ' ',
);

async function listTests(env: Readonly<Record<string, string>>): Promise<string[]> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['node_modules/@playwright/test/cli.js', 'test', '--list', '--reporter=list'],
    { cwd: PROJECT, env: { PATH: process.env['PATH'], FORCE_COLOR: '0', ...env } },
  );
  return stdout.split('\n').flatMap((line) => (line.includes(' › ') ? line.trim() : []));
}

let [inDefault, remaining, all]: string[][] = [];
beforeAll(async () => {
  inDefault = await listTests({});
  remaining = await listTests({ QUORATE_REMAINING: 'true' });
  all = await listTests({ QUORATE_FULL: 'true' });
}, 300_000);

test('the two parts of .ci/run have each browser test exactly once', () => {
  expect([...inDefault!, ...remaining!].sort()).toEqual(all!.toSorted());
});

test.each(ALWAYS_RUN)('npm test has every test of %s.spec.ts', (name) => {
  const inFile = (title: string): boolean => title.startsWith(`${name}.spec.ts:`);
  expect(inDefault!.filter(inFile)).not.toEqual([]);
  expect(inDefault!.filter(inFile)).toEqual(all!.filter(inFile));
});

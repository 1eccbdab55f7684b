import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { templateDesign } from '../../support/drbdVariants.ts';
import { removeFolder, writeConfigs } from '../bundleFolder.ts';
import { ENVIRONMENT, hasTools } from '../hasTools.ts';

test.skipIf(!hasTools('crm_resource'))('the services of a group are held and released without a warning', () => {
  const folder = writeConfigs(templateDesign('drbd-single-primary'));
  onTestFinished(() => {
    removeFolder(folder);
  });
  const cib = join(folder, 'cluster/cib.xml');
  const run = (script: string, option: string): string => {
    const lines = readFileSync(join(folder, 'runbook', script), 'utf8').split('\n');
    const commands = lines.filter((line) => /^ *(CIB_file=\S+ )?crm_resource /.test(line) && line.includes(option));
    const env = { ...ENVIRONMENT, cib, CIB_file: cib };
    return spawnSync('bash', ['-ec', `exec 2>&1\n${commands.join('\n')}`], { env, encoding: 'utf8' }).stdout;
  };
  const held = (): number => readFileSync(cib, 'utf8').split('name="target-role"').length - 1;

  // Five services and their ten data directories.
  expect(run('40-cluster.sh', '--set-parameter target-role')).toMatch(/^(Set 'p_\w+' option: .*\n){15}$/);
  expect(held()).toBe(15);
  expect(run('70-clients.sh', '--delete-parameter target-role')).toMatch(/^(Deleted 'p_\w+' option: .*\n){15}$/);
  expect(held()).toBe(0);
});

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { templateDesign } from '../../support/drbdVariants.ts';
import { unwrapped } from '../../support/runbookText.ts';
import { removeFolder, writeConfigs } from '../bundleFolder.ts';
import { ENVIRONMENT, hasTools } from '../hasTools.ts';

test.skipIf(!hasTools('crm_resource'))('the services of a group are held and released without a warning', () => {
  const folder = writeConfigs(templateDesign('drbd-single-primary'));
  onTestFinished(() => {
    removeFolder(folder);
  });
  const cib = join(folder, 'cluster/cib.xml');
  const run = (script: string, call: RegExp): string => {
    const calls = unwrapped(readFileSync(join(folder, 'runbook', script), 'utf8')).match(call) ?? [];
    const commands = [`. ${folder}/runbook/lib.sh`, `CIB_DRAFT=${cib}`, ...calls];
    const env = { ...ENVIRONMENT, CIB_file: cib };
    return spawnSync('bash', ['-ec', `exec 2>&1\n${commands.join('\n')}`], { env, encoding: 'utf8' }).stdout;
  };
  const held = (): number => readFileSync(cib, 'utf8').split('name="target-role"').length - 1;

  // Five services and their ten data directories.
  expect(run('40-cluster.sh', /keep_stopped p_[\w -]+/g)).toMatch(/^(Set 'p_\w+' option: .*\n){15}$/);
  expect(held()).toBe(15);
  expect(run('70-clients.sh', /release p_[\w -]+/g)).toMatch(/^(Deleted 'p_\w+' option: .*\n){15}$/);
  expect(held()).toBe(0);
});

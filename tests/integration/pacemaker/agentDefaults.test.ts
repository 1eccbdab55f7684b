import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSeconds } from '../../../src/formats/pacemaker/agents.ts';
import { lastOptionValue, printAgent } from '../../../src/formats/pacemaker/cib.ts';
import { readConfig } from '../../../src/import/config/readConfig.ts';
import { withFolder } from '../../support/writeBundle.ts';
import { ENVIRONMENT, hasTools } from '../hasTools.ts';

const COMMANDS = [
  'resource create locks controld',
  'resource create link ping host_list=192.0.2.254 --no-default-ops',
  'resource create vip ipaddr2 ip=192.0.2.10 op monitor timeout=7s start timeout=3s',
  'resource create fs Filesystem device=/dev/drbd0 directory=/srv fstype=xfs',
  'resource create data ocf:linbit:drbd drbd_resource=r0',
];

function resourcesIn(text: string) {
  const [{ content }] = readConfig([{ name: 'input', text }]).value.documents;
  return content.resources.map(({ id, agent, operations }) => ({
    id,
    agent: printAgent(agent),
    operations: operations
      // Only some versions of pcs add these.
      .filter(({ name }) => !name.startsWith('reload'))
      .map(({ name, settings }) =>
        [name, ...['interval', 'timeout'].map((one) => readSeconds(lastOptionValue(settings, one) ?? '0'))].join(' '),
      )
      .toSorted(),
  }));
}

test.runIf(hasTools('pcs', 'cibadmin'))('commands give the agents and operations that pcs writes', () => {
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { env: ENVIRONMENT, stdio: 'pipe' });
  const written = withFolder((folder) => {
    const file = join(folder, 'cib.xml');
    writeFileSync(file, run('cibadmin', '--empty'));
    for (const command of COMMANDS) run('pcs', '-f', file, ...command.split(' '));
    return readFileSync(file, 'utf8');
  });
  expect(resourcesIn(COMMANDS.map((command) => `pcs ${command}`).join('\n'))).toEqual(resourcesIn(written));
});

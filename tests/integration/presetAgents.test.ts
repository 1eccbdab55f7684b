import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { SERVICE_ROLES } from '../../src/kinds/common/model/presets/servicePresets.ts';
import { workloadOf } from '../../src/kinds/common/model/presets/workload.ts';
import { workloadSteps } from '../../src/kinds/common/generate/runbook/services/workloadSteps.ts';
import { change } from '../rules/designs.ts';
import { agentDesign } from '../variants/workloadVariants.ts';
import { hasTools } from './hasTools.ts';

const withAgents = SERVICE_ROLES.map((role) => workloadOf({ role }, 'debian-12')).filter(({ agent }) => agent);
const isSkipped = !hasTools('crm_resource');

test.skipIf(isSkipped).each(withAgents)(
  'the preset parameters of $agent match its metadata',
  ({ agent, parameters }) => {
    const { stdout } = spawnSync('crm_resource', ['--show-metadata', agent ?? ''], { encoding: 'utf8' });
    const known = [...stdout.matchAll(/<parameter name="([^"]+)"([^>]*)>/g)];
    const required = known.filter(([, , rest]) => rest?.includes('required="1"')).map(([, name]) => name);
    expect(known.map(([, name]) => name)).toEqual(expect.arrayContaining(Object.keys(parameters)));
    expect(Object.keys(parameters)).toEqual(expect.arrayContaining(required));
  },
);

/** What the runbook's check of the agent reports on this host. */
function complaintOf(design: Design): string {
  const step = workloadSteps(engine.analyze(design).view).find(({ stage }) => stage === 'service-installed');
  const script = `fail() { echo "$1"; exit 1; }\n${step?.run}\necho passed`;
  return spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout.trim();
}

test.skipIf(isSkipped).each([
  [{}, 'passed'],
  [
    { parameters: [{ name: 'pgdat', value: '/srv' }] },
    'ocf:heartbeat:pgsql has no parameter pgdat. Correct it in the design',
  ],
  [{ agent: 'ocf:heartbeat:postgres' }, 'the agent ocf:heartbeat:postgres is not installed'],
])('the runbook checks the agent of a service with %j', (fields, complaint) => {
  expect(complaintOf(change(agentDesign, { 'service-postgresql': fields })())).toBe(complaint);
});

import { expect, test } from 'vitest';
import { afterEvent } from '../plan/faultPlan.ts';
import { labDesign } from '../plan/labDesign.ts';
import { planLab } from '../plan/planLab.ts';
import failover from './fixtures/failover.xml?raw';
import { probesOf } from './probes.ts';

test('the output of crm_mon during a real failover differs from the simulation only in the services that are not up yet', () => {
  const plan = planLab(labDesign({ source: 'drbd-single-primary', services: undefined, os: undefined }));
  const after = afterEvent(plan.analysis, { type: 'fail', elementId: 'server-alice' }).simulation;
  // The recorded cluster had no mounts of service directories.
  const rows = probesOf(plan)
    .filter(({ command, subject }) => command.startsWith('crm_mon') && !/^\/(etc|var)\//.test(subject))
    .map((probe) => `${probe.subject}: ${probe.predict(after)} / ${probe.read(failover)}`);
  expect(rows.toSorted()).toEqual([
    '/srv/kolab: bob / bob',
    'Address 192.0.2.10: bob / bob',
    'Database: bob / none',
    'IMAP: bob / none',
    'LDAP: bob / bob (starting)',
    'Online nodes: bob / bob',
    'SMTP: bob / none',
    'Web: bob / none',
    'kolab: bob (promoted) / bob (promoted)',
  ]);
});

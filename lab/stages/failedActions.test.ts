import { expect, test } from 'vitest';
import { afterEvent } from '../plan/faultPlan.ts';
import { labDesign } from '../plan/labDesign.ts';
import { planLab } from '../plan/planLab.ts';
import { FailedActions } from './failedActions.ts';

const plan = planLab(labDesign({ source: 'nas', services: undefined, os: undefined }));
const healthy = plan.analysis;
const without = (elementId) => afterEvent(healthy, { type: 'fail', elementId });
const status = (task, node, call = 1) =>
  `<pacemaker-result><failures><failure op_key="p_imap_${task}_0" node="${node}" exitstatus="error" call="${call}" task="${task}"/></failures></pacemaker-result>`;

test('a failure without a fault is reported, also after Pacemaker has forgotten it', () => {
  const actions = new FailedActions(plan);
  for (const xml of [status('monitor', 'kolab1'), status('monitor', 'kolab1'), '<pacemaker-result/>', undefined])
    expect(actions.check(xml, healthy, [healthy]).observed).toBe('monitor of p_imap on kolab1 (error)');
});

test('a kill explains failures on the killed node only', () => {
  const observed = (xml) => new FailedActions(plan).check(xml, healthy, [without('server-kolab1')]).observed;
  expect(observed(status('monitor', 'kolab1'))).toBe('none');
  expect(observed(status('start', 'kolab2'))).toBe('start of p_imap on kolab2 (error)');
});

test('a failure from the loss of the storage stays explained after the recovery, but a new one is not', () => {
  const [actions, cut] = [new FailedActions(plan), without('network-storage')];
  expect(actions.check(status('monitor', 'kolab1'), healthy, [cut]).observed).toBe('none');
  expect(actions.check(status('monitor', 'kolab1'), cut, [healthy]).observed).toBe('none');
  expect(actions.check(status('monitor', 'kolab1', 2), cut, [healthy]).observed).toContain('monitor');
});

test.each([
  ['monitor', 7, true, /^none$/],
  ['monitor', 7, false, /^monitor/],
  ['monitor', 1, true, /^monitor/],
  ['stop', 7, true, /^stop/],
])('a %s with the exit code %i, on a node that is joining: %s', (task, code, pending, observed) => {
  const xml = status(task, 'kolab1')
    .replace('<failures>', `<nodes><node name="kolab1" pending="${pending}"/></nodes>$&`)
    .replace(' call=', ` exitcode="${code}"$&`);
  expect(new FailedActions(plan).check(xml, without('server-kolab1'), [healthy]).observed).toMatch(observed);
});

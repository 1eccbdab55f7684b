import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { pingDesign } from '../variants/linkVariants.ts';
import { postgresqlDesign } from '../variants/workloadVariants.ts';

const fail = ['address-alice-client'];

test('without a monitor, clients lose the service, and a finding predicts it', () => {
  const { report } = simulateDesign(postgresqlDesign(), { fail });
  expect(report).toContain('PostgreSQL is running on alice');
  expect(report).toContain('Clients cannot reach PostgreSQL at 192.0.2.10 while alice is disconnected from client.');
  expect(engine.analyze(postgresqlDesign()).findings.map(({ ruleId }) => ruleId)).toContain(
    'common/link-not-monitored',
  );
});

test('with a monitor, the service moves without fencing', () => {
  const { report, fenced } = simulateDesign(pingDesign(), { fail });
  expect(report).toContain('PostgreSQL is running on bob.');
  expect(report).not.toContain('Clients cannot reach');
  expect(fenced).toEqual([]);
});

test('a monitored address runs only where its link monitor reports the network', () => {
  const address = engine.analyze(pingDesign()).managed.find(({ agent }) => agent.type === 'IPaddr2');
  expect(address).toMatchObject({ requiredAttribute: 'p_ping_client' });
});

import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { change } from '../rules/designs.ts';
import { postgresqlDesign } from '../variants/workloadVariants.ts';

const design = change(postgresqlDesign, {
  'cluster-postgres': { fencing: 'off', ringNetworkIds: ['network-replication'] },
  'drbd-pgdata': { fencing: 'dont-care' },
})();

test('in a split brain, the summary shows the service and the mount on both servers', () => {
  const { report } = simulateDesign(design, { fail: ['network-replication'] });
  expect(report).toContain('PostgreSQL is running on alice and bob at the same time (split brain).');
  expect(report).toContain('is mounted at /srv/pgdata on alice and bob; these servers write independently');
  expect(report).not.toContain('takes over');
});

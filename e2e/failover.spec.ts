import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './workbench.ts';

test('the master of a cross-link fails: the other server takes its volume, and the colors swap', async ({
  workbench,
}) => {
  await workbench.startFrom('DRBD, cross-link');
  await expect(workbench.drawn(/^Data Disk, 50 GiB, DRBD ldap, Primary, in alice/)).toBeVisible();
  await expect(workbench.drawn(/^Data Disk, 50 GiB, DRBD ldap, Secondary, in bob/)).toBeVisible();

  await workbench.openTab('Simulation');
  const panel = workbench.part(testIds.failure);
  await panel.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await panel.getByRole('button', { name: 'Simulate failure', exact: true }).click();

  await expect(workbench.failureSteps().filter({ hasText: 'bob fences alice' })).not.toHaveCount(0);
  await expect(workbench.failureSteps().filter({ hasText: 'bob is promoted for ldap' })).toHaveCount(1);
  await expect(workbench.failureSteps().filter({ hasText: /LDAP\? .*bob/ })).toHaveCount(1);
  await expect(workbench.drawn(/^Data Disk, 50 GiB, DRBD ldap, Primary, in bob/)).toBeVisible();
  await expect(workbench.drawn(/^Data Disk, 500 GiB, DRBD imap, Primary, in bob/)).toBeVisible();
  await expect(workbench.drawn(/^Data Disk, 50 GiB, DRBD ldap, offline, in alice/)).toBeVisible();

  await panel
    .getByRole('button', { name: /^Remove event/ })
    .first()
    .click();
  await expect(workbench.drawn(/^Data Disk, 50 GiB, DRBD ldap, Secondary, in bob/)).toBeVisible();
  await expect(workbench.failureSteps()).toHaveCount(0);
});

test('the slave of a pair fails: the master goes on, and the list says why', async ({ workbench }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Simulation');
  const panel = workbench.part(testIds.failure);
  await panel.getByLabel('Element to fail').selectOption({ label: 'bob' });
  await panel.getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(workbench.failureSteps().filter({ hasText: 'alice fences bob' })).not.toHaveCount(0);
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in alice/)).toBeVisible();
});

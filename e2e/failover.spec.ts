import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('the master of a cross-link fails: the other server takes its volume, and the colors swap @full', async ({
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
  await expect(workbench.failureSteps().filter({ hasText: /LDAP .*bob/ })).toHaveCount(1);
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

test('a simulation leads with what is down, in the panel and on the diagram', async ({ workbench, page }) => {
  await workbench.startFrom('Kolab on all of them');
  await workbench.openTab('Simulation');
  const panel = workbench.part(testIds.failure);
  const fail = async (label: string): Promise<void> => {
    await panel.getByLabel('Element to fail').selectOption({ label });
    await panel.getByRole('button', { name: 'Simulate failure', exact: true }).click();
    await expect(panel.getByRole('heading', { name: `${label} fails` })).toBeInViewport({ ratio: 1 });
  };
  const states = panel.getByRole('list', { name: 'State of the services' }).getByRole('listitem');
  const banner = workbench.part(testIds.outages);
  await fail('alice');
  await expect(states.filter({ hasText: 'unavailable' })).toHaveCount(0);
  await fail('GlusterFS Node 1');
  await fail('GlusterFS Node 2');
  await expect(states.first()).toHaveText('Web: unavailable');
  await expect(states.first()).toBeInViewport({ ratio: 1 });
  await expect(workbench.box(/^Web, Service/), 'its layer is hidden').toHaveCount(0);
  await expect(banner).toHaveText('Down: Web');
  const volumeId = await workbench
    .drawn(/^files, Volume/)
    .first()
    .getAttribute('data-element');
  await expect(page.locator(`[data-outage="${volumeId}"]`)).toBeVisible();
  await workbench.expectAccessible(testIds.diagram);

  await panel.getByRole('button', { name: 'Reset' }).click();
  await expect(banner).toHaveCount(0);
  await expect(page.locator('[data-outage]')).toHaveCount(0);
});

test('a takeover reads the same everywhere, and the buttons follow the selection', async ({ workbench }) => {
  await workbench.startFrom('DRBD pair with a recovery site');
  await workbench.openTab('Simulation');
  const panel = workbench.part(testIds.failure);
  const target = panel.getByLabel('Element to fail');
  const button = (name: string) => panel.getByRole('button', { name, exact: true });
  await target.selectOption({ label: 'Production' });
  await button('Simulate failure').click();
  await button('Take over').click();
  await expect(workbench.failureSteps().last()).toHaveText('PostgreSQL starts on charlie.');
  await expect(panel.getByRole('list', { name: 'State of the services' })).toHaveText('PostgreSQL: degraded');
  await expect(button('Go back')).toBeDisabled();
  await button('Recover').click();
  await button('Go back').click();
  await expect(workbench.failureSteps().last()).toHaveText('PostgreSQL starts on alice.');

  await workbench.clickCard(/^bob, /);
  await expect(target).toHaveValue('server-bob');
});

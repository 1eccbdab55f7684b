import { testIds } from '../src/app/ui/testIds.ts';
import { countActions } from './support/countActions.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test } from './support/workbench.ts';

test('a whole deployment goes from an empty page to SVG in at most 40 actions, and shows what the users lose @full', async ({
  workbench,
  page,
}) => {
  await workbench.startEmpty();
  const actions = await countActions(page);
  const { drop, link, box, pointOn } = sketcher(workbench);
  const choose = async (name: string | RegExp): Promise<void> => {
    await page.getByRole('menuitem', { name }).click();
    await workbench.diagramDrawn();
  };
  const act = async (target: string, name: string | RegExp): Promise<void> => {
    const { x, y } = await pointOn(target);
    await page.mouse.click(x, y, { button: 'right' });
    await choose(name);
  };

  await drop('box-users');
  await drop('box-firewall');
  await link('Users, Box', 'Firewall, Box');
  await drop('tier');
  await drop('service-haproxy', 'Tier, Tier');
  await drop('server', 'HAProxy tier, Tier');
  await link('Firewall, Box', 'HAProxy tier, Tier');
  await drop('tier');
  await drop('service-web', 'Tier, Tier');
  await drop('server', 'Web tier, Tier');
  await drop('server', 'Web tier, Tier');
  await link('HAProxy tier, Tier', 'Web tier, Tier');
  await drop('filer');
  await link('Web tier, Tier', 'NAS, NAS filer');
  await drop('cluster');
  for (const host of ['alice', 'bob']) {
    await drop('server', '[^,]*, Cluster');
    await drop('disk-data', `${host}, Server`);
  }
  await link('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
  await drop('service-postgresql', 'Data Disk, Disk in alice');
  await link('Web tier, Tier', 'PostgreSQL, Service');
  await drop('site');
  await drop('box-backup', 'site-1, Site');
  await link('NAS, NAS filer', 'Backup, Box');
  const svg = (await workbench.exportAs('SVG')).bytes.toString('utf8');
  expect(await actions()).toBeLessThanOrEqual(40);
  for (const text of ['Users', 'Firewall', 'HAProxy tier', 'Web tier', 'PostgreSQL', 'NAS', 'Backup'])
    expect(svg).toContain(`>${text}`);
  await page.keyboard.press('Escape');

  await act('web2, Server', 'Simulate failure');
  await expect(workbench.failureSteps().filter({ hasText: 'Web tier works with 2 of 3 members' })).toBeVisible();
  await expect(box('Users, Box')).not.toHaveAccessibleName(/unavailable/);
  await act('NAS, NAS filer', 'Simulate failure');
  await expect(
    workbench.failureSteps().filter({ hasText: 'The broken path is Users → Firewall → HAProxy tier → Web tier.' }),
  ).toBeVisible();
  await expect(box('Users, Box')).toHaveAccessibleName(/unavailable/);
});

test('boxes, frames, arrows and tiers work by keyboard, and axe finds nothing', async ({ workbench, page }) => {
  await workbench.startEmpty();
  const { box } = sketcher(workbench);
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
    await workbench.diagramDrawn();
  };
  const pick = async (start: string, key: string, target: string): Promise<void> => {
    await box(start).focus();
    await press(key);
    await expect(workbench.part(testIds.targets).getByLabel('Search targets')).toBeFocused();
    await page.keyboard.type(target);
    await press('Enter');
  };
  for (const item of ['box-users', 'box-firewall', 'box-backup']) {
    await workbench.palette(item).focus();
    await press('Enter');
  }
  await pick('Firewall, Box', 'Insert', 'Tier');
  await pick('Firewall tier, Tier', 'Insert', 'Firewall');
  await pick('Users, Box', 'Alt+l', 'Firewall tier');
  await pick('Firewall tier, Tier', 'Control+g', 'Frame');
  await pick('Frame, Frame', 'Alt+a', 'Backup');
  await workbench.part(testIds.inspector).getByLabel('Label').fill('logs');
  await workbench.part(testIds.inspector).getByLabel('Line style').selectOption('Dashed');
  await box('Firewall 2, Box in Firewall tier').focus();
  await press('Enter');
  await workbench.part(testIds.inspector).getByLabel('Stated availability').fill('99.95');
  await workbench.part(testIds.inspector).getByRole('radio', { name: 'Red' }).check();
  await expect(workbench.figure()).toContainText('99.95 % available');
  await expect(box('Firewall tier, Tier in Frame')).toBeVisible();
  await expect(workbench.figure().locator('[data-kind="arrow"]')).toHaveCount(2);
  await expect(workbench.figure()).toContainText('logs');
  await workbench.expectAccessibleInAllLooks('[data-test="inspector"]');
});

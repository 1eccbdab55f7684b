import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { countActions } from './support/countActions.ts';
import { dragTo, restOf } from './support/gestures.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test } from './support/workbench.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

/** Types over the selection, and counts the keys. */
function typist(workbench) {
  const type = async (text) => {
    await workbench.page.keyboard.type(`${text}\n`);
    await workbench.diagramDrawn();
    type.keys += text.length + 1;
  };
  type.keys = 0;
  return type;
}

test('typing names what was dropped, and a line is labeled, reattached and deleted', async ({ workbench, page }) => {
  await workbench.startEmpty();
  const [{ drop, link, box, pointOn }, type] = [sketcher(workbench), typist(workbench)];
  await drop('box-users');
  await drop('box-none');
  await type('NodeBalancer');
  const { x, y } = await pointOn(undefined);
  await page.mouse.dblclick(x, y);
  await type('Portal');
  await link('Users, Box', 'NodeBalancer, Box');
  await type('10 GbE');
  const line = workbench.figure().locator('[data-kind="arrow"]');
  await expect(line).toHaveAccessibleName('10 GbE, Users depends on NodeBalancer');
  const middle = await restOf(line.locator('path').first());
  await page.mouse.dblclick(middle.x, middle.y);
  await type('HTTPS 443');
  await dragTo(page, await restOf(page.locator('[data-line-end="1"]')), await pointOn('Portal, Box'));
  await expect(line).toHaveAccessibleName('HTTPS 443, Users depends on Portal');
  const moved = await restOf(page.locator('[data-line-end="0"]'));
  await page.mouse.click(moved.x, moved.y, { button: 'right' });
  await page.getByRole('menuitem', { name: 'Reverse the dependency' }).click();
  await expect(line).toHaveAccessibleName('HTTPS 443, Portal depends on Users');
  await page.keyboard.press('Delete');
  await expect(line).toHaveCount(0);
  for (const name of ['Users', 'Portal']) await expect(box(name)).toBeVisible();
});

test('the storage of a cluster changes in one previewed step, and no button moves', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^alice/);
  const button = (name) => workbench.part(testIds.inspector).getByRole('button', { name, exact: true });
  const places = [await button('Simulate failure').boundingBox(), await button('Delete').boundingBox()];
  await button('Simulate failure').click();
  expect([await button('Recover').boundingBox(), await button('Delete').boundingBox()]).toEqual(places);
  await button('Recover').click();
  await workbench.figure().getByText('20 GiB').first().dblclick();
  await page.keyboard.type('64 GiB\n');
  await expect(workbench.drawn(/^OS Disk, 64 GiB/)).toBeVisible();
  await workbench.drawn(/^Data Disk, .*in alice/).click();
  await button('Change storage to…').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('SAN', { exact: true }).click();
  await expect(dialog.getByRole('row', { name: /^Usable capacity/ })).toHaveText(/500 GiB†500 GiB†/);
  await expect(dialog.getByRole('row', { name: /^To buy: Data disk/ })).toHaveText(/20$/);
  for (const _ of ['once', 'twice']) await dialog.getByRole('button', { name: 'Save as another design' }).click();
  await expect(
    dialog.getByRole('status').filter({ hasText: /^Saved “.*SAN( option)?” in this browser/ }),
  ).toBeVisible();
  await workbench.expectAccessible();
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(workbench.figure()).toContainText('SAN Array');
  await workbench.part(testIds.undo).click();
  await expect(workbench.drawn(/^Data Disk, .*in alice/)).toBeVisible();
});

test('a pool of six goes from a sheet to the zip in at most 12 actions', async ({ workbench, page }) => {
  const rows = [1, 2, 3, 4, 5, 6].map(
    (n) => `gfs0${n}.dc.internal\tR${n % 3}\t172.20.12.7${n}\t172.20.250.7${n}\t/dev/sdb\t8 TB`,
  );
  await page.evaluate(
    (text) => navigator.clipboard.writeText(text),
    ['FQDN\tRack\tStorage IP\tBMC\tBrick device\tSize', ...rows].join('\n'),
  );
  const actions = await countActions(page);
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  await workbench.startEmpty();
  await press('Hosts');
  await expect(page.getByPlaceholder('Paste here')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+v');
  await expect(page.getByLabel(/^Column “BMC”/)).toBeVisible();
  await press('Apply changes');
  await press('Done');
  await workbench.palette('gluster-volume').click();
  await press('Download bundle…');
  const zip = await workbench.download(() => press('Download'));
  expect(await actions()).toBeLessThanOrEqual(12);
  const texts = Object.values(unzipSync(zip.bytes)).map((bytes) => strFromU8(bytes));
  expect(texts.join('')).toMatch(/volume create gv0 replica 3[^]{0,500}gfs06/);
});

test('Seafile takes at most 22 actions, names aside @full', async ({ workbench, page }) => {
  await workbench.startEmpty();
  const [{ drop, link }, type, actions] = [sketcher(workbench), typist(workbench), await countActions(page)];
  const stores = { 'MariaDB cluster': 'box-database', Memcached: 'box-none', 'S3 or Ceph': 'box-storage' };
  const things = {
    'Incoming traffic': 'box-internet',
    HAProxy: 'service-haproxy',
    'Background tasks': 'service-custom',
    Seafile: 'service-custom',
  };
  for (const [name, item] of Object.entries({ ...things, ...stores })) {
    await drop(item);
    await type(name);
  }
  await drop('tier', 'Seafile, Service');
  for (const item of ['server', 'server', 'service-nginx']) await drop(item, 'Seafile tier');
  await link('Incoming traffic', 'HAProxy, Service');
  await link('HAProxy, Service', 'Seafile tier');
  for (const user of ['Seafile tier', 'Background tasks'])
    for (const store of Object.keys(stores)) await link(user, store);
  await expect(workbench.figure().locator('[data-line^="needs-"]')).toHaveCount(8);
  const svg = (await workbench.exportAs('SVG')).bytes.toString('utf8');
  expect((await actions()) - type.keys).toBeLessThanOrEqual(22);
  for (const text of ['Seafile #3', 'nginx #3', 'Memcached']) expect(svg).toContain(`>${text}`);
});

test('Linode takes at most 32 actions, names aside @full', async ({ workbench, page }) => {
  await workbench.startEmpty();
  const [{ drop, link }, type, actions] = [sketcher(workbench), typist(workbench), await countActions(page)];
  await drop('box-users');
  await drop('box-none');
  await type('NodeBalancer');
  await link('Users', 'NodeBalancer');
  await type('HTTPS 443');
  for (const name of ['Web', 'Database']) {
    await drop(`service-${name.toLowerCase()}`);
    await drop('tier', `${name}, Service`);
    if (name === 'Database') await page.getByLabel('Works with').selectOption('majority');
    for (const item of ['server', 'server']) await drop(item, `${name} tier`);
  }
  await link('Database, Service', 'Database #2');
  await type('wsrep');
  await link('NodeBalancer', 'Web tier');
  await link('Web tier', 'Database tier');
  await drop('floating-address', 'Database tier');
  await type('Floating IP (keepalived)');
  await drop('gluster-volume', 'Web tier');
  const svg = (await workbench.exportAs('SVG')).bytes.toString('utf8');
  // The choice from a list takes two clicks.
  expect((await actions()) - type.keys + 2).toBeLessThanOrEqual(32);
  for (const text of ['HTTPS 443', 'wsrep', 'Floating IP', 'gluster3', 'web3', 'database3'])
    expect(svg).toContain(`>${text}`);
});

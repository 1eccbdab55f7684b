import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { countActions } from './support/countActions.ts';
import { restOf } from './support/gestures.ts';
import { PHONE } from './support/phone.ts';
import { expect, exportButton, test, type Workbench } from './support/workbench.ts';

test.use({ viewport: { width: 1280, height: 720 }, permissions: ['clipboard-read', 'clipboard-write'] });

/** Two hosts as a spreadsheet copies them. */
const SHEET = [
  'Host\tClient IP\tReplication IP\tRing IP\tIPMI\tData disk',
  'pg-east\t172.20.1.11\t172.20.2.11\t172.20.3.11\t172.20.9.11\t/dev/nvme1n1',
  'pg-west\t172.20.1.12\t172.20.2.12\t172.20.3.12\t172.20.9.12\t/dev/nvme1n1',
  '',
].join('\r\n');

/** Element ids such as `server-alice` do not change with a hostname, and are not configuration. */
const EXAMPLE = /(?<![-\w])(alice|bob)\b|\b192\.0\.2\.\d+|\b10\.[123]\.1\.\d+|\/dev\/vg0\/kolab|\/dev\/vdb/g;

const hosts = (page: Page): Locator => page.getByRole('dialog', { name: 'Hosts and addresses' });
const cell = (page: Page, name: string): Locator => hosts(page).getByRole('textbox', { name, exact: true });
const barButton = (page: Page, name: string): Locator =>
  page.getByRole('banner').getByRole('button', { name, exact: true });

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+v');
}

async function openHosts({ page }: Workbench): Promise<void> {
  await barButton(page, 'Hosts').click();
  await expect(hosts(page).getByRole('textbox').first()).toBeFocused();
}

for (const [route, buttons] of [
  ['the wizard', [/^Create with the wizard$/, /^Create$/]],
  ['a template @full', [/^DRBD, single-primary/]],
] as const) {
  test(`${route} leads to a bundle with the user's own values in at most 10 actions`, async ({ workbench, page }) => {
    const actions = await countActions(page);
    for (const name of buttons) await page.getByRole('button', { name }).click();
    await openHosts(workbench);
    await paste(page, SHEET);
    await expect(hosts(page)).toContainText(/[56] example values left in this table/);
    await hosts(page).getByRole('button', { name: 'Download bundle…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Download bundle' });
    // The sheet has no subnets, sizes or usernames.
    await dialog.getByRole('button', { name: 'Confirm all' }).click();
    const zip = await workbench.download(() => dialog.getByRole('button', { name: 'Download' }).click());
    await expect(dialog.getByRole('region', { name: 'Example values' })).toHaveCount(0);
    expect(await actions()).toBe(buttons.length + 5);
    expect(await actions()).toBeLessThanOrEqual(10);

    const files = Object.entries(unzipSync(zip.bytes))
      .filter(([path]) => !path.endsWith('.png'))
      .map(([path, bytes]) => ({ path, text: strFromU8(bytes) }));
    const textOf = (pattern: RegExp): string =>
      files.flatMap(({ path, text }) => (pattern.test(path) ? text : [])).join('\n');
    for (const value of ['on pg-east', 'on pg-west', '172.20.2.11', '172.20.2.12', '/dev/nvme1n1'])
      expect(textOf(/hosts\/pg-west\/etc\/drbd\.d\/.*\.res$/)).toContain(value);
    for (const value of ['172.20.3.11', '172.20.3.12'])
      expect(textOf(/hosts\/pg-east\/etc\/corosync\/corosync\.conf$/)).toContain(value);
    for (const value of ['172.20.9.11', '172.20.9.12']) expect(textOf(/cluster\/.*\.xml$/)).toContain(value);
    for (const value of ['172.20.1.11', '172.20.1.12', '172.20.1.0/24', '172.20.2.0/24', '172.20.3.0/24'])
      expect(textOf(/design\.quorate\.json$/)).toContain(value);
    const leftovers = files.flatMap(({ path, text }) =>
      (`${path}\n${text}`.match(EXAMPLE) ?? []).map((value) => `${path}: ${value}`),
    );
    expect(leftovers).toEqual([]);
  });
}

test('a paste with a bad cell is kept until it is corrected, and is then one undo step @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await openHosts(workbench);
  await paste(page, SHEET.replace('172.20.9.12', '172.20.9.312'));
  const alert = hosts(page).getByRole('alert');
  await expect(alert).toContainText(
    'Row 2 (bob), column Fence address: "172.20.9.312" is not an IP address or a hostname.',
  );
  await expect(alert).toBeInViewport({ ratio: 1 });
  await expect(hosts(page).getByRole('button', { name: 'Download bundle…' })).toBeDisabled();
  await workbench.expectAccessibleInAllLooks('dialog');

  await page.keyboard.press('Escape');
  await expect(workbench.box(/^alice, Server/)).toBeVisible();
  await openHosts(workbench);
  await expect(cell(page, 'alice, Hostname')).toHaveValue('pg-east');
  await alert.getByRole('button', { name: /^Row 2/ }).click();
  await expect(cell(page, 'bob, Fence address')).toHaveAccessibleDescription(/is not an IP address/);
  await page.keyboard.type('172.20.9.12');
  await page.keyboard.press('Enter');
  await expect(alert).toHaveCount(0);
  await expect(cell(page, 'Subnet, client network')).toHaveValue('172.20.1.0/24');

  await hosts(page).getByRole('button', { name: 'Copy table' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toContain('pg-west\tpg-west\t172.20.1.12\t172.20.2.12\t172.20.3.12\t172.20.9.12\t/dev/nvme1n1\t/dev/sda');
  await cell(page, 'pg-east, Hostname').press('ControlOrMeta+z');
  await expect(cell(page, 'bob, Fence address')).toHaveValue('10.3.1.32');
  await expect(cell(page, 'Subnet, client network')).toHaveValue('192.0.2.0/24');
  await expect(hosts(page).getByRole('button', { name: 'Undo' })).toBeDisabled();
});

test('a click beside the wizard keeps what was typed', async ({ workbench: { page } }) => {
  await page.getByRole('button', { name: 'Create with the wizard' }).click();
  const hostNames = page.getByRole('dialog').getByLabel('Hostnames');
  await hostNames.fill('mail1, mail2');
  await page.mouse.click(2, 2);
  await expect(hostNames).toHaveValue('mail1, mail2');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('every way to a bundle warns of host changes that are not applied', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await openHosts(workbench);
  await paste(page, SHEET.replace('172.20.9.12', '172.20.9.312'));
  await expect(hosts(page).getByRole('alert')).toBeVisible();
  await page.keyboard.press('Escape');
  await workbench.openTab('Files');
  const dialog = page.getByRole('dialog', { name: 'Download bundle' });
  const exporting = page.getByRole('dialog', { name: 'Export' });
  for (const part of [page.getByRole('banner'), workbench.part(testIds.files), exporting]) {
    if (part === exporting) await exportButton(page).click();
    await part.getByRole('button', { name: 'Download bundle…' }).click();
    await expect(dialog.getByText('The host table has changes that are not applied yet.')).toBeInViewport();
    await expect(dialog.getByRole('button', { name: 'Edit hosts' })).toBeFocused();
    await expect(dialog.getByRole('button', { name: /^Download/ })).toHaveText('Download without these changes');
    await page.keyboard.press('Escape');
  }
});

test('example values are listed before the download, and lead to cells that are edited by keyboard @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await barButton(page, 'Download bundle…').click();
  const examples = page.getByRole('region', { name: 'Example values' });
  await expect(examples).toContainText('20 example values');
  await workbench.expectAccessibleInAllLooks('dialog');
  await examples.getByRole('button', { name: /^10\.3\.1\.31/ }).click();
  await expect(cell(page, 'alice, Fence address')).toBeFocused();
  await page.keyboard.type('172.20.9.11');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.type('typo');
  await page.keyboard.press('Escape');
  await expect(cell(page, 'bob, Fence address')).toHaveValue('10.3.1.32');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.type('172.20.3.12');
  await page.keyboard.press('Enter');
  await hosts(page).getByRole('button', { name: 'Change ring network to 172.20.3.0/24' }).press('Enter');
  await expect(cell(page, 'alice, ring network')).toHaveValue('172.20.3.31');
  await page.keyboard.press('Escape');

  await barButton(page, 'Export').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Download bundle…' }).click();
  await expect(examples).toContainText('17 example values');
  await page.keyboard.press('Escape');
  await workbench.openTab('Files');
  await page.getByRole('button', { name: 'Review 17 examples' }).click();
  await expect(examples.getByRole('button', { name: /, Fence address/ })).toHaveText(['10.3.1.32']);
});

test('the bundle button is in view on a laptop and on a phone, and a toast does not cover the diagram', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await expect(barButton(page, 'Download bundle…')).toBeInViewport({ ratio: 1 });
  await restOf(workbench.box(/^alice, Server/));
  await workbench.palette('server').click();
  const toast = workbench.part(testIds.status).getByText('Added a server.');
  const [box, diagram] = [(await toast.boundingBox())!, (await workbench.part(testIds.diagram).boundingBox())!];
  expect(box.y).toBeGreaterThanOrEqual(diagram.y + diagram.height);
  await expect(toast).toHaveCSS('pointer-events', 'none');

  await page.setViewportSize(PHONE.viewport);
  for (const name of ['Hosts', 'Download bundle…']) await expect(barButton(page, name)).toBeInViewport({ ratio: 1 });
  await barButton(page, 'Download bundle…').click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Download' })).toBeInViewport({ ratio: 1 });
});

test('the wizard on the start page leaves the open design as it is @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await barButton(page, 'Designs').click();
  await page.getByRole('button', { name: 'Create with the wizard' }).click();
  const dialog = page.getByRole('dialog', { name: 'Create a design' });
  await dialog.getByLabel('Hostnames').fill('alice, carol');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await expect(workbench.box(/^carol, Server/)).toBeVisible();
  await expect(workbench.box(/^bob, Server/)).toHaveCount(0);
  await barButton(page, 'Designs').click();
  await expect(page.getByRole('region', { name: /designs/i })).toContainText('DRBD, single-primary');
});

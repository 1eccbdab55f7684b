import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { inflateRawSync } from 'node:zlib';
import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { restOf } from './support/gestures.ts';
import { expect, test, Workbench } from './support/workbench.ts';
import { isFull } from '../tests/support/full.ts';

/** What the export dialog puts on the clipboard under this name. A link is the read-only one. */
async function copyFromExport(workbench: Workbench, name: string): Promise<string> {
  const { page } = workbench;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.openExport();
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByLabel('Open read-only').check();
  await dialog.getByRole('button', { name: `Copy ${name}` }).click();
  await expect(dialog.getByRole('status')).toContainText('to the clipboard');
  await page.keyboard.press('Escape');
  return page.evaluate(() => navigator.clipboard.readText());
}

test('a read-only link shows findings and failures, allows no edit and saves nothing', async ({
  workbench,
  page,
  browser,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByLabel('Design name').fill('Mail </script> for Köln');
  const link = await copyFromExport(workbench, 'link');
  const context = await browser.newContext({ serviceWorkers: 'block', viewport: { width: 1280, height: 800 } });
  const viewer = new Workbench(await context.newPage());
  await viewer.page.goto(link);
  await expect(viewer.page.getByRole('heading', { level: 1 })).toHaveText('Mail </script> for Köln');
  await expect(viewer.drawn(/^Data Disk, .*Secondary, in bob/)).toBeVisible();
  await expect(viewer.part(testIds.finding).first()).toBeVisible();
  await expect(viewer.part(testIds.findings).getByRole('button', { name: /…$/ })).toHaveCount(0);
  await viewer.expectAccessibleInAllLooks();
  await viewer.part(testIds.finding).first().getByRole('button').first().focus();
  await viewer.page.keyboard.press('w');
  await viewer.page.keyboard.press('Enter');
  await expect(viewer.page.getByRole('dialog')).toHaveCount(0);
  await viewer.page.getByRole('tab', { name: 'Findings' }).focus();
  await viewer.page.keyboard.press('ArrowRight');
  await viewer.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
  await expect(viewer.failureSteps().first()).toContainText('alice');
  await expect(viewer.drawn('alice, failed')).toBeVisible();
  if (isFull) await viewer.expectAccessibleInAllLooks();
  const kept = await viewer.page.evaluate(async () => [(await indexedDB.databases()).length, localStorage.length]);
  expect(kept).toEqual([0, 0]);
  const [opened] = await Promise.all([
    context.waitForEvent('page'),
    viewer.page.getByRole('link', { name: 'Open in Quorate' }).click(),
  ]);
  await expect(opened.getByRole('dialog', { name: 'Open a shared design' })).toContainText('2 × Server');
  await context.close();
});

test('S-13, S-15: markup in names is text by link and in the viewer @full @fresh', async ({ workbench, page }) => {
  const name = '"><img data-marker src=x onerror=window.marker=1>';
  await workbench.openDesign({ ...example('drbd-single-primary', { 'disk-bob-kolab': { name } }), title: name });
  const viewed = await copyFromExport(workbench, 'link');
  const doors = [
    [`./${new URL(viewed).hash}`, page.getByRole('dialog')],
    [viewed, workbench.figure()],
  ] as const;
  for (const [address, shown] of doors) {
    await page.goto(address);
    await expect(shown).toContainText('<img data-marker');
    expect(await page.evaluate(() => document.querySelector('[data-marker]') !== null || 'marker' in window)).toBe(
      false,
    );
  }
});

test('S-25: the viewer says what is wrong with a link, and shows the next one', async ({ workbench, context }) => {
  await workbench.startFrom('NAS');
  const link = await copyFromExport(workbench, 'link');
  const page = await context.newPage();
  const viewer = new Workbench(page);
  await page.goto(link.replace(/#.*/, ''));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('No design to display');
  await viewer.expectAccessibleInAllLooks();
  await page.evaluate((hash) => location.assign(hash), new URL(link).hash.slice(0, -9));
  await expect(page.getByRole('list', { name: 'Problems' })).toContainText('damaged or truncated');
  await page.evaluate((hash) => location.assign(hash), new URL(link).hash);
  await expect(viewer.figure()).toBeVisible();
});

test('the viewer can be embedded by another host, and the editor cannot be framed', async ({
  workbench,
  page,
  browser,
}) => {
  await workbench.startFrom('SAN');
  // The embed code of 0.5.0 and earlier.
  const source = (await copyFromExport(workbench, 'link')).replace('#', '?figure#');
  const code = `<iframe src="${source}" title="SAN with two fabrics" width="800" height="480" sandbox="allow-scripts allow-same-origin"></iframe>`;
  const address = new URL('./', page.url()).href;
  const host = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8');
    response.end(
      `<!doctype html><title>Handbook</title>${code}<iframe title="framed" src="${address}"></iframe><p style="height: 300vh">`,
    );
  });
  await new Promise<void>((resolve) => host.listen(0, '127.0.0.1', resolve));
  try {
    // A reader's browser, which says on its console that it refuses the second frame.
    const handbook = await browser.newPage();
    await handbook.goto(`http://127.0.0.1:${(host.address() as AddressInfo).port}/`);
    const frame = handbook.frameLocator('iframe[title="SAN with two fabrics"]');
    await expect(frame.getByRole('button', { name: /^SAN Mount/ }).first()).toBeVisible();
    await expect(frame.getByRole('tab')).toHaveCount(0);
    const mount = frame.getByRole('button', { name: /^SAN Mount/ }).first();
    const at = await restOf(mount);
    await handbook.mouse.move(at.x, at.y);
    await handbook.keyboard.down('Control');
    await handbook.mouse.wheel(0, -100);
    await handbook.keyboard.up('Control');
    const zoom = frame.getByRole('status', { name: 'Zoom' });
    await expect(zoom).not.toHaveText('100%');
    await handbook.mouse.wheel(0, 120);
    await expect.poll(() => handbook.evaluate(() => scrollY), 'the wheel scrolls the page past the figure').toBe(120);
    await expect(handbook.frameLocator('iframe[title="framed"]').getByRole('button')).toHaveCount(0);
  } finally {
    host.closeAllConnections();
    await new Promise((resolve) => host.close(resolve));
  }
});

test('a link has a placeholder for a password in the design', async ({ workbench }) => {
  const parameters = [{ name: 'passwd', value: 'Hunter2Secret' }];
  await workbench.openDesign(example('drbd-single-primary', { 'fence-alice': { parameters } }));
  const packed = (await copyFromExport(workbench, 'link')).split('.').at(-1);
  const text = inflateRawSync(Buffer.from(packed, 'base64url')).toString();
  expect(text).toMatch(/"passwd","value":"CHANGE_ME_/);
  expect(text).not.toContain('Hunter2Secret');
});

test('the embed code shows the picture of the view, and holds nothing else', async ({ workbench, page, browser }) => {
  const design = example('drbd-single-primary', { 'service-imap': { name: 'Archive', note: 'Not patched' } });
  const view = { ...design.view, appearance: { 'service-imap': { hidden: true } } };
  await workbench.openDesign({ ...design, view });
  const svg = (await workbench.exportAs('SVG')).bytes.toString();
  const dialog = await workbench.openExport();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await dialog.getByLabel('Embed design').check();
  await dialog.getByRole('button', { name: 'Copy embed code' }).click();
  await expect(dialog.getByRole('status')).toContainText('to the clipboard');
  const code = await page.evaluate(() => navigator.clipboard.readText());
  const [, data] = /^<img src="data:image\/svg\+xml;base64,([^"]*)" width="\d+" height="\d+" alt="[^"]*">$/.exec(code);
  expect(Buffer.from(data, 'base64').toString()).toBe(svg);
  expect(svg).not.toMatch(/Archive|Not patched|<metadata>/);

  const handbook = await browser.newPage();
  await handbook.setContent(code);
  const image = handbook.getByRole('img', { name: /^Diagram of / });
  await expect.poll(() => image.evaluate((node: HTMLImageElement) => node.naturalWidth)).toBeGreaterThan(100);
  await handbook.close();
});

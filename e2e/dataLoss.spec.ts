import { testIds } from '../src/app/ui/testIds.ts';
import { corruptSavedDesign, fillStore, makeRoom } from './support/browserStore.ts';
import { expect, test, Workbench } from './support/workbench.ts';

const NAME = 'Design name';

test.beforeEach(async ({ workbench }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.waitUntilSaved();
});

test.describe('S-31: an edit that could not be saved because the storage was full', () => {
  test.beforeEach(async ({ workbench, page }) => {
    await fillStore(page);
    await page.getByLabel(NAME).fill('Precious');
    await expect(workbench.part(testIds.banners)).toContainText('Browser storage is full');
  });

  test('continues as a separate design when another tab takes over', async ({ workbench, page, context }) => {
    const second = new Workbench(await context.newPage());
    await second.open();
    await second.page.getByRole('button', { name: 'Edit in this tab' }).click();
    await expect(second.part(testIds.banners)).toBeEmpty();
    await second.page.getByLabel(NAME).fill('By another');
    await expect(workbench.part(testIds.status)).toContainText('continue as “Precious (this tab)”');
    await makeRoom(page);
    await page.getByRole('button', { name: 'Designs' }).click();
    const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
    await expect(titles).toHaveText(['Precious (this tab)', 'By another']);
  });

  test('is there when the design is opened again after another one', async ({ workbench, page }) => {
    await workbench.switchToTemplate('NAS');
    await page.getByRole('button', { name: 'Designs' }).click();
    await workbench
      .part(testIds.keptDesigns)
      .getByRole('button', { name: /DRBD, single-primary/ })
      .first()
      .click();
    await expect(page.getByLabel(NAME)).toHaveValue('Precious');
    await expect(workbench.part(testIds.banners)).toContainText('Browser storage is full');
  });

  test('makes the browser ask before the page is left, and is in the backup @core @fresh', async ({
    workbench,
    page,
  }) => {
    const [question] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })]);
    expect(question.type()).toBe('beforeunload');
    await question.dismiss();
    await page.getByRole('button', { name: 'Designs' }).click();
    const { bytes } = await workbench.download(() => page.getByRole('button', { name: 'Back up all designs' }).click());
    expect(bytes.toString()).toContain('Precious');
  });
});

test('S-32: a damaged design is opened in its last valid version @core', async ({ workbench, page }) => {
  await corruptSavedDesign(page);
  await page.reload();
  await expect(page.getByRole('dialog', { name: 'Cannot open the saved design' })).toContainText('is intact');
  await workbench.expectAccessible();
  await page.getByRole('button', { name: 'Open this version' }).press('Enter');
  await expect(workbench.box(/^bob, Server/)).toBeVisible();
  await expect(page.locator(':focus')).toHaveCount(1);
});

test('a name that is being typed is kept when the page is hidden and then killed @fresh', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.box(/^bob, Server/).press('F2');
  await page.getByLabel('New name for bob').fill('precious');
  await page.evaluate(() => {
    Object.defineProperty(document, 'visibilityState', { value: 'hidden' });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  void (await context.newCDPSession(page)).send('Page.crash').catch(() => undefined);
  const second = new Workbench(await context.newPage());
  await second.open();
  await expect(second.box(/^precious, Server/)).toBeVisible();
});

test('rotating a tablet keeps the typed text and the focus', async ({ workbench, page }) => {
  await workbench.box(/^bob, Server/).press('F2');
  await page.getByLabel('New name for bob').fill('precious');
  await page.setViewportSize({ width: 820, height: 1180 });
  await expect(page.getByRole('tab', { name: 'Diagram' })).toBeVisible();
  await expect(workbench.box(/^precious, Server/)).toBeVisible();
  await expect(page.locator('main :focus')).toBeInViewport();
  await page.setViewportSize({ width: 1180, height: 820 });
  await expect(page.getByRole('tab', { name: 'Diagram' })).toHaveCount(0);
  await expect(page.locator('main :focus')).toBeInViewport();
});

test('a server that is cut and pasted is fully restored, in a file that names its schema', async ({
  workbench,
  page,
}) => {
  const saved = async (): Promise<string> => {
    const { bytes } = await workbench.exportAs('design file');
    await page.keyboard.press('Escape');
    return bytes.toString();
  };
  const before = await saved();
  await workbench.box(/^bob, Server/).click({ position: { x: 30, y: 8 } });
  await page.keyboard.press('Control+x');
  await expect(workbench.box(/^bob, Server/)).toHaveCount(0);
  await page.keyboard.press('Control+v');
  await expect(workbench.box(/^bob, Server/)).toBeVisible();
  expect(await saved()).toBe(before);
  const schema = await page.request.get(/"\$schema": "(.*)"/.exec(before)?.[1] ?? '');
  expect(await schema.json()).toMatchObject({ title: 'Quorate design' });
});

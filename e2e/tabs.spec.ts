import type { Route } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test, Workbench } from './support/workbench.ts';

const NAME = 'Design name';

test('S-33: a second tab follows read-only, takes over, and nothing is lost @fresh', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  const second = new Workbench(await context.newPage());
  await second.open();
  await expect(second.part(testIds.banners)).toContainText('being edited in another tab');
  await expect(second.part(testIds.saveState)).toHaveText('Read-only');
  await second.clickCard(/^Kolab Server 1/);
  await second.page.keyboard.press('Delete');
  await expect(second.part(testIds.status)).toContainText('Select “Edit in this tab”');
  await expect(second.drawn(/^Kolab Server 1/)).toBeVisible();
  await second.expectAccessible(testIds.banners);

  await page.getByLabel(NAME).fill('Seen in both');
  await expect(second.page.getByLabel(NAME)).toHaveValue('Seen in both');
  // Slowly, so that the other tab looks while some letters are put aside only.
  await page.clock.install();
  for (const letter of ', slowly') {
    await page.getByLabel(NAME).pressSequentially(letter);
    await page.clock.runFor(90);
  }
  await expect(second.page.getByLabel(NAME)).toHaveValue('Seen in both, slowly');
  // Its card among the designs is no way around the lock.
  await second.page.getByRole('button', { name: 'Designs' }).click();
  await second
    .part(testIds.keptDesigns)
    .getByRole('button', { name: /^Open Seen/ })
    .click();
  await expect(second.part(testIds.saveState)).toHaveText('Read-only');

  // Not yet written when the other tab takes over.
  await page.getByLabel(NAME).fill('Typed last');
  await second.page.getByRole('button', { name: 'Edit in this tab' }).click();
  await expect(second.part(testIds.banners)).toBeEmpty();
  await expect(second.page.getByLabel(NAME)).toHaveValue('Typed last');
  await expect(workbench.part(testIds.banners)).toContainText('being edited in another tab');
  await second.page.getByLabel(NAME).fill('Changed by the second');
  await expect(page.getByLabel(NAME)).toHaveValue('Changed by the second');

  await second.page.close();
  await expect(workbench.part(testIds.status)).toContainText('You can now edit this design in this tab');
  await expect(workbench.part(testIds.banners)).toBeEmpty();
});

test('an unresponsive tab is overridden, and keeps its edits as a separate design @fresh @full', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  const second = new Workbench(await context.newPage());
  await second.open();
  await expect(second.part(testIds.banners)).toContainText('being edited in another tab');
  // A synchronous request blocks the first tab until the test answers it.
  let block: (route: Route) => void;
  const blocked = new Promise<Route>((resolve) => (block = resolve));
  await page.route('**/block', (route) => block(route));
  await page.evaluate(() => {
    setTimeout(() => {
      const request = new XMLHttpRequest();
      request.open('GET', 'block', false);
      request.send();
    }, 0);
    const box = document.querySelector<HTMLInputElement>('input[aria-label="Design name"]');
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    setValue?.call(box, 'Typed before the sleep');
    box?.dispatchEvent(new Event('input', { bubbles: true }));
  });
  const request = await blocked;
  await second.page.getByRole('button', { name: 'Edit in this tab' }).click();
  await expect(second.part(testIds.banners)).toBeEmpty();
  await second.page.getByLabel(NAME).fill('By the second');
  await expect(second.part(testIds.saveState)).toHaveText(/Saved in this browser at \d/);
  await request.fulfill({ body: '' });
  await expect(page.getByLabel(NAME)).toHaveValue('Typed before the sleep (this tab)');
  await expect(second.page.getByLabel(NAME)).toHaveValue('By the second');
});

test('S-33: a tab that is killed in the middle of an edit loses nothing @core @fresh', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  const client = await context.newCDPSession(page);
  // The database gets nothing of it before the tab is gone.
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new Error('too late');
    };
  });
  await page.getByLabel(NAME).pressSequentially(' of Example Ltd');
  const typed = await page.getByLabel(NAME).inputValue();
  const crashed = page.waitForEvent('crash');
  client.send('Page.crash').catch(() => undefined);
  await crashed;
  const second = new Workbench(await context.newPage());
  await second.open();
  await expect(second.page.getByLabel(NAME)).toHaveValue(typed);
  await expect(second.drawn(/^NFS Mount,/)).toHaveCount(2);
});

test('undoing back to a design that another tab has changed shows the changes of that tab @full', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await workbench.switchToTemplate('SAN');
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
  await workbench.waitUntilSaved();
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByRole('button', { name: 'Designs' }).click();
  await second.part(testIds.keptDesigns).getByRole('button', { name: 'Open NAS', exact: true }).click();
  await expect(second.page.getByLabel(NAME)).toHaveValue('NAS');
  await second.page.getByLabel(NAME).fill('Newer');
  await second.waitUntilSaved();
  await expect(second.part(testIds.saveState)).toHaveAttribute('data-phase', 'saved');
  await second.page.close();
  await workbench.part(testIds.undo).click();
  await expect(page.getByLabel(NAME)).toHaveValue('Newer');
  await page.getByLabel(NAME).fill('Newer still');
  await workbench.waitUntilSaved();
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 })).toHaveText([
    'Newer still',
    'SAN with two fabrics',
  ]);
});

import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { tabTo } from './support/gestures.ts';
import { CHOOSE } from './support/pickers.ts';
import { expect, test } from './support/workbench.ts';

const NAME = 'Design name';

test('an earlier version is looked at, restored as one step, and undone: by mouse, then by keyboard @fresh', async ({
  workbench,
  page,
}) => {
  await page.clock.install();
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await page.clock.fastForward(61_000);
  await workbench.clickCard(/^Kolab Server 1/);
  await page.keyboard.press('Delete');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(1);
  await page.clock.runFor(1_000);
  await workbench.waitUntilSaved();

  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Version history' }).click();
  const dialog = page.getByRole('dialog', { name: 'Version history' });
  const versions = dialog.getByRole('list', { name: 'Versions' }).getByRole('button');
  await expect(versions).toHaveCount(2);
  await expect(versions.first()).toContainText('Delete Kolab Server 1');
  await expect(dialog).toContainText('This version is identical to the current design');
  await expect(dialog.getByRole('button', { name: 'Restore this version' })).toBeDisabled();
  await versions.nth(1).click();
  await expect(dialog).toContainText('Kolab Server 1 Server, added');
  await workbench.expectAccessibleInAllLooks();
  await dialog.getByRole('button', { name: 'Restore this version' }).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await workbench.part(testIds.undo).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(1);

  await page.keyboard.press('Control+k');
  await page.keyboard.type('earlier versions');
  await page.keyboard.press('Enter');
  await tabTo(versions.last());
  await page.keyboard.press('Enter');
  await expect(dialog).toContainText('Kolab Server 1 Server, added');
  await tabTo(dialog.getByRole('button', { name: 'Restore this version' }));
  await page.keyboard.press('Enter');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await page.keyboard.press('Control+z');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(1);

  await workbench.switchToTemplate('SAN');
  await expect(workbench.part(testIds.saveState)).toHaveAttribute('data-phase', 'saved');
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Version history' }).click();
  await expect(versions, 'another design has its own versions').toHaveCount(1);
});

test('thirty versions of a design are kept, each design has its own, and none twice @fresh @full', async ({
  workbench,
  page,
}) => {
  await page.clock.install();
  await workbench.startFrom('NAS');
  for (let minute = 1; minute <= 33; minute += 1) {
    await page.getByLabel(NAME).fill(`Minute ${minute}`);
    await page.clock.fastForward(61_000);
    await expect(workbench.part(testIds.saveState)).toHaveAttribute('data-phase', 'saved');
  }
  const open = async (): Promise<void> => {
    await page.getByRole('button', { name: 'File', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Version history' }).click();
  };
  await open();
  const versions = page.getByRole('list', { name: 'Versions' }).getByRole('button');
  await expect(versions).toHaveCount(30);
  await page.keyboard.press('Escape');
  await workbench.switchToTemplate('SAN');
  await page.clock.runFor(1_000);
  await workbench.waitUntilSaved();
  await open();
  await expect(versions).toHaveCount(1);
});

test('the changes since a saved version are summarized and drawn @fresh @full', async ({ workbench, page }) => {
  await page.clock.install();
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await page.clock.fastForward(61_000);
  await workbench.clickCard(/^Kolab Server 1/);
  await page.keyboard.press('Delete');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('compare');
  await page.getByRole('option', { name: /^Find differences/ }).click();
  const choice = page.getByLabel('Saved version or design');
  await expect(choice.getByRole('option')).toHaveCount(3);
  await choice.selectOption({ index: 2 });
  await expect(page.getByRole('region', { name: 'Summary' })).toContainText(/Kolab Server 1 is removed\..*downtime/);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download figure' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('Kolab Server 1 (removed)');
  await workbench.expectAccessible();
});

test('the current state is saved under a name, and a plan starts from it', async ({ workbench, page }) => {
  const choose = async (item: string): Promise<void> => {
    await page.getByRole('button', { name: 'File', exact: true }).click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await page.getByLabel(NAME).fill('Mail');
  await choose('Version history');
  const versions = page.getByRole('list', { name: 'Versions' }).getByRole('button');
  await expect(versions).toHaveText([/Current · Rename design/, /Start from NAS/]);
  await page.getByLabel('Version name').fill('Deployed');
  await page.keyboard.press('Enter');
  await expect(versions).toHaveText([/^Deployed/, /Start from NAS/]);
  await page.keyboard.press('Escape');

  await workbench.clickCard(/^Kolab Server 1/);
  await page.keyboard.press('Delete');
  await choose('Version history');
  await versions.filter({ hasText: 'Deployed' }).click();
  await page.getByRole('button', { name: 'Plan change from this version' }).click();
  await expect(page.getByLabel('Current state').locator('option:checked')).toContainText('Deployed');
});

test('the state that was saved to a file is a version', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  await page.evaluate(CHOOSE, 'kolab.json' as const);
  await page.getByLabel(NAME).fill('In the file');
  await page.keyboard.press('Control+s');
  await expect(workbench.part(testIds.fileState)).toHaveText('Saved in kolab.json');
  await page.getByLabel(NAME).fill('Later');
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Version history' }).click();
  await page.getByRole('list', { name: 'Versions' }).getByRole('button').nth(1).click();
  await expect(page.getByRole('region', { name: 'Version', exact: true }).getByRole('heading')).toHaveText(
    'In the file',
  );
});

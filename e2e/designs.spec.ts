import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

const NAME = 'Design name';

test('opening a template or a file never overwrites a saved design', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('First');
  await workbench.switchToTemplate('SAN');
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
  await page.getByLabel(NAME).fill('Second');
  await page.getByRole('button', { name: 'Designs' }).click();
  const kept = workbench.part(testIds.keptDesigns);
  await expect(kept.getByRole('heading', { level: 4 })).toHaveText(['Second', 'First']);
  await expect(kept).toContainText('Currently open');
  // Each has its own picture: here two clients, the filer below them, and the storage in it.
  const picture = kept.getByRole('button', { name: 'Open First' }).locator('svg');
  await expect(picture.locator('rect')).toHaveCount(3);
  await expect(picture.locator('g g')).toHaveCount(1);
  await expect(picture.locator('g g')).toBeVisible();
  await workbench.expectAccessibleInAllLooks('[data-test="kept-designs"]');
  await kept.getByRole('button', { name: 'Open First' }).click();
  await expect(page.getByLabel(NAME)).toHaveValue('First');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await workbench.reloadInFullRun();
  await expect(page.getByLabel(NAME)).toHaveValue('First');

  // What a file holds to the letter is kept once, with its earlier versions.
  const { bytes } = await workbench.exportAs('design file');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Designs' }).click();
  await kept.getByRole('button', { name: 'Open Second' }).click();
  await expect(page.getByLabel(NAME)).toHaveValue('Second');
  await workbench
    .part(testIds.fileInput)
    .setInputFiles({ name: 'first.json', mimeType: 'application/json', buffer: bytes });
  await expect(page.getByLabel(NAME)).toHaveValue('First');
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(kept.getByRole('heading', { level: 4 })).toHaveCount(2);
});

test('the name on a card opens the saved design', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('First');
  await page.getByRole('button', { name: 'Designs' }).click();
  const { x, y } = await restOf(workbench.part(testIds.keptDesigns).getByRole('heading', { name: 'First' }));
  await page.mouse.click(x, y);
  await expect(workbench.figure()).toHaveAccessibleName('Diagram of First');
});

test('undo returns to the previous design, and both stay saved', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await workbench.switchToTemplate('SAN');
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
  await workbench.part(testIds.undo).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await page.getByLabel(NAME).fill('Changed after undo');
  await workbench.waitUntilSaved();
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 })).toHaveCount(2);
  // The card of the design that is open leads back to it, as it was left.
  await workbench.part(testIds.keptDesigns).getByRole('button', { name: 'Open Changed after undo' }).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await expect(workbench.part(testIds.undo)).toBeEnabled();
});

test('saved designs are renamed, copied, deleted and restored by keyboard', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByRole('button', { name: 'Designs' }).press('Enter');
  const kept = workbench.part(testIds.keptDesigns);
  const titles = kept.getByRole('heading', { level: 4 });
  const choose = async (of: string, item: string): Promise<void> => {
    await kept.getByRole('button', { name: `More actions for ${of}`, exact: true }).press('Enter');
    await page.getByRole('menuitem', { name: item }).press('Enter');
  };
  const title = (await titles.first().textContent()) ?? '';
  await choose(title, 'Rename');
  await expect(kept.getByLabel('New name')).toBeFocused();
  await page.keyboard.type('Mail');
  await page.keyboard.press('Enter');
  await expect(titles).toHaveText(['Mail']);
  await expect(page.getByLabel(NAME)).toHaveValue('Mail');
  await choose('Mail', 'Duplicate');
  await expect(titles).toHaveText(['Mail (copy)', 'Mail']);
  await choose('Mail (copy)', 'Rename');
  await expect(kept.getByLabel('New name')).toBeFocused();
  await page.keyboard.type('Archive');
  await page.keyboard.press('Enter');
  await expect(titles).toHaveText(['Archive', 'Mail']);
  await choose('Mail', 'Delete');
  await expect(titles).toHaveText(['Archive']);
  await expect(workbench.part(testIds.status)).toContainText('Moved “Mail” to the trash.');
  await workbench.expectAccessible(testIds.keptDesigns);
  await kept.getByRole('button', { name: 'Restore Mail' }).press('Enter');
  await expect(titles).toHaveText(['Archive', 'Mail']);
  await kept.getByRole('button', { name: 'Open Mail', exact: true }).press('Enter');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
});

test('a deleted design stays in the trash after a reload, and is erased only after a question @fresh', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await workbench.switchToTemplate('SAN');
  await page.getByLabel(NAME).fill('Edited');
  await page.getByRole('button', { name: 'Designs' }).click();
  await page.getByRole('button', { name: 'More actions for NAS' }).click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  const trash = page.getByRole('list', { name: 'Trash' });
  await expect(trash).toContainText('NAS');
  await page.keyboard.press('Control+z');
  await expect(workbench.part(testIds.status)).toContainText('Deleted designs are in the trash.');
  await expect(page.getByLabel(NAME), 'the design behind the list is unchanged').toHaveValue('Edited');
  await expect(workbench.part(testIds.undo)).toBeDisabled();

  await page.reload();
  await page.getByRole('button', { name: 'Designs' }).click();
  const question = page.getByRole('dialog', { name: 'Erase design' });
  await trash.getByRole('button', { name: 'Erase NAS' }).press('Enter');
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await workbench.expectAccessible();
  await page.keyboard.press('Enter');
  await trash.getByRole('button', { name: 'Erase NAS' }).press('Enter');
  await question.getByRole('button', { name: 'Erase design' }).press('Enter');
  await expect(trash).toHaveCount(0);
  await expect(page.locator(':focus')).toHaveCount(1);
  await expect(workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 })).toHaveText(['Edited']);
});

test('a design with only a title stays in the list, and opens in the editor', async ({ workbench, page }) => {
  const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
  await workbench.startEmpty();
  await page.getByLabel(NAME).fill('Idea');
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(titles).toHaveText(['Idea']);
  await page.getByRole('button', { name: 'Back to Idea' }).click();
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: 'New design' }).click();
  await expect(page.getByLabel(NAME)).toHaveValue('Untitled design');
  await expect(titles).toHaveText(['Idea']);
  await page.keyboard.press('Control+z');
  await expect(page.getByLabel(NAME)).toHaveValue('Idea');
  await expect(workbench.part(testIds.palette)).toBeVisible();
});

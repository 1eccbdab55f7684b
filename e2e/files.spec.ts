import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { CHOOSE, PICK, READ, WRITE } from './support/pickers.ts';
import { expect, test } from './support/workbench.ts';

test('an engineer saves repeatedly to one file, and sees when there are unsaved changes', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await page.evaluate(CHOOSE, 'kolab.json' as const);
  await page.keyboard.press('Control+s');
  const mark = workbench.part(testIds.fileState);
  await expect(mark).toHaveText('Saved in kolab.json');
  await expect(page.getByRole('status').filter({ hasText: 'Saved to kolab.json.' })).toBeAttached();
  expect(await page.title()).not.toContain('•');

  await page.getByLabel('Design name').fill('Mail');
  await expect(mark).toContainText('Changes not in');
  expect(await page.title()).toBe('• Mail – Quorate');

  await page.evaluate(CHOOSE, 'refuse' as const);
  await page.keyboard.press('Control+s');
  await expect(mark).toHaveText('Saved in kolab.json');
  expect(await page.evaluate(READ, 'kolab.json')).toMatchObject({ title: 'Mail' });

  // Saved as another file, the design belongs to that one from then on.
  await page.evaluate(CHOOSE, 'copy.json' as const);
  await page.keyboard.press('Control+Shift+s');
  await expect(mark).toHaveText('Saved in copy.json');
  expect(await page.evaluate(READ, 'copy.json')).toMatchObject({ title: 'Mail' });
  await page.getByLabel('Design name').fill('Mail, second site');
  await page.keyboard.press('Control+s');
  await expect(mark).toHaveText('Saved in copy.json');
  expect(await page.evaluate(READ, 'copy.json')).toMatchObject({ title: 'Mail, second site' });

  await workbench.switchToTemplate('SAN');
  await expect(mark).toHaveCount(0);
  expect(await page.evaluate(READ, 'kolab.json')).toMatchObject({ title: 'Mail' });
});

test('a canceled file dialog saves nothing, and a refused write is reported', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.evaluate(CHOOSE, 'cancel' as const);
  await page.keyboard.press('Control+Shift+s');
  await page.evaluate(CHOOSE, 'refuse' as const);
  await page.keyboard.press('Control+Shift+s');
  await expect(page.getByRole('status').filter({ hasText: 'Could not write' })).toBeAttached();
  await expect(workbench.part(testIds.fileState)).toHaveCount(0);
});

test('a browser without the File System Access API downloads the design', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.evaluate(() => Object.defineProperty(window, 'showSaveFilePicker', { value: undefined }));
  const file = await workbench.download(() => page.keyboard.press('Control+s'));
  expect(file.name).toBe('nas.quorate.json');
  await expect(page.getByRole('status').filter({ hasText: 'Downloaded nas.quorate.json' })).toBeAttached();
});

test('a file that was opened is saved into, and is found again among the recent ones @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await page.evaluate(CHOOSE, 'kolab.json' as const);
  await page.keyboard.press('Control+s');
  await expect(workbench.part(testIds.fileState)).toHaveText('Saved in kolab.json');
  await workbench.switchToTemplate('SAN');
  await page.evaluate(PICK);
  await page.keyboard.press('Control+o');
  await expect(page.getByLabel('Design name')).toHaveValue('NAS');
  await page.getByLabel('Design name').fill('Mail');
  await page.keyboard.press('Control+s');
  await expect(page.getByRole('status').filter({ hasText: 'Saved to kolab.json.' })).toBeAttached();
  expect(await page.evaluate(READ, 'kolab.json')).toMatchObject({ title: 'Mail' });

  await workbench.switchToTemplate('SAN');
  await workbench.waitUntilSaved();
  await page.reload();
  await page.getByRole('button', { name: 'File', exact: true }).click();
  const recent = page.getByRole('group', { name: 'Recent files' }).getByRole('menuitem');
  await expect(recent).toHaveCount(1);
  await workbench.expectAccessibleInAllLooks('[role="menu"]');
  await recent.click();
  await expect(page.getByLabel('Design name')).toHaveValue('Mail');

  await page.evaluate(async () => (await navigator.storage.getDirectory()).removeEntry('kolab.json'));
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await recent.click();
  await expect(page.getByRole('status').filter({ hasText: 'kolab.json was moved or deleted' })).toBeAttached();
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await expect(page.getByRole('menuitem', { name: 'New design' })).toBeVisible();
  await expect(recent).toHaveCount(0);
});

test('saving to a file that has changed on disk asks first', async ({ workbench, page }) => {
  const name = page.getByLabel('Design name');
  const mark = workbench.part(testIds.fileState);
  const question = page.getByRole('dialog', { name: 'The file has changed on disk' });
  const pull = (title: string) => page.evaluate(WRITE, ['kolab.json', JSON.stringify({ ...example('nas'), title })]);
  const titleIn = async (file: string) => (await page.evaluate(READ, file)).title;
  const save = async (title: string, answer?: string): Promise<void> => {
    await name.fill(title);
    await expect(mark).toContainText('Changes not in');
    await page.keyboard.press('Control+s');
    if (answer) await question.getByRole('button', { name: answer }).click();
  };
  await pull('Opened');
  await page.evaluate(PICK);
  await page.keyboard.press('Control+o');
  await expect(mark).toHaveText('Saved in kolab.json');

  await pull('Pulled');
  await save('Mine');
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await workbench.expectAccessible();
  await page.keyboard.press('Enter');
  expect(await titleIn('kolab.json')).toBe('Pulled');
  await save('Mine', 'Open the file');
  await expect(name).toHaveValue('Pulled');
  await expect(mark).toHaveText('Saved in kolab.json');

  // A file that was only written again with the same content has not changed.
  await pull('Pulled');
  await save('Saved');
  await expect(mark).toHaveText('Saved in kolab.json');

  await pull('Pulled again');
  await save('Overwritten', 'Overwrite');
  await expect(mark).toHaveText('Saved in kolab.json');
  expect(await titleIn('kolab.json')).toBe('Overwritten');

  await pull('Theirs');
  await page.evaluate(CHOOSE, 'copy.json' as const);
  await save('Aside', 'Save as');
  await expect(mark).toHaveText('Saved in copy.json');
  expect([await titleIn('kolab.json'), await titleIn('copy.json')]).toEqual(['Theirs', 'Aside']);
  await page.getByRole('button', { name: 'Designs' }).click();
  await expect(workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 })).toHaveText(['Aside', 'Mine']);
});

import { testIds } from '../src/app/ui/testIds.ts';
import { expect, exportButton, test, Workbench } from './support/workbench.ts';

test.use({ isFresh: true });

test('a dialog that fails to load shows an error and closes on Esc, and shortcuts keep working @full', async ({
  context,
}) => {
  // A tab of its own: the browser tells of what it could not fetch in the console, where the others have nothing.
  const tab = new Workbench(await context.newPage());
  await tab.open();
  await tab.startFrom('NAS');
  await tab.page.route('**/*.js', (route) => route.abort());
  await exportButton(tab.page).click();
  const dialog = tab.page.getByRole('dialog');
  await expect(dialog).toContainText('could not be loaded');
  await tab.expectAccessibleInAllLooks();
  await tab.page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
  await tab.page.keyboard.press('Control+z');
  await expect(tab.part(testIds.start)).toBeVisible();
});

/** Holds back the editor until the returned function is called. */
async function delayEditor(page) {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/editorParts-[^/]*\.js$/, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

test('Space selects an element although it was released while the editor loaded', async ({ workbench, page }) => {
  const release = await delayEditor(page);
  await workbench.open();
  await workbench.part(testIds.start).getByRole('button', { name: /^NAS/ }).click();
  const disk = workbench.box(/^OS Disk, Disk in Kolab Server 1/);
  await disk.press('Space');
  await page.keyboard.press('Delete');
  await expect(page.getByRole('img', { name: 'Loading the editor' })).toBeVisible();
  release();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Delete OS Disk');
  await expect(disk).toHaveCount(0);
});

test('keys that are pressed while the editor loads take effect in order @full', async ({ workbench, page }) => {
  const release = await delayEditor(page);
  await workbench.open();
  await workbench.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).click();
  await expect(workbench.part(testIds.diagram)).toBeVisible();
  for (const key of ['Alt+s', 'F2', 'd', 'b', 'Enter', 'Alt+s', 'Alt+s', 'Control+z']) await page.keyboard.press(key);
  await expect(page.getByRole('img', { name: 'Loading the editor' })).toBeVisible();
  release();
  await expect(workbench.part(testIds.redo)).toHaveAccessibleName('Redo: Add a server');
  await expect(page.getByRole('treeitem', { name: /, Server/ })).toHaveText([/^db/, /^(alice|bob)/]);
});

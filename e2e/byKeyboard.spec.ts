import { testIds } from '../src/app/ui/testIds.ts';
import { waitForFrames } from './support/frames.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** Runs a command of the list by what it is called. */
async function run({ page }: Workbench, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(words);
  await page.keyboard.press('Enter');
}

test('a failure is simulated and undone by keyboard alone', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^alice, Server/).focus();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Simulate failure' }).press('Enter');
  await expect(workbench.drawn(/^Data Disk, 500 GiB, .*Primary, in bob/)).toBeVisible();
  await expect(workbench.box(/^alice, Server/)).toBeFocused();
  await page.keyboard.press('Shift+F10');
  await page.getByRole('menuitem', { name: 'Recover' }).press('Enter');
  await expect(workbench.failureSteps().first()).toContainText('alice');
  await expect(workbench.drawn(/failed/)).toHaveCount(0);
});

test('one server is exported with a title by keyboard alone @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^bob, Server/).focus();
  await page.keyboard.press('Space');
  await run(workbench, 'export diagram');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByLabel('Export scope').focus();
  await page.keyboard.type('Sel');
  await dialog.getByLabel('Title', { exact: true }).press('Space');
  const save = dialog.getByRole('button', { name: 'Download SVG' });
  await expect(save).toBeEnabled();
  const { bytes } = await workbench.download(() => save.press('Enter'));
  expect(bytes.toString('utf8')).toMatch(/>bob<\/text>/);
  expect(bytes.toString('utf8')).not.toContain('>alice<');
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
});

test('the page is printed, and everything backed up, by keyboard alone @fresh @full', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await workbench.expectPrint(() => run(workbench, 'print PDF'));
  await page.keyboard.press('Escape');
  await workbench.waitUntilSaved();
  await page.getByRole('button', { name: 'Designs' }).press('Enter');
  const backUp = workbench.part(testIds.keptDesigns).getByRole('button', { name: 'Back up all designs' });
  const { bytes } = await workbench.download(() => backUp.press('Enter'));
  expect(bytes.toString('utf8')).toContain('Kolab Server 2');
});

test('holding the key deletes one element, and the next press does not delete one that is only focused', async ({
  workbench,
  page,
}) => {
  await workbench.startWithAllLayers('DRBD, cross-link');
  const boxes = workbench.box(/, Service/);
  const before = await boxes.count();
  await workbench.box(/^SMTP, Service in bob/).click();
  for (let beat = 0; beat < 8; beat += 1) await page.keyboard.down('Delete');
  await page.keyboard.up('Delete');
  const neighbour = workbench.box(/^IMAP, Service in bob/);
  await expect(neighbour).toBeFocused();
  for (const key of ['Delete', 'Control+d', 'Control+x']) {
    await page.keyboard.press(key);
    await expect(workbench.part(testIds.status)).toContainText('Select an element first.');
  }
  await expect(boxes).toHaveCount(before - 1);
  await neighbour.press('Space');
  await page.keyboard.press('Delete');
  await expect(neighbour).toHaveCount(0);
});

test('keys act on what is selected, whether it was added, clicked in the diagram or found', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^alice, Server/).focus();
  await page.keyboard.press('Alt+s');
  await expect(workbench.box(/^charlie, Server/)).toBeFocused();
  await page.keyboard.press('F2');
  await expect(page.getByRole('textbox', { name: 'New name for charlie' })).toBeFocused();
  await page.keyboard.press('Escape');
  await workbench.clickCard(/^bob,/);
  await page.keyboard.press('F2');
  await expect(page.getByRole('textbox', { name: 'New name for bob' })).toBeFocused();
  await page.keyboard.press('Escape');
  await workbench.palette('server').focus();
  await page.keyboard.press('/');
  await page.keyboard.type('bob');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^bob, Server/)).toBeFocused();
});

test('Enter takes the first target, and the menu of a row opens with a right click', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.box(/^alice, Server/).focus();
  await page.keyboard.press('Insert');
  const dialog = page.getByRole('dialog', { name: 'Add to alice' });
  await dialog.getByRole('textbox').fill('data disk');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  await expect(workbench.box(/^Data Disk 2, Disk in alice|^Data Disk, Disk in alice/)).toHaveCount(2);
  // The outline follows the diagram, and its new row moves bob's.
  const outline = workbench.part(testIds.outline);
  await expect(outline.getByRole('treeitem', { name: /^Data Disk/, selected: true })).toBeInViewport();
  await outline.getByRole('treeitem', { name: /^bob,.* Server/ }).click({ button: 'right' });
  // The menu stays open after pending focus timers have fired.
  await waitForFrames(page, 12);
  await expect(workbench.part(testIds.menu)).toHaveAccessibleName('Actions for bob');
});

import type { Locator } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expect, test, Workbench } from './support/workbench.ts';

/** The outline's row of an element. */
function row(workbench: Workbench, name: RegExp): Locator {
  return workbench.part(testIds.outline).getByRole('treeitem', { name });
}

test('a server is copied by keyboard: the copy has its own names and addresses, and undo takes it away', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await row(workbench, /^bob,.* Server/).press('Space');
  await page.keyboard.press('Control+c');
  await expect(workbench.part(testIds.status)).toContainText('Copied bob.');
  await page.keyboard.press('Control+v');
  await expect(workbench.part(testIds.status)).toContainText('Pasted bob.');
  await expect(workbench.box(/^bob2, Server in kolab/)).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByLabel('Hostname')).toHaveValue('bob2');
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/^bob2, Server/)).toHaveCount(0);
});

test('Ctrl+D duplicates, Ctrl+X moves to another place, and one undo step takes each back', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await row(workbench, /^alice,.* Server/).press('ArrowRight');
  await page.keyboard.press('Alt+k');
  await page.keyboard.press('Control+d');
  await expect(workbench.box(/^Data Disk 2, Disk in alice/)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Control+x');
  await expect(workbench.box(/^Data Disk 2, Disk in alice/)).toHaveCount(0);
  await page.keyboard.press('b');
  await page.keyboard.press('Control+v');
  await expect(workbench.box(/^Data Disk 2, Disk in bob/)).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/^Data Disk 2, Disk/)).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(workbench.box(/^Data Disk 2, Disk in alice/)).toBeVisible();
});

test('both servers of a pair are pasted as a cluster of their own', async ({ workbench, page }) => {
  await workbench.startAsNewUser('DRBD, single-primary');
  await row(workbench, /^alice,.* Server/).click();
  await row(workbench, /^bob,.* Server/).click({ modifiers: ['ControlOrMeta'] });
  await page.keyboard.press('Control+c');
  await page.keyboard.press('Control+v');
  await expect(workbench.part(testIds.status)).toContainText('Also added: the cluster kolab2, 2 fence devices');
  await expect(workbench.box(/, Server in kolab2/)).toHaveCount(2);
  await expect(workbench.drawn(/^One-Way Replication/)).toHaveCount(2);
  await expect(workbench.selectedBoxes()).toHaveCount(2);
  await page.keyboard.press('Control+z');
  await workbench.expectUnedited();
});

test('a pair is pasted into another tab, with what is replicated between its servers @full', async ({
  workbench,
  page,
  context,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await row(workbench, /^alice,.* Server/).click();
  await row(workbench, /^bob,.* Server/).click({ modifiers: ['ControlOrMeta'] });
  await page.keyboard.press('Control+c');
  await expect(workbench.part(testIds.status)).toContainText('Copied 2 elements.');
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.getByRole('button', { name: 'Designs' }).click();
  await second.part(testIds.start).getByRole('button', { name: 'Start with an empty design' }).click();
  await expect(second.part(testIds.drawingArea)).toBeVisible();
  await second.page.keyboard.press('Control+v');
  await expect(second.box(/^alice, Server/)).toBeVisible();
  await expect(second.box(/^bob, Server/)).toBeVisible();
  await expect(second.drawn(/^DRBD kolab, /)).toBeVisible();
});

test('Alt+drag puts a copy into the server that it is dropped on', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const disk = await restOf(workbench.box(/^OS Disk, Disk in alice/));
  const bob = await restOf(workbench.box(/^bob, Server/));
  await page.keyboard.down('Alt');
  await page.mouse.move(disk.x, disk.y);
  await page.mouse.down();
  await page.mouse.move(bob.x, bob.top + 8, { steps: 8 });
  await expect(workbench.part(testIds.gesture)).toContainText('Duplicate OS Disk');
  await page.mouse.up();
  await page.keyboard.up('Alt');
  await expect(workbench.box(/^OS Disk 2, Disk in bob/)).toBeVisible();
  await expect(workbench.box(/^OS Disk, Disk in alice/)).toBeVisible();
});

test('the menus copy, paste and duplicate without a key', async ({ workbench, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.startFrom('NAS');
  const menu = workbench.part(testIds.menu);
  await workbench.box(/^Kolab Server 1, Server/).click({ button: 'right', position: { x: 40, y: 10 } });
  await menu.getByRole('menuitem', { name: 'Duplicate' }).click();
  await expect(workbench.box(/^Kolab Server 3, Server/)).toHaveAttribute('aria-pressed', 'true');
  await workbench.box(/^Kolab Server 2, Server/).click({ button: 'right', position: { x: 40, y: 10 } });
  await menu.getByRole('menuitem', { name: 'Copy' }).click();
  await expect(workbench.part(testIds.status)).toContainText('Copied Kolab Server 2.');
  await workbench.box(/^Kolab Server 2, Server/).click({ button: 'right', position: { x: 40, y: 10 } });
  await menu.getByRole('menuitem', { name: 'Paste' }).click();
  await expect(workbench.box(/^Kolab Server 4, Server/)).toBeVisible();
});

test('in a text field, copy and paste act on text; pasted text that is not a design is refused with a reason', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  const name = page.getByLabel('Design name');
  await name.fill('Mail');
  await name.selectText();
  await page.keyboard.press('Control+c');
  await name.press('End');
  await page.keyboard.press('Control+v');
  await expect(name).toHaveValue('MailMail');
  await row(workbench, /^Kolab Server 1,.* Server/).click();
  await page.keyboard.press('Control+v');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Cannot open the clipboard');
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('Escape');
  await expect(workbench.box(/^Kolab Server 1, Server/)).toBeVisible();
});

test('a leftover text selection does not prevent copying the focused box', async ({ workbench, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.startFrom('NAS');
  const selected = (): Promise<string> => page.evaluate(() => getSelection()?.toString() ?? '');
  const area = await workbench.part(testIds.drawingArea).boundingBox();
  if (!area) throw new Error('There is no diagram.');
  await page.mouse.dblclick(area.x + 12, area.y + 6);
  await expect(page.getByRole('textbox', { name: 'New name for Box' })).toBeFocused();
  await page.keyboard.press('Escape');
  expect(await selected(), 'an empty place has no text').toBe('');
  await page.keyboard.press('Control+z');

  await workbench.part(testIds.inspector).getByText('Determines packages').dblclick();
  await expect.poll(selected).not.toBe('');
  await page.keyboard.press('Control+c');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await selected());
  await workbench.box(/^Kolab Server 2, Server/).focus();
  await page.keyboard.press('Control+c');
  await expect(workbench.part(testIds.status)).toContainText('Copied Kolab Server 2.');
});

test('DOT from the clipboard is reviewed, hostile parts are refused', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const paste = (text: string): Promise<void> =>
    page.evaluate((data) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', data);
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
  await paste(
    '{"format":"cluster-design-part","versions":{},"roots":["a"],"outside":{},"elements":{"a":{"type":"bomb"}}}',
  );
  await expect(page.getByRole('dialog')).toContainText('Unknown element type');
  await page.keyboard.press('Escape');
  await paste(
    'digraph { subgraph cluster_a { label="alice"; a [label="Data Disk"] } subgraph cluster_b { label="bob"; b [label="Data Disk"] } a -> b }',
  );
  const review = page.getByRole('dialog', { name: 'Import the clipboard' });
  await expect(review.getByRole('button', { name: 'Replace design' })).toBeEnabled();
  await page.keyboard.press('Escape');
  await expect(workbench.box(/^Kolab Server 1, Server/)).toBeVisible();
});

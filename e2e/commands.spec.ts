import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { PHONE, startFrom } from './support/phone.ts';
import { expect, test } from './support/workbench.ts';

test('Ctrl+K shows a tab with the focus in it, adds elements, and finds the bundle by its words @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const run = async (search: string, name: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(search);
    await expect(page.getByRole('option', { name })).toBeVisible();
    await page.getByRole('option', { name }).click();
  };
  await page.getByRole('button', { name: /^Commands/ }).click();
  await page.getByRole('option', { name: 'Show Files' }).click();
  await expect(page.getByRole('tab', { name: 'Files' })).toBeFocused();
  await run('server', 'Add Server');
  await expect(workbench.part(testIds.outline).getByRole('treeitem', { selected: true })).toHaveAccessibleName(
    /Server/,
  );
  await run('zip', 'Download bundle…');
  const bundle = page.getByRole('dialog', { name: 'Download bundle' }).getByRole('button', { name: 'Download' });
  await expect(bundle).toBeFocused();
  await expect(bundle).toBeInViewport();
  await page.keyboard.press('Escape');
  await run('copy link', 'Copy link…');
  const exporting = page.getByRole('dialog', { name: 'Export' });
  const link = exporting.getByRole('button', { name: 'Copy link' });
  await expect(link).toBeFocused();
  await expect(exporting.getByRole('img', { name: 'Preview of the exported diagram' })).toBeAttached();
  await expect(link, 'the preview that loads later does not push it away').toBeInViewport();
  await page.keyboard.press('Escape');
  await run('earlier', 'Version history…');
  await expect(page.getByRole('dialog', { name: 'Version history' })).toBeVisible();
  await page.keyboard.press('Escape');
  await run('two fabrics', 'SAN with two fabrics');
  await expect(workbench.drawn('Switch B', true)).toBeVisible();
  await page.getByRole('button', { name: 'Designs', exact: true }).click();
  await expect(workbench.part(testIds.keptDesigns)).toContainText('DRBD, single-primary');
});

/** Holds the list of commands back on its way, until the function is called that it gives. */
async function delayCommands(page: Page): Promise<() => void> {
  let arrive = (): void => undefined;
  const isHere = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(/CommandList-[^/]*\.js$/, async (route) => {
    await isHere;
    await route.continue();
  });
  return arrive;
}

test('what is typed before the list of commands has been fetched is searched for @fresh @full', async ({
  workbench,
  page,
}) => {
  const arrive = await delayCommands(page);
  await workbench.open();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('two fabrics');
  arrive();
  await expect(page.getByRole('combobox')).toHaveValue('two fabrics');
  await page.keyboard.press('Enter');
  await expect(workbench.part(testIds.diagram)).toContainText('LUN');
});

test('Enter before the list of commands has been fetched takes the first hit @fresh @full', async ({
  workbench,
  page,
}) => {
  const arrive = await delayCommands(page);
  await workbench.open();
  await page.keyboard.press('Control+k');
  await page.keyboard.type('nas');
  await page.keyboard.press('Enter');
  arrive();
  await expect(workbench.part(testIds.diagram)).toContainText('/export/kolab');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('shortcuts zoom, fit, search, edit fields and switch the theme, except while typing @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const alice = workbench.box(/^alice, Server/);
  const width = async (): Promise<number> => (await restOf(alice)).x && ((await alice.boundingBox())?.width ?? 0);
  await alice.click({ position: { x: 40, y: 10 } });
  const before = await width();
  await page.keyboard.press('+');
  await expect.poll(width).toBeGreaterThan(before * 1.1);
  await page.keyboard.press('Shift+Digit1');
  await expect.poll(width).toBeCloseTo(before, 0);
  await page.keyboard.press('Shift+Digit2');
  await expect.poll(width).toBeGreaterThan(before * 1.1);
  await page.keyboard.press('Alt+Enter');
  const first = workbench.part(testIds.inspector).locator('input, select, textarea').first();
  await expect(first).toBeFocused();
  const shown = await first.inputValue();
  await first.press('End');
  await page.keyboard.type('+-012/');
  await expect(first).toHaveValue(`${shown}+-012/`);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await workbench.box(/^bob, Server/).focus();
  const isDark = (): Promise<string | undefined> => page.evaluate(() => document.documentElement.dataset['theme']);
  const theme = await isDark();
  await page.keyboard.press('Alt+Shift+D');
  await expect.poll(isDark).not.toBe(theme);
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog', { name: 'Commands' })).toBeVisible();
});

test('an element added by a command gets the focus, and no command replaces the design by accident @full', async ({
  workbench,
  page,
}) => {
  await workbench.startEmpty();
  const run = async (search: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(search);
    await page.keyboard.press('Enter');
  };
  await run('add cluster');
  await expect(workbench.box(/^Cluster 1, Cluster/)).toBeFocused();
  await page.keyboard.press('Alt+s');
  await expect(workbench.box(/^alice, Server in Cluster 1/)).toBeVisible();
  for (const host of ['alice', 'bob']) {
    if (host === 'bob') {
      await workbench.box(/^Cluster 1, Cluster/).focus();
      await page.keyboard.press('Space');
      await run('add server');
    }
    await workbench.box(new RegExp(`^${host}, Server`)).focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('Space');
    await page.keyboard.press('Alt+k');
    await expect(workbench.box(new RegExp(`^Data Disk, Disk in ${host}`))).toBeVisible();
  }
  const disk = workbench.box(/^Data Disk, Disk in alice/);
  await disk.focus();
  await page.keyboard.press('ArrowUp');
  await expect(disk).not.toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(disk).toBeFocused();
  await expect(disk).toHaveAttribute('aria-pressed', 'true');
  await run('drbd');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/DRBD resource|Replicate/i);
  await expect(workbench.part(testIds.inspector)).toContainText(/DRBD (resource|volume|replica)/);
  await expect(workbench.box(/^alice, Server in Cluster 1/)).toBeVisible();
});

test('commands are found by the words of the menus, and nothing is deleted by part of a word @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const bob = workbench.box(/^bob, Server/);
  await bob.click({ position: { x: 40, y: 10 } });
  await bob.press('Alt+m');
  const entries = workbench.part(testIds.menu).getByRole('menuitem');
  await expect(entries.filter({ hasText: 'Simulate failure' })).toBeVisible();
  const labels = await entries.locator('> span > span').allTextContents();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog', { name: 'Commands' });
  const found = dialog.getByRole('option');
  const search = dialog.getByRole('combobox');
  // How many there are nobody types.
  for (const text of labels.map((label) => label.replace(/\d+ /, ''))) {
    await search.fill(text);
    await expect(found.first(), text).toContainText(text.replace(/…$/, ''));
  }
  await search.fill('let');
  await expect(found.filter({ hasText: 'Delete selection' })).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await expect(bob).toBeVisible();
  await page.keyboard.press('Control+k');
  await search.fill('simulate');
  await page.keyboard.press('Enter');
  await expect(bob).toHaveAccessibleName(/failed|fenced/);
});

test.describe('on a phone', () => {
  test.use(PHONE);

  test('elements and commands are found by taps @full', async ({ workbench, page }) => {
    await startFrom(workbench, 'DRBD, single-primary');
    const find = async (words: string, name: RegExp): Promise<void> => {
      await page.getByRole('button', { name: 'Commands' }).tap();
      await page.getByRole('dialog').getByRole('combobox').fill(words);
      await page.getByRole('option', { name }).tap();
      await expect(page.getByRole('dialog')).toHaveCount(0);
    };
    await find('bob', /^bob ?Server/);
    await expect(workbench.box(/^bob, Server/)).toHaveAttribute('aria-pressed', 'true');
    await find('delete', /^Delete selection/);
    await expect(workbench.box(/^bob, Server/)).toHaveCount(0);
  });
});

test('Esc closes a dialog that opens over the tooltip of a palette item', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('toolbar', { name: 'Available elements' }).getByRole('button').first().hover();
  await expect(page.getByRole('tooltip')).toHaveCount(1);
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog', { name: 'Commands' })).toBeVisible();
  await expect(page.getByRole('tooltip')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

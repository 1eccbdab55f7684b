import type { Locator, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { restOf, tabTo } from './support/gestures.ts';
import { CHOOSE } from './support/pickers.ts';
import { expect, exportButton, test, Workbench } from './support/workbench.ts';

/** Types the first letters of an entry of the menu that opens, as soon as it has the focus. */
async function pickEntry(page: Page, words: string): Promise<void> {
  await expect(page.getByRole('menu').locator(':focus').or(page.locator('[role="menu"]:focus'))).toBeVisible();
  // Recent files come a moment after the menu; nobody types the name of what is not there yet.
  const entry = page.locator('[role^="menuitem"]').filter({ hasText: new RegExp(`^${words}`, 'i') });
  await expect(entry.first()).toBeVisible();
  await page.keyboard.type(words);
  await expect(page.locator('[role^="menuitem"]:focus')).toHaveText(new RegExp(`^${words}`, 'i'));
  await page.keyboard.press('Enter');
}

/** Takes an entry of the menu of a box by its first letters. */
async function choose({ page }: Workbench, box: Locator, words: string): Promise<void> {
  await box.press('Shift+F10');
  await pickEntry(page, words);
}

test('an architect selects, renames, replicates, adds a peer and resizes panes by keyboard alone @full', async ({
  workbench,
  page,
}) => {
  await workbench.startWithAllLayers('GlusterFS');
  const server = workbench.box(/^Kolab Server 1, Server/);
  const inspector = workbench.part(testIds.inspector);
  await server.press('Space');
  await page.keyboard.press('Shift+ArrowDown');
  await page.keyboard.press('Shift+ArrowDown');
  await expect(inspector).toContainText('3 elements selected');
  await page.keyboard.press('Escape');

  await server.press('Enter');
  await server.press('Enter');
  await page.keyboard.type('mail');
  await page.keyboard.press('Enter');
  const mail = workbench.box(/^mail, Server/);
  await expect(mail).toBeFocused();
  await choose(workbench, mail, 'add a data disk');
  const disk = workbench.box(/^Data Disk, Disk in mail/);
  await expect(disk).toBeFocused();
  await page.keyboard.press('Alt+l');
  await page.keyboard.type('os disk (mail)');
  await expect(workbench.part(testIds.targets).getByText('would fail together')).toBeVisible();
  await page.keyboard.press('Escape');
  await choose(workbench, mail, 'replicate mail');
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);
  // The focus goes to what is new; a key that is pressed before belongs to that.
  await expect(workbench.drawn(/^DRBD r0, /)).toBeFocused();
  await choose(workbench, workbench.box(/^GlusterFS, /), 'add a server');
  await expect(workbench.figure()).toContainText('replica 3');

  const last = workbench.box(/^OS Disk, Disk in GlusterFS Node 1/);
  await mail.focus();
  for (let step = 0; step < 8; step += 1) await page.keyboard.press('+');
  await page.keyboard.press('ArrowDown');
  await expect(last).not.toBeInViewport();
  await page.keyboard.press('Home');
  while (!(await last.evaluateAll((found) => found.includes(document.activeElement))))
    await page.keyboard.press('ArrowDown');
  await expect(last).toBeFocused();
  await expect(last, 'the view follows the focus').toBeInViewport({ ratio: 1 });

  for (const [name, mark] of [
    ['Palette width', testIds.palette],
    ['Inspector width', testIds.inspector],
  ] as const) {
    const width = async (): Promise<number> => (await workbench.part(mark).boundingBox())?.width ?? 0;
    const before = await width();
    const divider = page.getByRole('separator', { name });
    await tabTo(divider);
    await page.keyboard.press(mark === testIds.palette ? 'ArrowRight' : 'ArrowLeft');
    await expect.poll(width).toBeGreaterThan(before + 20);
  }
});

test('an author configures and exports the diagram by keyboard alone @full', async ({ workbench, page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await workbench.startFrom('DRBD, single-primary');
  /** Types what is wanted into a list of choices that has the focus. */
  const pick = async (list: Locator, words: string): Promise<void> => {
    await list.focus();
    await page.keyboard.type(words);
  };
  const settings = workbench.part(testIds.inspector);
  // The direction and the labels apply to the Graphviz style.
  await page.getByRole('radiogroup', { name: 'Diagram style' }).getByRole('radio', { name: 'Graphviz' }).press('Space');
  await page.getByRole('button', { name: 'Look…' }).press('Enter');
  await pick(page.getByLabel('Start from'), 'Kolab');
  await page.getByRole('button', { name: 'Apply' }).press('Enter');
  const server = workbench.drawn(/^alice/).first();
  await pick(settings.getByLabel('Server labels'), 'Names');
  const filled = await server.locator('polygon, path').first().getAttribute('fill');
  await pick(settings.getByLabel('Frame style'), 'Outlined');
  await expect(server.locator('polygon, path').first()).not.toHaveAttribute('fill', filled ?? '');
  await pick(settings.getByLabel('Direction'), 'Top');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Change diagram direction');
  await page.getByRole('button', { name: 'Legend' }).press('Enter');
  await expect(page.getByRole('list', { name: 'Legend' })).toContainText('no access (healthy secondary)');
  const fitted = await restOf(server);
  await page.getByRole('button', { name: 'Zoom in', exact: true }).last().press('Enter');
  expect(await restOf(server)).not.toEqual(fitted);
  await page.getByRole('button', { name: 'Fit diagram' }).press('Enter');
  expect(await restOf(server)).toEqual(fitted);
  await page
    .getByRole('radiogroup', { name: 'Diagram style' })
    .getByRole('radio', { name: 'Workbench' })
    .press('Space');

  await exportButton(page).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  /** A button is disabled while the image is rendered, and `press` does not wait for that. */
  const activate = async (name: string): Promise<void> => {
    const button = dialog.getByRole('button', { name, exact: true });
    await expect(button).toBeEnabled();
    await button.press('Enter');
  };
  const save = async (what: string): Promise<Buffer> =>
    (await workbench.download(() => activate(`Download ${what}`))).bytes;
  const dressed = [
    /<svg [^>]*"Times,serif"[^]*>alice/,
    /<\/desc>\n<rect [^>]*fill="#10151c"/,
    />DRBD, single-primary<\/text>/,
    />active server<\/text>/,
  ];
  const plain = (await save('SVG')).toString();
  expect(dressed.filter((mark) => mark.test(plain))).toEqual([]);
  await dialog.locator('summary', { hasText: 'More formats' }).press('Enter');
  await pick(dialog.getByLabel('Diagram style'), 'Graphviz');
  await pick(dialog.getByLabel('Diagram background'), 'Dark background');
  await dialog.getByLabel('Title', { exact: true }).press('Space');
  await dialog.getByLabel('Legend').press('Space');
  const picture = (await save('SVG')).toString();
  expect(dressed.filter((mark) => mark.test(picture))).toEqual(dressed);
  await dialog.getByLabel('Transparent background').press('Space');
  expect((await save('SVG')).toString()).not.toMatch(/<\/desc>\n<rect /);
  await pick(dialog.getByLabel('PNG size'), '1');
  expect((await save('PNG')).readUInt32BE(16)).toBe(Math.ceil(Number(/ width="([\d.]+)"/.exec(picture)?.[1])));

  for (const [what, copied] of [
    ['link', /^http:[^ ]+\/#design=/],
    ['embed code', /^<img /],
    ['link', /^http:[^ ]+\/view\.html#design=/],
  ] as const) {
    if (copied.source.includes('view')) await dialog.getByLabel('Open read-only').press('Space');
    await activate(`Copy ${what}`);
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(copied);
  }
});

test('a writer chooses the theme, opens a recent file and takes over the design by keyboard alone @fresh @full', async ({
  workbench,
  page,
  context,
}) => {
  const entry = async (menu: string, name: string): Promise<void> => {
    await page.getByRole('button', { name: menu, exact: true }).press('Enter');
    await pickEntry(page, name);
  };
  await workbench.startFrom('NAS');
  const height = async (): Promise<number> => (await workbench.palette('server').boundingBox())?.height ?? 0;
  const dense = await height();
  await entry('Preferences', 'comfortable');
  await expect.poll(height).toBeGreaterThan(dense + 4);
  await page.evaluate(CHOOSE, 'kolab.json' as const);
  await entry('File', 'save');
  await expect(workbench.part(testIds.fileState)).toHaveText('Saved in kolab.json');
  await entry('Templates', 'san');
  await expect(page.getByLabel('Design name')).toHaveValue(/^SAN/);
  await entry('File', 'kolab.json');
  await expect(page.getByLabel('Design name')).toHaveValue('NAS');
  await workbench.waitUntilSaved();

  const second = new Workbench(await context.newPage());
  await second.open();
  await second.editorLoaded();
  await second.page.getByRole('button', { name: 'Edit in this tab' }).press('Enter');
  await expect(second.part(testIds.banners)).toBeEmpty();
  await second.box(/^OS Disk, Disk in Kolab Server 1/).press('Space');
  await second.page.keyboard.press('Delete');
  await expect(second.box(/^OS Disk, Disk in Kolab Server 1/)).toHaveCount(0);
  await page.bringToFront();
  await expect(workbench.part(testIds.banners)).toContainText('being edited in another tab');
});

import { unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import type { Folder } from '../tests/support/folder.ts';
import { isFull } from '../tests/support/full.ts';
import { template } from './support/examples.ts';
import { expect, test, Workbench } from './support/workbench.ts';

const tabsOf = ({ page }: Workbench) => page.getByRole('tablist', { name: 'Views' }).getByRole('tab');
const tab = (workbench: Workbench, name: string) => tabsOf(workbench).filter({ hasText: name });

async function addView({ page }: Workbench, name: string, fields: Record<string, string> = {}): Promise<void> {
  await page.getByRole('button', { name: 'Add view…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add view' });
  await dialog.getByLabel('Name').fill(name);
  await dialog.getByLabel('Caption').fill(`Caption of ${name}`);
  for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label).selectOption(value);
  await dialog.getByRole('button', { name: 'Add view' }).click();
  await expect(page.getByRole('tab', { name, selected: true })).toBeVisible();
}

async function failAlice(workbench: Workbench): Promise<void> {
  await workbench.openTab('Simulation');
  await workbench.page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).click();
}

/** Saves the design into the folder, and returns the files of "Export all figures". */
async function exportAll(workbench: Workbench, folder: Folder): Promise<Record<string, string>> {
  const { page } = workbench;
  folder.write('design.json', (await workbench.exportAs('design file')).bytes);
  const { bytes } = await workbench.download(() => page.getByRole('button', { name: 'Export all figures' }).click());
  await page.keyboard.press('Escape');
  const entries = Object.entries(unzipSync(bytes));
  return Object.fromEntries(entries.map(([path, content]) => [path.split('/')[1], Buffer.from(content).toString()]));
}

test('a callout is typed, changed and deleted in its view alone', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await addView(workbench, 'Customer');
  const inspector = workbench.part(testIds.inspector);
  await workbench.clickCard(/^bob/);
  await inspector.getByRole('button', { name: 'Add callout' }).click();
  await page.getByRole('textbox', { name: 'Callout on bob' }).fill('Takes over');
  await page.keyboard.press('Enter');
  await workbench.drawn(/Takes over/).click();
  await inspector.getByLabel('Text', { exact: true }).fill('Takes over in a minute');
  await expect(workbench.figure()).toContainText('Takes over in a minute');
  await tab(workbench, 'Main').click();
  await expect(workbench.figure()).not.toContainText('Takes over');

  await workbench.clickCard(/^bob/);
  await inspector.getByLabel('Note', { exact: true }).fill('Older model');
  await inspector.getByRole('button', { name: 'Add callout' }).click();
  await inspector.getByLabel('Text', { exact: true }).fill('To be replaced');
  await expect(workbench.figure()).toContainText('To be replaced');
  await inspector.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(workbench.figure()).toContainText('bob: Older model');
  await expect(workbench.figure()).not.toContainText('To be replaced');
  await tab(workbench, 'Customer').click();
  await expect(workbench.figure()).toContainText(/Takes over in a minute[^]*bob: Older model/);
});

test('three views follow a rename, and --check fails until they are exported again @full', async ({
  workbench,
  page,
  folder,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await expect(tabsOf(workbench)).toHaveCount(0);
  await addView(workbench, 'Network', { Style: 'docs' });
  await workbench.part(testIds.inspector).getByLabel('Preset', { exact: true }).selectOption('network');
  await expect(workbench.figure()).toContainText('192.0.2.31');
  await tab(workbench, 'Main').click();
  await expect(page.getByRole('radio', { name: 'Workbench' })).toBeChecked();
  await expect(workbench.figure()).not.toContainText('192.0.2.31');
  await failAlice(workbench);
  await addView(workbench, 'Failover');
  await expect(workbench.drawn(/^Data Disk, .*Primary, in bob/)).toBeVisible();
  await workbench.expectAccessible(testIds.diagram);
  await tab(workbench, 'Main').click();
  await expect(workbench.drawn(/^Data Disk, .*Primary, in alice/)).toBeVisible();

  const store = (files: Record<string, string>) =>
    Object.entries(files).forEach(([name, text]) => folder.write(name, text));
  const check = () => folder.sh('quorate render design.json --all-views --page md,rst -o . --check');
  const first = await exportAll(workbench, folder);
  expect(Object.keys(first).join(' ')).toBe(
    'failover.dot failover.placed.dot failover.svg figures.md figures.rst main.dot main.placed.dot main.svg network.dot network.svg',
  );
  store(first);
  expect(check()).toEqual({ status: 0, out: '', err: '' });

  await workbench.clickCard(/^alice/);
  await page.keyboard.press('F2');
  await page.getByRole('textbox', { name: 'New name for alice' }).fill('anna');
  await page.keyboard.press('Enter');
  await expect(workbench.figure()).toContainText('anna');
  const second = await exportAll(workbench, folder);
  for (const name of ['main', 'network', 'failover']) {
    expect(second[`${name}.svg`]).toContain('>anna<');
    expect(second[`${name}.svg`]).not.toMatch(/alice[ <,]|<metadata>/);
  }
  expect(second['figures.md']).toContain('Scenario: anna fails.](failover.svg)\n\nCaption of Failover');
  expect(check()).toMatchObject({
    status: 1,
    out: expect.stringMatching(/main.svg: stale[^]*network.svg: stale[^]*failover.svg: stale/),
  });
  store(second);
  if (isFull) expect(check()).toEqual({ status: 0, out: '', err: '' });
});

test('a view keeps its selection, reports a deletion, and is edited with undo @full', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^bob/);
  await addView(workbench, 'Standby', { Elements: 'current' });
  await expect(workbench.drawn(/^alice/)).toHaveCount(0);
  await tab(workbench, 'Standby').press('ArrowLeft');
  await expect(tab(workbench, 'Main')).toBeFocused();
  await workbench.clickCard(/^bob/);
  await page.keyboard.press('Delete');
  await tab(workbench, 'Standby').getByRole('img', { name: 'incomplete' }).click();
  await expect(page.getByText('bob was deleted, so the view is incomplete.')).toBeVisible();
  await workbench.part(testIds.undo).click();
  await expect(workbench.drawn(/^bob/)).toBeVisible();

  await page.getByRole('button', { name: 'Edit view…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Edit view' });
  await dialog.getByLabel('Name').fill('../MAIN');
  await expect(dialog).toContainText('has the same file name');
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeDisabled();
  await workbench.expectAccessible();
  await dialog.getByLabel('Name').fill('Second node');
  await dialog.getByLabel('Position').selectOption('First');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(tabsOf(workbench)).toHaveText(['Second node', 'Main']);
  await failAlice(workbench);
  await page.getByRole('button', { name: 'Save in view' }).click();
  await workbench.waitUntilSaved();
  await workbench.reloadInFullRun();
  await expect(workbench.drawn(/^Data Disk, .*Primary, in bob/)).toBeVisible();
  await workbench.editorLoaded();
  await page.getByRole('button', { name: 'Edit view…' }).click();
  await dialog.getByRole('button', { name: 'Delete view' }).click();
  await expect(tabsOf(workbench)).toHaveCount(0);
  await expect(workbench.drawn(/^Data Disk, .*Primary, in alice/)).toBeVisible();
  await workbench.part(testIds.undo).click();
  await expect(page.getByRole('tab', { name: 'Second node', selected: true })).toBeVisible();
});

test('the design document and the viewer show the views of an example @full', async ({ workbench, page, context }) => {
  await workbench.openDesign(JSON.parse(template('groupware')));
  await workbench.openExport();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByLabel('Open read-only').check();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('to the clipboard');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await workbench.waitUntilSaved();
  await page.reload();
  await expect(tabsOf(workbench)).toHaveCount(4);
  await workbench.expectPrint(() => page.keyboard.press('Control+p'));
  const figures = await workbench.documentFigures();
  // The first view is too tall for the summary, which has an overview instead.
  expect(figures).toHaveLength(5);
  expect(figures.join()).toContain('Scenario: alice fails.');

  const viewer = new Workbench(await context.newPage());
  await viewer.page.goto(link);
  await tab(viewer, 'Server failure').click();
  await expect(viewer.drawn(/^alice, (failed|fenced)/)).toBeVisible();
  await expect(viewer.page.getByText('the loss of one server of the pair')).toBeVisible();
  await expect(viewer.page.getByRole('button', { name: /view…$/ })).toHaveCount(0);
});

test.describe('the open view', () => {
  test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

  test('outlasts a reload and travels in a link @full', async ({ workbench, page }) => {
    await workbench.startFrom('DRBD, single-primary');
    await failAlice(workbench);
    await addView(workbench, 'Failover');
    await workbench.waitUntilSaved();
    await page.reload();
    await expect(page.getByRole('tab', { name: 'Failover', selected: true })).toBeVisible();
    await workbench.editorLoaded();
    await workbench.openExport();
    await page.getByLabel('Open read-only').check();
    await page.getByRole('button', { name: 'Copy link' }).click();
    await expect(page.getByRole('dialog').getByRole('status')).toContainText('to the clipboard');
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const viewer = await page.context().newPage();
    await viewer.goto(link);
    await expect(new Workbench(viewer).drawn(/^Data Disk, .*Primary, in bob/)).toBeVisible();
    await viewer.close();
  });
});

import { mkdirSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { editedFiles } from '../tests/import/editedFiles.ts';
import { countActions } from './support/countActions.ts';
import { dropFiles } from './support/dropFile.ts';
import { example } from './support/examples.ts';
import { tabTo } from './support/gestures.ts';
import { PHONE, smallTargets } from './support/phone.ts';
import { expect, test, type Workbench } from './support/workbench.ts';
import { isFull } from '../tests/support/full.ts';

/** A running cluster whose DRBD resource has no fencing. */
const FILES = editedFiles({
  'os-release': 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\nVERSION_ID="12"\n',
  'r0.res': [
    ['    fencing resource-and-stonith;\n', ''],
    ['    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";\n', ''],
    ['    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";\n', ''],
  ],
});

const review = (page: Page): Locator => page.getByRole('dialog', { name: 'Plan change' });
const status = (page: Page): Locator => review(page).getByRole('status').first();
const steps = (page: Page): Locator => review(page).getByRole('list', { name: 'Steps' }).getByRole('listitem');
const downloadButton = (page: Page): Locator => review(page).getByRole('button', { name: 'Download plan' });
const marks = (workbench: Workbench, mark: string): Locator =>
  workbench.part(testIds.changeMark).and(workbench.page.locator(`[data-mark="${mark}"]`));

async function importFiles(workbench: Workbench): Promise<void> {
  await dropFiles(workbench.part(testIds.start), FILES);
  await workbench.page.getByRole('button', { name: 'Replace design' }).click();
  await workbench.editorLoaded();
}

async function fixAndPlan(workbench: Workbench): Promise<void> {
  await workbench.part(testIds.findingsCount).click();
  await workbench
    .finding('drbd/no-fencing-no-quorum')
    .getByRole('button', { name: /^Set the fencing policy/ })
    .click();
  await workbench.page.getByRole('button', { name: 'Apply and plan change…' }).click();
  await expect(status(workbench.page)).toContainText('1 step: 1 without impact.');
}

async function openFromMenu(page: Page, item = 'Plan change…'): Promise<void> {
  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: item }).click();
}

/** Plans from a design file to the open design. */
async function planFrom(page: Page, design: object): Promise<void> {
  await openFromMenu(page);
  await review(page).getByLabel('Current state').selectOption('files');
  const file = { name: 'current.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(design)) };
  await review(page).getByLabel('Files', { exact: true }).setInputFiles(file);
}

test('dropped files lead to the plan for a fix in at most 6 actions, and the command plans the same', async ({
  workbench,
  page,
  folder,
}) => {
  const actions = await countActions(page);
  await importFiles(workbench);
  await fixAndPlan(workbench);
  await expect(steps(page).first()).toContainText(/r0.*No impact.*oak, elm/);
  await expect(marks(workbench, 'changed')).not.toHaveCount(0);
  expect(await actions(), 'the download is one more').toBe(5);
  await expect(review(page).getByLabel('Current state').locator('option:checked')).toContainText('As imported');
  await expect(page.locator('footer button', { hasText: 'Plan change…' })).toBeAttached();
  await expectStepByKeyboard(workbench);
  const { name, bytes } = await workbench.download(() => downloadButton(page).click());
  expect(name).toBe('forest-plan.zip');

  const archive = new Map(Object.entries(unzipSync(bytes)).map(([path, content]) => [path, strFromU8(content)]));
  expect([...archive.values()].join()).not.toMatch(/tiger lily|hunter2|open sesame/);
  // In the central directory, the mode of a file is six bytes before its name.
  expect(bytes.readUInt16LE(bytes.lastIndexOf('forest-plan/apply.sh') - 6) & 0o777).toBe(0o755);

  mkdirSync(folder.path('files'));
  for (const [file, text] of Object.entries(FILES)) folder.write(`files/${file}`, text);
  await page.keyboard.press('Escape');
  folder.write('target.json', (await workbench.exportAs('design file')).bytes);
  const stepsIn = (json: string): unknown =>
    (JSON.parse(json) as { steps: { title: string; commands: string[] }[] }).steps.map(({ title, commands }) => ({
      title,
      commands,
    }));
  const downloaded = archive.get('forest-plan/plan.json') ?? '';
  expect(downloaded).toContain('resource-and-stonith');
  expect(stepsIn(downloaded)).toEqual(stepsIn(folder.sh('quorate plan files target.json --format json').out));
});

async function expectStepByKeyboard(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await expect(review(page).getByLabel('Current state')).toBeFocused();
  const step = steps(page).first();
  await tabTo(step.getByRole('button'));
  await expect(marks(workbench, 'step')).toHaveCount(0);
  await page.keyboard.press('Enter');
  await expect(step.getByRole('button')).toHaveAttribute('aria-pressed', 'true');
  await expect(marks(workbench, 'step')).not.toHaveCount(0);
  await expect(step.locator('pre').first()).toBeHidden();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(step.locator('pre').first()).toBeVisible();
  await expect(step.getByRole('term')).toContainText(['Commands', 'Check', 'Undo']);
  await workbench.expectAccessibleInAllLooks('dialog[open]');
}

test('the imported state outlasts thirty later versions and a reload @fresh @full', async ({ workbench, page }) => {
  await page.clock.install();
  await importFiles(workbench);
  for (let minute = 1; minute <= 31; minute += 1) {
    await page.clock.fastForward(61_000);
    await page.getByLabel('Design name').fill(`Minute ${minute}`);
    await page.clock.fastForward(1_000);
    await expect(workbench.part(testIds.saveState)).toHaveAttribute('data-phase', 'saved');
  }
  await page.reload();
  await page.getByRole('contentinfo').getByRole('button', { name: 'Plan change…' }).click();
  const select = review(page).getByLabel('Current state');
  await expect(select.locator('option:checked')).toContainText('As imported');
  await expect(select.locator('option:not([value="files"])')).toHaveCount(30);
  await expect(status(page)).toContainText('No changes');
  await expect(downloadButton(page)).toBeDisabled();
});

test('a drawn design asks for its current state, and is planned from a saved version @fresh @full', async ({
  workbench,
  page,
}) => {
  await page.clock.install();
  await workbench.startWithAllLayers('DRBD, single-primary');
  await workbench.waitUntilSaved();
  await page.clock.fastForward(61_000);
  await workbench.part(testIds.outline).getByRole('treeitem', { name: /^Web/ }).first().click();
  await page.keyboard.press('Delete');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('Plan change');
  await page.keyboard.press('Enter');
  await expect(review(page)).toContainText('Select the version that was deployed');
  await expect(downloadButton(page)).toBeDisabled();
  await page.keyboard.press('Escape');

  await openFromMenu(page, 'Version history');
  await page.getByRole('list', { name: 'Versions' }).getByRole('button').last().click();
  await page.getByRole('button', { name: 'Plan change from this version' }).click();
  await expect(status(page)).toContainText('1 with an outage');
  await expect(steps(page).filter({ hasText: 'Interrupts service' })).toContainText(/Outage.*Web/);
  await expect(review(page)).toContainText(/RemovedWeb/);
  await review(page).getByLabel('Current state').selectOption({ index: 0 });
  await expect(status(page)).toContainText('No changes');
});

test('a server that was replaced with a blank one is planned without an edit', async ({ workbench, page, folder }) => {
  const design = example('drbd-single-primary');
  await workbench.openDesign(design);
  await planFrom(page, design);
  await expect(status(page)).toContainText('No changes');
  await review(page).getByText('Replaced servers and disks').click();
  await review(page).getByRole('checkbox', { name: 'bob', exact: true }).check();
  await expect(steps(page).filter({ hasText: 'Synchronize kolab from alice to bob' })).toHaveCount(1);
  await expect(downloadButton(page)).toBeEnabled();
  if (!isFull) return;
  await workbench.expectAccessible();
  folder.write('design.json', JSON.stringify(design));
  const { out } = folder.sh('quorate plan design.json design.json --replace bob --format json');
  await expect(steps(page)).toHaveCount((JSON.parse(out) as { steps: unknown[] }).steps.length);
});

test('the dialog asks for the sizes that the import lacks, and grows the volume @full', async ({
  workbench,
  page,
  folder,
}) => {
  mkdirSync(folder.path('files'));
  for (const [file, text] of Object.entries(FILES)) folder.write(`files/${file}`, text);
  const { out } = folder.sh('quorate import files');
  await workbench.openDesign(JSON.parse(out.replaceAll('"type": "disk"', `$&, "size": ${800 * 1024 ** 3}`)));
  await planFrom(page, JSON.parse(out));
  await expect(steps(page).first()).toContainText('Its current size is unknown');
  for (const host of ['oak', 'elm'])
    await review(page)
      .getByLabel(new RegExp(`^Current size of .* ${host}$`))
      .fill('500 GiB');
  await expect(steps(page).filter({ hasText: 'Grow /dev/drbd0 of r0' })).toHaveCount(1);
  await workbench.expectAccessible();
});

test('a design with a new error is refused with that error', async ({ workbench, page }) => {
  await workbench.openDesign(example('drbd-single-primary', { 'drbd-kolab': { fencing: 'dont-care' } }));
  await planFrom(page, example('drbd-single-primary'));
  await expect(status(page)).toContainText('No plan: the open design has errors');
  await expect(review(page).getByRole('list', { name: 'Problems' })).toContainText('drbd/no-fencing-no-quorum');
  await expect(downloadButton(page)).toBeDisabled();
});

test.describe('on a phone', () => {
  test.use(PHONE);

  test('the review fits the screen, and marks an element of a hidden layer', async ({ workbench, page }) => {
    const { elements, ...rest } = example('drbd-single-primary');
    const { 'floating-address-192-0-2-10': _, ...others } = elements;
    await workbench.openDesign({ ...rest, elements });
    await planFrom(page, { ...rest, elements: others });
    await expect(marks(workbench, 'added')).toHaveAttribute('data-of', 'floating-address-192-0-2-10');
    await steps(page).first().getByText('Commands, check and undo').tap();
    const overflowing = await review(page).evaluate(
      (dialog) =>
        [...dialog.querySelectorAll('div, pre')].filter(
          (one) => one.scrollWidth > one.clientWidth + 1 && getComputedStyle(one).overflowX === 'auto',
        ).length,
    );
    expect(overflowing).toBe(0);
    expect(await smallTargets(page)).toEqual([]);
  });
});

import { join } from 'node:path';
import type { BrowserContextOptions } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { contentOf, LINKED_DESIGN, releasesWith, releasesWithExports } from './support/releases.ts';
import { expect, test, Workbench } from './support/workbench.ts';

const NAME = 'Design name';

type StorageState = Exclude<BrowserContextOptions['storageState'], string | undefined>;

interface SavedDesign {
  readonly title: string;
  readonly text: string;
  readonly versions: readonly { readonly text: string; readonly at: number; readonly label: string }[];
}

const designsIn = (backup: string): readonly SavedDesign[] =>
  (JSON.parse(backup) as { designs: SavedDesign[] }).designs;

/** Saves the open design as a file, and compares all of it. */
async function expectOpen(workbench: Workbench, text: string): Promise<void> {
  await expect(workbench.page.getByLabel(NAME)).toHaveValue((JSON.parse(text) as { title: string }).title);
  await expect(workbench.figure()).toBeVisible();
  // Without a file picker, saving is a download.
  await workbench.page.evaluate(() => Object.defineProperty(window, 'showSaveFilePicker', { value: undefined }));
  const { bytes } = await workbench.download(() => workbench.page.keyboard.press('Control+s'));
  expect(contentOf(bytes.toString())).toEqual(contentOf(text));
}

/** With the list of designs shown: a new backup has all designs with all their versions, and each design opens. */
async function expectSaved(workbench: Workbench, designs: readonly SavedDesign[]): Promise<void> {
  const list = workbench.part(testIds.keptDesigns);
  await expect(list.getByRole('heading', { level: 4 })).toHaveCount(designs.length);
  const { bytes } = await workbench.download(() => list.getByRole('button', { name: 'Back up all designs' }).click());
  const contents = (saved: readonly SavedDesign[]): unknown =>
    Object.fromEntries(
      saved.map(({ title, text, versions }) => [
        title,
        [contentOf(text), versions.map(({ at, label, text: old }) => [at, label, contentOf(old)])],
      ]),
    );
  expect(contents(designsIn(bytes.toString()))).toEqual(contents(designs));
  for (const { title, text } of designs.toReversed()) {
    if (!(await list.isVisible())) await workbench.page.getByRole('button', { name: 'Designs' }).click();
    await list.getByRole('button', { name: `Open ${title}` }).click();
    await expectOpen(workbench, text);
  }
}

for (const { name, folder, read } of releasesWith('backup.json')) {
  test.describe(`what release ${name} wrote opens whole`, () => {
    const linked = read(LINKED_DESIGN);
    const saved = designsIn(read('backup.json'));

    test('images and a design file', async ({ workbench }) => {
      // The design between the images shows that the second one has replaced what was open.
      for (const file of ['picture.svg', 'waivers-and-options.quorate.json', 'picture.png']) {
        await workbench.part(testIds.fileInput).setInputFiles(join(folder, file));
        await expectOpen(workbench, file.endsWith('.json') ? read(file) : linked);
      }
    });

    test('a link and a view-only link @fresh @full', async ({ workbench, page }) => {
      const fragment = read('permalink-fragment.txt').trim();
      await page.goto(`./${read('view-only-link.txt').trim()}`);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText((JSON.parse(linked) as SavedDesign).title);
      await expect(workbench.figure()).toBeVisible();
      const target = await page.getByRole('link', { name: 'Open in Quorate' }).getAttribute('href');
      for (const address of new Set([`./${fragment}`, `./${new URL(target ?? '', page.url()).hash}`])) {
        await page.goto('about:blank');
        await page.goto(address);
        await expect(page.getByRole('dialog', { name: 'Open a shared design' })).toBeVisible();
        await page.keyboard.press('Enter');
        await expectOpen(workbench, linked);
      }
    });

    test('a backup @full', async ({ workbench }) => {
      await workbench.part(testIds.fileInput).setInputFiles(join(folder, 'backup.json'));
      await expectSaved(workbench, saved);
    });

    test('the browser database, which holds the designs of the backup @core', async ({ browser, baseURL }) => {
      const state = JSON.parse(read('storage-state.json')) as StorageState;
      const origins = state.origins.map((stored) => ({ ...stored, origin: new URL(baseURL ?? '').origin }));
      const context = await browser.newContext({ storageState: { ...state, origins } });
      const workbench = new Workbench(await context.newPage());
      await workbench.open();
      await expectOpen(workbench, saved[0]?.text ?? '');
      await workbench.page.getByRole('button', { name: 'Designs' }).click();
      await expectSaved(workbench, saved);
      await context.close();
    });
  });
}

for (const { name, folder, files, designIn } of releasesWithExports) {
  test(`the image and the imported and drawn designs of release ${name} open whole @full`, async ({ workbench }) => {
    for (const file of files.filter((path) => /^(imported|drawn)-|\.(svg|png)$/.test(path))) {
      await workbench.part(testIds.fileInput).setInputFiles(join(folder, file));
      // Several of these designs have the same title, so the title does not show that the file is open.
      await expect(workbench.part(testIds.undo)).toHaveAccessibleName(new RegExp(`^Undo: \\w+ .*${file}`));
      await expectOpen(workbench, designIn(file));
    }
  });
}

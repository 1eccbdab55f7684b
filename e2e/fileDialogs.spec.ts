import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';

test.use({ hasTouch: true });

test('designs and backups are chosen in the dialog of the browser: by a click, by a key and by a tap @full', async ({
  workbench,
  page,
}) => {
  // The browser gives its dialogs to the story from the first listener on, and a key would be faster than that.
  page.on('filechooser', () => undefined);
  const choose = async (content: object, act: () => Promise<void>): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), act()]);
    const buffer = Buffer.from(JSON.stringify(content));
    await chooser.setFiles({ name: 'chosen.json', mimeType: 'application/json', buffer });
  };
  // Other browsers have no such dialog; the one of Chromium is played in the stories of files that are saved.
  await page.evaluate(() => Object.defineProperty(window, 'showOpenFilePicker', { value: undefined }));
  const name = page.getByLabel('Design name');
  const open = page.getByRole('button', { name: 'Open or import…' });
  const chooseFiles = page.getByRole('button', { name: 'Choose files' });
  await open.click();
  await choose(example('nas'), () => chooseFiles.click());
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await choose(example('san'), () => page.keyboard.press('Control+o'));
  await expect(name).toHaveValue(/^SAN/);
  await choose(example('glusterfs'), async () => {
    await page.getByRole('button', { name: 'File', exact: true }).tap();
    await page.getByRole('menuitem', { name: 'Open a file' }).tap();
  });
  await expect(name).toHaveValue(/^GlusterFS/);

  await page.getByRole('button', { name: 'Designs' }).click();
  const titles = workbench.part(testIds.keptDesigns).getByRole('heading', { level: 4 });
  for (const [title, act] of [
    ['Clicked', () => chooseFiles.click()],
    ['Pressed', () => chooseFiles.press('Enter')],
    ['Tapped', () => chooseFiles.tap()],
  ] as const) {
    const text = JSON.stringify({ ...example('nas'), title });
    const designs = [{ title, text, at: Date.now(), versions: [] }];
    await open.click();
    await choose({ format: 'quorate-backup', version: 1, designs }, act);
    await expect(titles.filter({ hasText: title })).toBeVisible();
  }
});

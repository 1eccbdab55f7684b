import { strFromU8, unzipSync } from 'fflate';
import { countActions } from './support/countActions.ts';
import { expect, test } from './support/workbench.ts';

test('a pair becomes a Word file with two options and a recommendation in at most 20 actions @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const actions = await countActions(page);
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  const dialog = page.getByRole('dialog');
  await workbench.drawn(/^Data Disk, .*in alice/).click();
  await press('Change storage to…');
  for (const type of ['SAN', 'GlusterFS']) {
    await dialog.getByText(type, { exact: true }).click();
    await press('Save as another design');
    await expect(dialog.getByText(`${type} (saved)`)).toBeVisible();
  }
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await workbench.openDocument();
  for (const name of [/SAN/, /GlusterFS/]) await dialog.getByRole('checkbox', { name }).check();
  const preview = workbench.documentPreview();
  await expect(preview.getByRole('heading', { name: 'GlusterFS option' })).toBeVisible();
  await press('Add a section');
  await page.keyboard.insertText('Recommendation');
  await dialog.getByLabel('Text', { exact: true }).click();
  await page.keyboard.insertText(
    'We recommend **the DRBD pair**:\n\n- It has the least hardware.\n- See [the guide](https://example.org/guide). <b>x</b>',
  );
  await expect(preview.getByRole('heading', { level: 2 })).toContainText([
    'Summary',
    'Options',
    'Recommendation',
    'How it works',
  ]);
  await expect(preview.getByRole('listitem').filter({ hasText: 'See the guide. <b>x</b>' })).toBeInViewport();
  const { bytes } = await workbench.download(() => press('Download Word'));
  // Each of the two texts counts as one action.
  expect((await actions()) + 2).toBeLessThanOrEqual(20);
  const text = strFromU8(unzipSync(bytes)['word/document.xml']!).replace(/<[^>]+>/g, '');
  expect(text).toMatch(/DRBD, single-primarySAN optionGlusterFS option.*We recommend the DRBD pair:/);
  await workbench.expectAccessible();
  await page.keyboard.press('Escape');
  await workbench.reloadInFullRun();

  await page.getByRole('button', { name: 'File', exact: true }).click();
  await page.getByRole('menuitem', { name: /^Compare designs/ }).click();
  await dialog.getByRole('checkbox', { name: /GlusterFS/ }).uncheck();
  await expect(
    preview
      .getByRole('row', { name: /^Is stopped by/ })
      .getByRole('cell')
      .nth(2),
  ).toContainText('SAN Array');
});

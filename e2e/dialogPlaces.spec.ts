import { expect, test } from './support/workbench.ts';

for (const [list, keys] of [
  ['commands', 'Control+k'],
  ['what can be added', 'Insert'],
] as const) {
  test(`the search field stays where it is while the list of ${list} gets shorter`, async ({ workbench, page }) => {
    await workbench.startFrom('DRBD, single-primary');
    await workbench.box(/^bob, Server/).press('Space');
    await page.keyboard.press(keys);
    const dialog = page.getByRole('dialog');
    const entries = dialog.getByRole('option').or(dialog.getByRole('listitem'));
    await expect(entries.first()).toBeVisible();
    const search = dialog.getByPlaceholder('Search');
    const before = await search.boundingBox();
    await search.fill('zzz');
    await expect(entries).toHaveCount(0);
    expect(await search.boundingBox()).toEqual(before);
  });
}

test('in a small window, the focus and the title stay visible throughout the wizard dialog @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await page.setViewportSize({ width: 360, height: 640 });
  await page.keyboard.press('Control+k');
  await page.keyboard.type('insert a deployment');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  await expect(dialog.getByRole('radio', { name: 'DRBD cluster' })).toBeFocused();
  for (const key of ['Tab', 'Shift+Tab', 'ArrowDown']) {
    for (let step = 0; step < 8; step += 1) {
      await page.keyboard.press(key);
      // A radio button is seen as the card around it.
      await expect(dialog.locator('label:has(:focus), :focus').first()).toBeInViewport();
      await expect(dialog.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
    }
  }
});

import { testIds } from '../src/app/ui/testIds.ts';
import { example } from './support/examples.ts';
import { expect, test } from './support/workbench.ts';
import { everyNth, sample } from '../tests/support/full.ts';

test('a design survives the reload @fresh @core', async ({ workbench, page }) => {
  await workbench.startFrom('GlusterFS');
  await page.getByLabel('Design name').fill('Mail for Example Ltd');
  await page.getByLabel('Design name').press('Enter');
  await expect(workbench.part(testIds.saveState)).toHaveText(/Saved in this browser at \d{1,2}:\d{2}/);
  await page.reload();
  await expect(page.getByLabel('Design name')).toHaveValue('Mail for Example Ltd');
  await expect(workbench.drawn(/^GFS Mount,/)).toHaveCount(2);
});

test('undo goes all the way back to the empty page', async ({ workbench, page }) => {
  await workbench.startFrom('SAN');
  await page.getByLabel('Design name').fill('Renamed');
  await page.getByLabel('Design name').press('Enter');
  const undo = workbench.part(testIds.undo);
  while (await undo.isEnabled()) await undo.click();
  await expect(workbench.part(testIds.start)).toBeVisible();
  await workbench.part(testIds.redo).click();
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
});

test('pasted text that cannot be opened is there again, to be corrected', async ({ workbench, page }) => {
  const paste = page.getByRole('button', { name: 'Open or import…' });
  const text = page.getByRole('dialog').getByRole('textbox');
  await paste.click();
  await text.fill('digraph { a -> b; half written');
  await page.getByRole('dialog').getByRole('button', { name: 'Open' }).click();
  await expect(page.getByRole('dialog', { name: 'Cannot open the pasted text' })).toBeVisible();
  await page.keyboard.press('Escape');
  await paste.click();
  await expect(text).toHaveValue('digraph { a -> b; half written');
  await text.fill(JSON.stringify(example('nas')));
  await page.getByRole('dialog').getByRole('button', { name: 'Open' }).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
});

test.describe('a bad file is refused with its place, and the open design stays', () => {
  const cases = [
    ['noise', 'hello', /Unknown file format/],
    ['a truncated design', '{"format":"cluster-design","versions":{', /truncated/],
    ['another JSON', '{"format":"drawio"}', /cluster-design/],
    [
      'a newer design',
      '{"format":"cluster-design","versions":{"drbd":99},"title":"x","targetOs":"debian-12","profile":"lab","view":{"hiddenLayers":[],"direction":"LR","titles":"names"},"elements":{},"waivers":{}}',
      /newer version of Quorate/,
    ],
    ['a malformed graph', 'digraph { a -- b }', /syntax error/],
    ['markup', '<img src=x onerror="document.title=1">', /HTML or XML/],
  ] as const;
  for (const [what, text, message] of sample(cases, everyNth(5))) {
    test(what, async ({ workbench, page }) => {
      await workbench.startFrom('NAS');
      await workbench
        .part(testIds.fileInput)
        .setInputFiles({ name: 'file<b>.json', mimeType: 'text/plain', buffer: Buffer.from(text) });
      const dialog = page.getByRole('dialog', { name: /Cannot open/ });
      await expect(dialog).toContainText(message);
      await page.keyboard.press('Escape');
      await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
    });
  }
});

test('a graph without storage opens as boxes, frames and arrows, with its colors', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const graph = 'digraph { subgraph cluster_a { label=Office; Printer [color=navy] } Users -> Printer [weight=2] }';
  await workbench
    .part(testIds.fileInput)
    .setInputFiles({ name: 'office.gv', mimeType: 'text/plain', buffer: Buffer.from(graph) });
  const dialog = page.getByRole('dialog', { name: /^Import/ });
  await expect(dialog).toContainText('not kept: weight');
  await dialog.getByRole('button', { name: 'Replace design' }).click();
  await expect(workbench.drawn(/^Printer/).first()).toBeVisible();
  expect((await workbench.exportAs('SVG')).bytes.toString('utf8')).toContain('stroke="#000080"');
});

test('hostile names are shown as text everywhere', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const name = '</script><img src=x onerror="document.title=1">"\\n{__proto__}';
  await workbench.clickCard(/^Kolab Server 1/);
  const box = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  await box.fill(name);
  await box.press('Enter');
  await expect(workbench.figure()).toContainText('</script>');
  await workbench.openTab('DOT');
  await expect(workbench.part(testIds.dotText)).toContainText('onerror=&quot;document.');
  await workbench.chooseStyle('Graphviz');
  await expect(workbench.part(testIds.dotText)).toContainText('&quot;document.title=1&quot;');
  expect(await page.title()).not.toBe('1');
});

test('the name cannot be edited until the design of the last visit is open @fresh', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await workbench.waitUntilSaved();
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/\/editor-[^/]+\.js$/, async (route) => {
    await released;
    await route.continue();
  });
  await page.reload({ waitUntil: 'commit' });
  const name = page.getByLabel('Design name');
  await expect(name).toBeDisabled();
  release();
  await name.fill('Renamed');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await expect(name).toHaveValue('Renamed');
});

test('preferences, pane sizes and the declined tour survive a reload @full', async ({ workbench, page }) => {
  const button = (name) => page.getByRole('button', { name, exact: true });
  const choices = ['Dark', 'High contrast', 'Zoom', 'Comfortable'].map((name) =>
    page.getByRole('menuitemradio', { name, exact: true }),
  );
  const paletteWidth = async () => Math.round((await workbench.part(testIds.palette).boundingBox()).width);
  await button('Not now').click();
  await workbench.startFrom('NAS');
  for (const choice of choices) {
    await button('Preferences').click();
    await choice.click();
    await expect(button('Preferences')).toBeFocused();
  }
  const narrow = await paletteWidth();
  await page.getByRole('separator', { name: 'Palette width' }).press('ArrowRight');
  await expect.poll(paletteWidth).toBeGreaterThan(narrow);
  const wide = await paletteWidth();
  await workbench.openTab('Findings');
  await button('Maximize panel').click();
  await expect(button('Restore panel')).toBeVisible();
  await workbench.waitUntilSaved();

  await page.reload();
  await expect(button('Restore panel')).toBeVisible();
  await expect.poll(paletteWidth).toBe(wide);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await button('Preferences').click();
  for (const choice of choices) await expect(choice).toBeChecked();
  await page.keyboard.press('Escape');
  await button('Designs').click();
  await expect(workbench.part(testIds.keptDesigns)).toBeVisible();
  await expect(page.getByRole('region', { name: 'Tour' })).toHaveCount(0);
});

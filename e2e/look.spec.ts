import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

const COMPANY = `digraph {
  node [fontname=Verdana, shape=box, style=filled, fillcolor="#e0f2e9", color="#006400"]; edge [color="#006400", penwidth=2]
  subgraph cluster_1 { label=Primary; a [label="Data Disk", shape=box3d] }
  subgraph cluster_2 { label=Secondary; b [label="Data Disk", shape=box3d, fillcolor=white] }
  mail -> a; a -> b [label="Block mirroring"]
}`;

const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

test('a look from a DOT file is kept for new designs, and the command writes the same DOT @fresh @full', async ({
  workbench,
  page,
}, info) => {
  const dialog = page.getByRole('dialog', { name: 'Look' });
  await workbench.startAsNewUser('DRBD, single-primary');
  await page.getByRole('button', { name: 'Look…' }).click();
  const chooser = page.waitForEvent('filechooser');
  await dialog.getByRole('button', { name: /^Take from/ }).click();
  await (await chooser).setFiles(file('company.dot', COMPANY));
  await expect(dialog.getByRole('status').first()).toContainText(
    /Taken from company.dot.*Font: Verdana.*Not taken.*penwidth/,
  );
  await workbench.expectAccessibleInAllLooks('dialog');
  await dialog.getByLabel('Use for new designs too').check();
  const saved = await workbench.download(() => dialog.getByRole('button', { name: 'Save look file' }).click());
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(workbench.figure().getByText('Block mirroring')).toHaveCSS('font-family', /^Verdana/);
  await expect(workbench.drawn(/^bob, Secondary/)).toBeVisible();

  await workbench.switchToTemplate('DRBD, cross-link');
  await expect(workbench.figure().getByText('Block mirroring')).toHaveCount(2);
  const quorate = (args, input = '') =>
    execFileSync(process.execPath, ['dist/cli/quorate.js', ...args], { input }).toString();
  writeFileSync(info.outputPath('look.json'), saved.bytes);
  const written = quorate(['render', '-', '--look', info.outputPath('look.json')], quorate(['new', 'drbd-cross-link']));
  expect((await workbench.exportAs('DOT')).bytes.toString()).toBe(written);
  await page.keyboard.press('Escape');

  await workbench.chooseStyle('Workbench');
  await expect(workbench.figure().locator('[fill="#e0f2e9"]').first()).toBeVisible();
  await expect(workbench.figure()).toHaveCSS('font-family', /^Verdana/);

  await page.getByRole('button', { name: 'Look…' }).click();
  await expect(dialog.getByLabel('Use for new designs too')).toBeChecked();
  await dialog.getByRole('button', { name: /^Reset to/ }).click();
  await expect(dialog.getByLabel('Use for new designs too')).not.toBeChecked();
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(workbench.figure()).not.toHaveCSS('font-family', /^Verdana/);
  await workbench.switchToTemplate('NAS');
  await expect(workbench.figure(), 'resetting one design keeps the default').toHaveCSS('font-family', /^Verdana/);
});

test('the preview follows each setting, a bad value or file is explained, and one Undo takes it all back', async ({
  workbench,
  page,
}) => {
  const dialog = page.getByRole('dialog', { name: 'Look' });
  const preview = () =>
    dialog.getByAltText('Preview of the look').evaluate(async ({ src }) => {
      const image = new Image();
      image.src = src;
      await image.decode();
      return src;
    });
  await workbench.startAsNewUser('DRBD, single-primary');
  await page.getByRole('button', { name: 'Look…' }).click();
  await expect(dialog.getByAltText('Preview of the look')).toHaveAttribute('src', /^blob:/);
  const before = await preview();
  await dialog.getByText('Colors', { exact: true }).click();
  const fill = dialog.getByRole('textbox', { name: 'Passive copy, fill', exact: true });
  await fill.fill('blue');
  await expect(fill).toHaveAccessibleDescription(/Expected a color/);
  await expect(dialog.getByRole('button', { name: 'Apply' })).toBeDisabled();
  await fill.blur();
  await expect(fill).toHaveValue('#0000ff');
  await fill.fill('DDEEFF');
  await expect.poll(preview).not.toBe(before);
  await workbench.part(testIds.lookInput).setInputFiles(file('look.json', '{\n"base": "retro"\n}'));
  await expect(dialog.getByRole('status').first()).toContainText('base: Expected one of modern, kolab.line 2');
  await dialog.getByText('Wording').click();
  await dialog.getByLabel('Slave').fill('Secondary');
  await dialog.getByRole('button', { name: 'Apply' }).click();
  await expect(workbench.figure().locator('[fill="#ddeeff"]')).toHaveCount(1);
  await expect(workbench.drawn(/^bob, Secondary/)).toBeVisible();
  await workbench.part(testIds.undo).click();
  await expect(workbench.drawn(/^bob, Slave/)).toBeVisible();

  await workbench
    .part(testIds.fileInput)
    .setInputFiles(file('team.json', '{"format": "quorate-look", "base": "kolab"}'));
  await expect(dialog.getByLabel('Start from')).toHaveValue('kolab');
});

test('a look that is applied on the start page goes into the next design, and a pasted pair is drawn as simply as the first @fresh', async ({
  workbench,
  page,
}) => {
  await workbench.forgetPreferences();
  const look = { format: 'quorate-look', base: 'modern', words: { Slave: 'Follower' } };
  await workbench.part(testIds.fileInput).setInputFiles(file('team.json', JSON.stringify(look)));
  await page.getByRole('dialog', { name: 'Look' }).getByRole('button', { name: 'Apply' }).click();
  await page.getByRole('button', { name: 'Create with the wizard' }).click();
  await expect(page.getByRole('img', { name: 'Diagram' })).toHaveAttribute('src', /Follower/);
  await page.keyboard.press('Escape');
  await workbench.startFromCard('DRBD, single-primary');
  await expect(workbench.drawn(/^bob, Follower/)).toBeVisible();

  const layers = page.getByRole('button', { name: /^Layers/ });
  const before = await layers.textContent();
  const outline = workbench.part(testIds.outline);
  await outline
    .getByRole('treeitem', { name: /^alice/ })
    .first()
    .click();
  await outline
    .getByRole('treeitem', { name: /^bob/ })
    .first()
    .click({ modifiers: ['ControlOrMeta'] });
  await page.keyboard.press('ControlOrMeta+d');
  await expect(workbench.drawn(/^bob\w*, Follower/)).toHaveCount(2);
  await expect(layers).toHaveText(before);
});

import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

const NAME = 'Design name';

async function restore(workbench: Workbench, bytes: Buffer): Promise<void> {
  await workbench
    .part(testIds.fileInput)
    .setInputFiles({ name: 'backup<b>.json', mimeType: 'application/json', buffer: bytes });
}

test('everything is backed up as one file and restored into an empty browser @fresh @core', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('NAS');
  await page.getByLabel(NAME).fill('First');
  await workbench.switchToTemplate('SAN');
  await page.getByLabel(NAME).fill('Second');
  await page.getByRole('button', { name: 'Designs' }).click();
  const kept = workbench.part(testIds.keptDesigns);
  const titles = kept.getByRole('heading', { level: 4 });
  await expect(titles).toHaveText(['Second', 'First']);
  const file = await workbench.download(() => kept.getByRole('button', { name: 'Back up all designs' }).click());
  expect(file.name).toMatch(/^quorate-backup-\d{4}-\d\d-\d\d\.json$/);

  // What is here already is not doubled.
  await restore(workbench, file.bytes);
  await expect(workbench.part(testIds.status)).toContainText('Restored: 0 designs. Already present: 2.');

  await page.evaluate(async () => {
    for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name ?? '');
    localStorage.clear();
    sessionStorage.clear();
  });
  await page.reload();
  await expect(workbench.part(testIds.start)).toBeVisible();
  await expect(kept).toHaveCount(0);
  await restore(workbench, file.bytes);
  await expect(titles).toHaveText(['Second', 'First']);
  await kept.getByRole('button', { name: 'Open First' }).click();
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
});

test('a hostile or damaged backup is refused with a reason, and its valid designs are restored', async ({
  workbench,
  page,
}) => {
  await restore(workbench, Buffer.from('{"format":"quorate-backup",<img src=x onerror="document.title=1">'));
  const dialog = page.getByRole('dialog', { name: /Cannot restore/ });
  await expect(dialog).toContainText('not a Quorate backup');
  await page.keyboard.press('Escape');
  const hostile = '{"format":"cluster-design","elements":{"__proto__":{"polluted":1}}}';
  const designs = [{ title: '<b>bad</b>', text: hostile, at: 1, versions: [] }];
  await restore(workbench, Buffer.from(JSON.stringify({ format: 'quorate-backup', version: 1, designs })));
  await expect(dialog).toContainText('<b>bad</b>');
  await expect(dialog).toContainText('damaged and was skipped');
  expect(await page.evaluate(() => Reflect.get({}, 'polluted'))).toBeUndefined();
  await page.keyboard.press('Escape');
  await expect(workbench.part(testIds.keptDesigns)).toHaveCount(0);
});

test('a password that is being typed while the design is saved is in no version of a backup @fresh @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench
    .part(testIds.outline)
    .getByRole('treeitem', { name: /^fence_alice/ })
    .click();
  const inspector = workbench.part(testIds.inspector);
  await inspector.getByText('Advanced', { exact: true }).click();
  const rows = inspector.getByRole('group', { name: 'Agent parameters' });
  await rows.getByRole('button', { name: 'Add row' }).click();
  await rows.getByLabel('Name').fill('passwd');
  await rows.getByLabel('Value').pressSequentially('Zq7 hunter2', { delay: 100 });
  await expect(rows.getByLabel('Value')).toHaveValue('Zq7 hunter2');
  await expect(workbench.part(testIds.status)).toContainText('You enter it on the hosts');
  await page.reload();
  await workbench.editorLoaded();
  await page.getByRole('button', { name: 'Designs' }).click();
  const backUp = workbench.part(testIds.keptDesigns).getByRole('button', { name: 'Back up all designs' });
  const text = (await workbench.download(() => backUp.click())).bytes.toString();
  expect(text).toContain('CHANGE_ME_fence_alice_passwd');
  expect(text).not.toContain('Zq7');
});

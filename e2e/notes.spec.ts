import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';

test('notes are edited in the inspector, marked in the diagram and exported as text', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  const note = workbench.part(testIds.inspector).getByLabel('Note', { exact: true });
  await note.fill('For <b>ACME</b>');
  const alice = workbench.box(/^alice, Server/);
  await alice.click({ position: { x: 60, y: 8 } });
  await expect(note).toHaveValue('');
  await note.pressSequentially('A\n12');
  await expect(alice).toHaveAccessibleName(/has a note$/);
  await expect(workbench.figure()).toContainText(/\[1\] alice.*A\s*12/);
  await page.keyboard.press('Control+z');
  await expect(note).toHaveValue('');
  await page.keyboard.press('Control+Shift+z');
  await expect(note).toHaveValue('A\n12');

  await note.fill('x'.repeat(1_001));
  await expect(page.getByText('Enter at most 1,000 characters. The note was not saved.')).toBeVisible();
  await expect(workbench.figure()).toContainText('For <b>ACME</b>');
  await alice.press('Escape');
  await expect(note).toHaveValue('For <b>ACME</b>');
  await workbench.expectAccessible(testIds.inspector);

  await workbench.openDocument();
  await expect(workbench.documentPreview().locator('main')).toContainText('For <b>ACME</b>');
  await expect(workbench.documentPreview().locator('main')).toContainText(/alice.*A\s12/, { useInnerText: true });
  await page.keyboard.press('Escape');
  await note.fill('');
  await expect(workbench.figure()).not.toContainText('ACME');
});

import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';
import { isFull } from '../tests/support/full.ts';

test('a missed goal gives a warning, and its improvements are one undo step', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.openTab('Resilience');
  const goal = page.getByRole('region', { name: 'Goal' });
  await goal.getByLabel('Most downtime per year').fill('5');
  await goal.getByRole('checkbox', { name: 'switch' }).check();
  await expect(goal).toContainText('The goal is not met.');
  await expect(workbench.part(testIds.findingsCount)).toContainText('2 warnings');

  await page.getByRole('button', { name: 'Find improvements…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Improvements' });
  await expect(dialog).toContainText('The goal is met after 1 step. No fewer steps meet it.');
  await expect(dialog.getByRole('row', { name: /^1\. Add two redundant switches/ })).toContainText('2 × Switch');
  await workbench.expectAccessible();
  await dialog.getByRole('button', { name: 'Apply 1 step' }).click();
  await expect(goal).toContainText('The goal is met.');
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 warnings');

  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(goal).toContainText('have an estimated 66 min');
  await expect(goal.getByLabel('Most downtime per year')).toHaveValue('5');
});

test('Find improvements asks for a goal, and shows what it adds @full', async ({ workbench, page }) => {
  await workbench.startFrom(isFull ? 'Kolab on all of them' : 'NAS');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('improve');
  await page.keyboard.press('Enter');
  const question = page.getByRole('dialog', { name: 'Set a goal' });
  const find = question.getByRole('button', { name: 'Find improvements' });
  await expect(find).toBeDisabled();
  await workbench.expectAccessible();
  await question.getByLabel('Most downtime per year').fill('30');
  await find.click();
  const dialog = page.getByRole('dialog', { name: 'Improvements' });
  await expect(dialog).toContainText(
    isFull ? 'The worst RTO is unknown because /export/archive has no RTO.' : 'The goal is met after 2 steps.',
  );
  const switches = workbench.box(/^Switch \d, /);
  await expect(switches).toHaveCount(0);
  await dialog.getByRole('button', { name: /^Apply/ }).click();
  await expect(switches.first()).toBeInViewport();
  await workbench.part(testIds.undo).click();
  await expect(switches).toHaveCount(0);
});

test('a long search shows its progress and can be canceled @full', async ({ workbench, page }) => {
  await workbench.startFrom('Kolab on all of them');
  await workbench.openTab('Resilience');
  await page.getByLabel('Most downtime per year').fill('0');
  await page.getByRole('button', { name: 'Find improvements…' }).click();
  const progress = page.getByRole('progressbar', { name: 'Searching' });
  await expect(progress).not.toHaveAttribute('value', '0');
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expect.poll(() => page.workers().filter((worker) => /jobWorker/.test(worker.url())).length).toBe(0);
});

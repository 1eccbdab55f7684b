import { testIds } from '../src/app/ui/testIds.ts';
import { withFolder, type Folder } from './cli.ts';
import { expect, test as base } from './workbench.ts';

const test = base.extend<{ folder: Folder }>(withFolder);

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
  await expect(dialog).toContainText('The goal is met after 1 step. No fewer steps meet it.', { timeout: 60_000 });
  await expect(dialog.getByRole('row', { name: /^1\. Add two redundant switches/ })).toContainText('2 × Switch');
  await workbench.expectAccessible();
  await dialog.getByRole('button', { name: 'Apply 1 step' }).click();
  await expect(goal).toContainText('The goal is met.');
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 warnings');

  await page.getByRole('button', { name: /^Undo/ }).first().click();
  await expect(goal).toContainText('have an estimated 66 min');
  await expect(goal.getByLabel('Most downtime per year')).toHaveValue('5');
});

test('Find improvements asks for a goal, explains an unknown RTO, and shows what it adds', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('Kolab on all of them');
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
  await expect(dialog).toContainText('The worst RTO is unknown because /export/archive has no RTO.', {
    timeout: 60_000,
  });
  const switches = workbench.box(/^Switch \d, /);
  await expect(switches).toHaveCount(0);
  await dialog.getByRole('button', { name: /^Apply/ }).click();
  await expect(switches.first()).toBeInViewport();
  await workbench.part(testIds.undo).click();
  await expect(switches).toHaveCount(0);
});

test('a long search shows its progress and can be canceled', async ({ workbench, page }) => {
  await workbench.startFrom('Kolab on all of them');
  await workbench.openTab('Resilience');
  await page.getByLabel('Most downtime per year').fill('0');
  await page.getByRole('button', { name: 'Find improvements…' }).click();
  const progress = page.getByRole('progressbar', { name: 'Searching' });
  await expect(progress).not.toHaveAttribute('value', '0');
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expect.poll(() => page.workers().filter((worker) => /improve/.test(worker.url())).length).toBe(0);
});

test('quorate improve writes the design with its goal, and exits with 1 if the goal is out of reach', ({ folder }) => {
  folder.sh('quorate new postgresql-drbd -o a.json');
  expect(folder.sh('quorate improve a.json --max-downtime 30 -o b.json')).toMatchObject({
    status: 0,
    out: expect.stringMatching(
      /1\. Add two redundant switches and bonds to the client network +2 × Network port, 2 × Switch +63 min/,
    ),
  });
  expect(JSON.parse(folder.read('b.json')).goal).toEqual({ maxDowntimeMinutes: 30 });
  expect(JSON.parse(folder.sh('quorate improve b.json --format json').out)).toMatchObject({ isMet: true, steps: [] });
  expect(folder.sh('quorate improve b.json --max-rto 5')).toMatchObject({
    status: 1,
    out: expect.stringContaining('The longest phase is'),
  });
  for (const args of ['', '--max-rto -1', '--max-downtime ten', '--survive flood', '--max-rto 5 -o x.svg'])
    expect(folder.sh(`quorate improve a.json ${args}`)).toMatchObject({ status: 2, out: '' });
});

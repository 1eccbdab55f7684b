import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { screenshot } from './support/pictures.ts';
import { expect, test } from './support/workbench.ts';

test('the steps of docs/guide/first-design.md @fresh @core', async ({ workbench, page }) => {
  const inspector = workbench.part(testIds.inspector);
  const findingsCount = workbench.part(testIds.findingsCount);

  await test.step('1. Start from a template', async () => {
    await workbench.startAsNewUser('DRBD, single-primary');
    await expect(workbench.style('Graphviz')).toBeChecked();
    await expect(findingsCount).toContainText('0 errors');
    await workbench.openTab('DOT');
    await workbench.clickCard(/^alice\b/);
    await expect(workbench.part(testIds.dotText).locator('mark')).toContainText(['alice']);
    await screenshot(workbench, 'graphviz');
  });

  await test.step('2. Enter your hostname', async () => {
    await page.getByRole('button', { name: 'Close panel' }).click();
    for (const name of ['Clusters', 'Mounts', 'IMAP']) {
      await workbench
        .part(testIds.diagram)
        .getByRole('button', { name: /^Layers/ })
        .click();
      await page.getByRole('menuitemcheckbox', { name, exact: true }).click();
      await page.keyboard.press('Escape');
    }
    await workbench.diagramDrawn();
    await restOf(workbench.box(/^alice, Server/));
    await workbench.clickCard(/^alice, Master/);
    await inspector.getByLabel('Hostname', { exact: true }).fill('mail1');
    await page.keyboard.press('Enter');
    await expect(workbench.box(/^mail1, Server/)).toBeVisible();
    await screenshot(workbench, 'inspector');
  });

  await test.step('3. Fix a finding', async () => {
    await workbench.box(/^kolab, Cluster/).click({ position: { x: 60, y: 14 } });
    await inspector.getByLabel('Fencing', { exact: true }).selectOption({ label: 'Off' });
    await expect(findingsCount).toContainText(/[1-9]\d* error/);
    await workbench.openTab('Findings');
    const finding = workbench.finding('cluster/fencing-off');
    await expect(finding).toContainText('Fencing is disabled');
    await finding.getByRole('button', { name: 'Explain' }).click();
    await expect(finding.getByRole('heading', { name: 'Impact' })).toBeVisible();
    await screenshot(workbench, 'finding');
    await finding.getByRole('button', { name: 'Enable fencing in kolab' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click();
    await expect(findingsCount).toContainText('0 errors');
  });

  await test.step('4. Simulate a failure', async () => {
    await workbench.openTab('Simulation');
    const panel = workbench.part(testIds.failure);
    await panel.getByLabel('Element to fail').selectOption({ label: 'mail1' });
    await panel.getByRole('button', { name: 'Simulate failure', exact: true }).click();
    for (const event of ['bob fences mail1', 'bob is promoted', 'IMAP starts on bob'])
      await expect(workbench.failureSteps().filter({ hasText: event })).toHaveCount(1);
    await expect(workbench.drawn(/^mail1, failed/)).toBeVisible();
    await screenshot(workbench, 'simulation');
  });

  await test.step('5. Export', async () => {
    await workbench.part(testIds.failure).getByRole('button', { name: 'Reset' }).click();
    expect((await workbench.exportAs('SVG')).bytes.toString()).toContain('<svg');
    await screenshot(workbench, 'export');
    expect((await workbench.exportAs('DOT')).bytes.toString()).toContain('digraph');
    expect((await workbench.exportAs('design file')).bytes.toString()).toContain('"hostName": "mail1"');
    await page.keyboard.press('Escape');
  });

  await test.step('6. Enter your addresses and download the bundle', async () => {
    await page.getByRole('button', { name: 'Hosts', exact: true }).click();
    await page.getByRole('textbox', { name: 'Subnet, client network' }).fill('172.20.1.0/24');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('textbox', { name: 'mail1, client network' })).toHaveValue('172.20.1.31');
    await page.getByRole('dialog').getByRole('button', { name: 'Download bundle…' }).click();
    await expect(page.getByRole('region', { name: 'Example values' })).toContainText('10.3.1.31');
    const zip = await workbench.download(() => page.getByRole('button', { name: 'Download', exact: true }).click());
    const files = Object.entries(unzipSync(zip.bytes));
    const resource = files.find(([path]) => path.endsWith('hosts/mail1/etc/drbd.d/kolab.res'));
    expect(strFromU8(resource![1])).toContain('on mail1');
  });
});

test('the help links to the guide, whose pages and images load', async ({ workbench, page, context }) => {
  await workbench.part(testIds.start).waitFor();
  await page.getByRole('button', { name: 'Help and shortcuts' }).click();
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'user guide' }).click();
  const guide = await opened;
  await guide.getByRole('link', { name: 'Your first design' }).click();
  await expect(guide.getByRole('heading', { level: 1 })).toHaveText('Your first design in five minutes');
  await expect
    .poll(() =>
      guide.getByRole('img').evaluateAll((images) => images.map((image) => (image as HTMLImageElement).naturalWidth)),
    )
    .toEqual([1440, 1440, 1440, 1440, 1440]);
});

import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { createAnimation } from './support/pictures.ts';
import { sketcher } from './support/sketcher.ts';
import { expect, test } from './support/workbench.ts';

test.use({ viewport: { width: 1280, height: 800 } });

test('the animation of the README @full', async ({ workbench, page }) => {
  const { hold, moveTo, save } = createAnimation(page);
  const { box, drop, pointOn } = sketcher(workbench);
  const show = async (seconds) => {
    await workbench.diagramDrawn();
    await restOf(workbench.figure());
    await hold(seconds);
  };
  const drag = async (source, target) => {
    await source.scrollIntoViewIfNeeded();
    await moveTo(await restOf(source));
    await page.mouse.down();
    await moveTo(await pointOn(target));
    await hold(0.5);
    await page.mouse.up();
    await show(0.6);
  };
  const click = async (target) => {
    await target.scrollIntoViewIfNeeded();
    await moveTo(await restOf(target));
    await target.click();
    await show(0.6);
  };
  const button = (name) => page.getByRole('button', { name, exact: true });

  await workbench.rememberFolds('closed');
  await workbench.startEmpty();
  await workbench.chooseStyle('Graphviz');
  await drop('cluster');
  await drop('server', 'Cluster 1, Cluster');
  await drop('disk-data', 'alice, Server');
  await show(0.5);
  await drag(workbench.palette('server'), 'Cluster 1, Cluster');
  await drag(workbench.palette('disk-data'), 'bob, Server');
  await drag(box('Data Disk, Disk in alice'), 'Data Disk, Disk in bob');
  await drag(workbench.palette('service-database'), 'Data Disk, Disk in alice');

  await click(workbench.figure().getByText('One-Way Replication'));
  const mode = page.getByLabel('Mode', { exact: true });
  await moveTo(await restOf(mode));
  await mode.selectOption('dual-primary');
  await show(1);
  await click(page.getByRole('tab', { name: 'Findings' }));
  const error = workbench.finding('drbd/dual-primary-with-local-filesystem');
  await expect(error).toBeVisible();
  await show(2.5);
  await click(error.getByRole('button', { name: /GFS2/ }));
  await hold(1);
  await click(button('Apply'));
  await expect(workbench.part(testIds.findingsCount)).toContainText('0 errors');
  await show(1);

  await click(page.getByRole('tab', { name: 'DOT' }));
  await show(2);

  await click(page.getByRole('tab', { name: 'Simulation' }));
  await page.getByLabel('Element to fail').selectOption({ label: 'alice' });
  await click(workbench.part(testIds.failure).locator(button('Simulate failure')));
  await expect(workbench.failureSteps().filter({ hasText: 'Database starts on bob' })).toHaveCount(1);
  await show(2.5);

  await click(page.getByRole('banner').locator(button('Export')));
  const svg = await workbench.download(() => click(button('Download SVG')));
  expect(svg.bytes.toString()).toContain('alice');
  await hold(2);
  save('tour.gif');
});

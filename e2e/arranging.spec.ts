import type { Locator } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf } from './gestures.ts';
import { expect, test } from './workbench.ts';

const CLUSTER = /^kolab, Cluster/;

async function areaOf(box: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  await restOf(box);
  return (await box.boundingBox())!;
}

test.beforeEach(async ({ workbench }) => {
  await workbench.startFrom('DRBD, single-primary');
});

test('a box stays where it is dropped, also after a reload, until Auto-arrange', async ({ workbench, page }) => {
  const [cluster, network] = [workbench.box(CLUSTER), workbench.box(/^client, Network/)];
  const offset = async (): Promise<number> => {
    const [a, b] = [await areaOf(cluster), await areaOf(network)];
    return (b.y - a.y) / a.height;
  };
  const automatic = await offset();
  const [from, other] = [await restOf(cluster), await restOf(network)];
  await dragTo(page, { x: from.x, y: from.top + 8 }, { x: from.x + 30, y: from.top - 52 });
  expect(await restOf(cluster)).toMatchObject({
    x: expect.closeTo(from.x + 30, -0.5),
    y: expect.closeTo(from.y - 60, -0.5),
  });
  expect(await restOf(network)).toEqual(other);
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName('Undo: Move kolab');
  const manual = await offset();

  await workbench.waitUntilSaved();
  await page.reload();
  await expect(cluster).toBeVisible();
  expect(await offset()).toBeCloseTo(manual, 2);
  await page.getByRole('button', { name: 'Auto-arrange' }).click();
  await expect.poll(offset).toBeCloseTo(automatic, 2);
  await page.keyboard.press('Control+z');
  await expect.poll(offset).toBeCloseTo(manual, 2);
});

test('a server from the palette and its Alt-dragged copy stay where they are dropped @full', async ({
  workbench,
  page,
}) => {
  const cluster = await areaOf(workbench.box(CLUSTER));
  const at = { x: cluster.x + 110, y: cluster.y - 95 };
  await dragTo(page, await restOf(workbench.palette('server')), at);
  const server = await restOf(workbench.box(/^charlie, Server/));
  expect(server.x).toBeCloseTo(at.x, -0.5);
  expect(await areaOf(workbench.box(CLUSTER))).toEqual(cluster);
  await page.keyboard.down('Alt');
  await dragTo(page, at, { x: at.x + 260, y: at.y });
  await page.keyboard.up('Alt');
  const copy = workbench.part(testIds.canvas).getByRole('button', { name: /, Server/, pressed: true });
  expect(await restOf(copy)).toMatchObject({
    x: expect.closeTo(server.x + 260, -0.5),
    y: expect.closeTo(server.y, -0.5),
  });
});

test('the keyboard moves a box, and a series of steps is undone as one', async ({ workbench, page }) => {
  const cluster = workbench.box(CLUSTER);
  const from = await restOf(cluster);
  await cluster.focus();
  for (const key of ['ArrowUp', 'ArrowUp', 'ArrowRight']) await page.keyboard.press(`Control+Shift+${key}`);
  const to = await restOf(cluster);
  expect(to.x - from.x).toBeGreaterThan(10);
  expect(from.y - to.y).toBeCloseTo(2 * (to.x - from.x), 0);
  await expect(cluster).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/Start from/);
});

test('a server leaves its cluster only when it is dragged well past the frame', async ({ workbench, page }) => {
  const frame = await areaOf(workbench.box(CLUSTER));
  const bob = await restOf(workbench.box(/^bob, Server/));
  const carryAbove = async (pixels: number): Promise<void> => {
    await page.mouse.move(bob.x, bob.top + 8);
    await page.mouse.down();
    await page.mouse.move(bob.x, frame.y - pixels, { steps: 8 });
  };
  await carryAbove(30);
  await expect(workbench.part(testIds.gesture)).toContainText('bob stays in kolab');
  await page.mouse.up();
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(/Start from/);
  await carryAbove(110);
  await expect(workbench.part(testIds.gesture)).toContainText('Remove bob from kolab and delete fence_bob');
  await page.mouse.up();
  await expect(workbench.box(/^fence_bob/)).toHaveCount(0);
});

test('the inspector stacks the members of a cluster', async ({ workbench, page }) => {
  const [alice, bob] = [workbench.box(/^alice, Server/), workbench.box(/^bob, Server/)];
  expect((await restOf(bob)).top).toBe((await restOf(alice)).top);
  await workbench.box(CLUSTER).click({ position: { x: 120, y: 8 } });
  await page.getByLabel('Member layout').selectOption('Stacked');
  expect((await restOf(bob)).x).toBe((await restOf(alice)).x);
});

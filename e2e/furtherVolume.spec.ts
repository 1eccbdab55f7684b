import type { Locator } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf, type Point } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

/** The middle of a line itself, without its label. */
async function middleOf(line: Locator): Promise<Point> {
  await restOf(line);
  return line
    .locator('path')
    .first()
    .evaluate((path: SVGPathElement) => {
      const { x, y } = path.getPointAtLength(path.getTotalLength() / 2).matrixTransform(path.getScreenCTM()!);
      return { x, y };
    });
}

for (const style of ['Graphviz', 'Workbench'] as const) {
  test(`in ${style}, a disk on the replication line becomes a further volume`, async ({ workbench, page }) => {
    await workbench.startFrom('DRBD, single-primary');
    if (style === 'Graphviz') await workbench.chooseStyle(style);
    const lines = workbench.figure().locator('[data-kind="arrow"][data-element^="drbd-"]');
    const status = workbench.part(testIds.status);
    await dragTo(page, await restOf(workbench.palette('disk-data')), await middleOf(lines));
    await expect(status).toContainText('Added a volume to kolab.');
    await expect(lines).toHaveCount(2);
    await page.keyboard.press('Control+z');
    await expect(lines).toHaveCount(1);
    await expect(workbench.box(/^Data Disk/)).toHaveCount(2);

    await dragTo(
      page,
      await restOf(workbench.palette('disk-data')),
      await restOf(workbench.box(/^OS Disk, Disk in bob/)),
    );
    const disks = workbench.box(/^Data Disk, Disk in bob/);
    await expect(disks).toHaveCount(2);
    await dragTo(page, await restOf(workbench.selectedBoxes()), await middleOf(lines));
    await expect(status).toContainText('Added a volume to kolab on Data Disk on bob.');
    await expect(lines).toHaveCount(2);
    await expect(disks).toHaveCount(2);

    await disks.first().press('Control+k');
    await page.keyboard.type('add a volume');
    await page.keyboard.press('Enter');
    await expect(lines).toHaveCount(3);
  });
}

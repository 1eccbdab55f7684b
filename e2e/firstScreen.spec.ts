// What a first visit shows, and what it takes to do the main job: drag, see, check, export.
import type { Locator, Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { countActions } from './support/countActions.ts';
import { tabTo } from './support/gestures.ts';
import { sketcher } from './support/sketcher.ts';
import { at, expect, exportButton, test } from './support/workbench.ts';

const CONTROLS = 'button, a[href], input, select, textarea, summary';
const LAPTOP = { width: 1280, height: 720 };
const TEMPLATE = 'DRBD, single-primary';

test.beforeEach(({ workbench, page }) => workbench && page.evaluate(() => localStorage.clear()));

/** The names of the controls in a part, also those that are scrolled out of view. The diagram's toolbar counts, but not its picture. */
function controlsIn(part: Locator): Promise<string[]> {
  return part
    .locator(CONTROLS)
    .evaluateAll(
      (all, except) =>
        all
          .filter((one) => one.checkVisibility() && !one.closest(except))
          .map((one) => one.ariaLabel ?? one.textContent.trim()),
      `${at(testIds.drawingArea)}, ${at(testIds.outline)}`,
    );
}

/** The controls in reach that share any pixel with the notice. */
function coveredControls(page: Page): Promise<string[]> {
  return page.evaluate(
    ([controls, status]) => {
      const root = document.querySelector('dialog[open]') ?? document;
      const notice = root.querySelector(`${status} > *`)!;
      const cover = notice.getBoundingClientRect();
      const isCovered = (control: Element): boolean => {
        const box = control.getBoundingClientRect();
        const [left, right] = [Math.max(box.left, cover.left), Math.min(box.right, cover.right)];
        const [top, bottom] = [Math.max(box.top, cover.top), Math.min(box.bottom, cover.bottom)];
        // A control that its pane has clipped is not at that point.
        const there = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
        return left < right && top < bottom && there.includes(control);
      };
      return [...root.querySelectorAll(controls)]
        .filter((control) => !notice.contains(control) && isCovered(control))
        .map((control) => control.outerHTML);
    },
    [CONTROLS, at(testIds.status)] as const,
  );
}

async function expectAllInView(controls: Locator): Promise<void> {
  await expect(controls.first()).toBeVisible();
  for (const control of await controls.filter({ visible: true }).all())
    await expect(control).toBeInViewport({ ratio: 0.99 });
}

// Chromium makes the storage of a site persistent after many visits, and no file is offered then.
test('the first template has at most 50 controls, and Export opens with at most 10 @fresh @full', async ({
  workbench,
  page,
}) => {
  await expect(workbench.part(testIds.start).locator('button.bg-accent')).toHaveText(['Create with the wizard']);
  await workbench.startFromCard(TEMPLATE);
  const inspector = workbench.part(testIds.inspector);
  await expect(inspector).toContainText(/2\sservers, 1\scluster, 1\sDRBD resource/);
  await expect(page.getByRole('contentinfo')).toContainText(/Saved in this browser at .*Save to a file/);
  const controls = await controlsIn(page.locator('body'));
  expect(controls.length, controls.join()).toBeLessThanOrEqual(50);
  await workbench.expectAccessibleInAllLooks('html');

  const dialog = await workbench.openExport('main');
  await expect(dialog.getByRole('button', { name: 'Download SVG' })).toBeEnabled();
  expect(await controlsIn(dialog)).toEqual([
    'Close',
    'Download SVG',
    'Download DOT',
    'Create document…',
    'Download bundle…',
    expect.stringMatching(/^More formats and options/),
  ]);
});

test('folds remember being opened, and Commands leads into them @full', async ({ workbench, page }) => {
  await workbench.startFromCard(TEMPLATE);
  const profile = workbench.part(testIds.inspector).getByLabel('Profile');
  await expect(workbench.palette('lun')).toHaveCount(0);
  await expect(profile).toBeHidden();
  await page.getByRole('button', { name: 'Storage parts' }).click();
  const run = async (search: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Commands' }).fill(search);
    await page.keyboard.press('Enter');
  };
  await run('target os');
  await expect(profile).toBeVisible();
  await page.getByRole('button', { name: 'Designs' }).click();
  await workbench.startFromCard('NAS');
  await expect(workbench.palette('lun')).toBeVisible();
  await expect(workbench.palette('rack')).toHaveCount(0);
  await expect(profile).toBeVisible();

  await run('raid level');
  await expect(workbench.part(testIds.inspector).getByLabel('RAID level')).toBeFocused();
  await run('draw.io');
  await expect(page.getByRole('button', { name: 'Download draw.io file' })).toBeVisible();
  await page.keyboard.press('Escape');
  await run('compare');
  await expect(page.getByRole('dialog', { name: 'Compare designs' })).toBeVisible();
});

test.describe('on a laptop', () => {
  test.use({ viewport: LAPTOP });

  test('nothing of the main job needs scrolling', async ({ workbench, page }) => {
    const dialog = page.getByRole('dialog');
    await page.getByRole('button', { name: 'Create with the wizard' }).click();
    const picture = dialog.getByRole('img', { name: 'Diagram' });
    await expectAllInView(dialog.locator('input:not(.sr-only), button').or(picture));
    await dialog.getByLabel('Hostnames').fill('east, west');
    await expect(picture).toHaveAttribute('src', /east.*west/);
    await page.keyboard.press('Escape');

    await workbench.startFromCard(TEMPLATE);
    const inspector = workbench.part(testIds.inspector);
    await expectAllInView(workbench.part(testIds.palette).locator(CONTROLS));
    await expectAllInView(inspector.locator('dd, summary'));
    await expectAllInView(workbench.figure().locator('[data-element]'));
    const toolbar = page.getByRole('radiogroup', { name: 'Diagram style' }).locator('..');
    expect((await toolbar.boundingBox())!.height).toBeLessThan(48);

    await workbench.clickCard(/^alice/);
    await expectAllInView(inspector.getByLabel(/^(Name|Hostname)$/));
    await expectAllInView(inspector.locator('[data-actions] button'));
    const steps = inspector.getByRole('region', { name: 'Next steps' });
    await expect(steps.getByRole('button')).toHaveText([/./, /./, /More actions/]);
    await inspector.getByRole('button', { name: 'Simulate failure' }).click();
    await workbench.openTab('Simulation');
    await expectAllInView(workbench.failureSteps().first());

    await workbench.openTab('DOT');
    await expect(workbench.part(testIds.dotText)).toContainText('digraph');
    const copy = page.getByRole('img', { name: 'The DOT source, drawn by Graphviz' });
    await expect(copy).toHaveCount(0);
    await page.getByRole('button', { name: 'Maximize panel' }).click();
    await expect(copy).toBeVisible();

    await exportButton(page).click();
    await expectAllInView(dialog.locator('button, summary, img'));
  });

  test('the picture can be read above Simulation', async ({ workbench }) => {
    await workbench.startFromCard('DRBD pair with a recovery site');
    await workbench.openTab('Simulation');
    await expect(workbench.part(testIds.failure)).toBeVisible();
    await expect(workbench.part(testIds.diagram).getByLabel('Zoom', { exact: true })).toHaveText('60%');
  });

  test('a long preview of a fix opens at its top @full', async ({ workbench, page }) => {
    await page.setViewportSize({ ...LAPTOP, height: 560 });
    await workbench.startFromCard(TEMPLATE);
    await workbench.figure().getByText('One-Way Replication').click();
    await page.getByLabel('Mode', { exact: true }).selectOption('dual-primary');
    await workbench.openTab('Findings');
    await workbench.finding('drbd/dual-primary-with-local-filesystem').getByRole('button', { name: /GFS2/ }).click();
    await expect(page.getByRole('button', { name: 'Apply' })).toBeFocused();
    const body = workbench.part(testIds.fixPreview).locator('..');
    expect(await body.evaluate((box) => [box.scrollHeight > box.clientHeight, box.scrollTop])).toEqual([true, 0]);
    await expect(page.getByRole('heading', { name: 'Design changes' })).toBeInViewport({ ratio: 1 });
  });
});

for (const viewport of [LAPTOP, { width: 820, height: 1100 }, { width: 390, height: 844 }]) {
  test(`a long message covers no control and moves none, at a width of ${viewport.width}`, async ({
    workbench,
    page,
  }) => {
    await page.setViewportSize(viewport);
    await workbench.startFromCard(TEMPLATE);
    const before = await page.getByRole('main').boundingBox();
    await workbench.box(/^alice, Server/).press('Enter');
    await page.keyboard.press('Delete');
    const status = workbench.part(testIds.status);
    await expect(status).toContainText(/^Deleted alice.{150}/);
    expect(await coveredControls(page)).toEqual([]);
    expect(await page.getByRole('main').boundingBox()).toEqual(before);
    await status.getByRole('button', { name: 'Show all' }).click();
    await expect(status.getByRole('list')).toContainText(/Deleted alice.*Also deleted/);

    const dialog = await workbench.openExport();
    await expect(dialog.locator(at(testIds.status))).toContainText('Deleted alice');
    expect(await coveredControls(page)).toEqual([]);
  });
}

test('the focus in the diagram has a ring that the selection has not', async ({ workbench, page }) => {
  await workbench.startFromCard(TEMPLATE);
  const alice = workbench.box(/^alice, Server/);
  await workbench.clickCard(/^alice/);
  await expect(alice).toHaveAttribute('aria-pressed', 'true');
  await expect(alice).toHaveCSS('outline-style', 'none');
  await page.keyboard.press('Shift+Tab');
  await tabTo(alice);
  await expect(alice).toHaveCSS('outline-style', 'dashed');
});

test.describe('from the start page to the zip, with the palette folded', () => {
  const ROUTES = {
    'a DRBD pair takes 10 actions': async (workbench) => {
      const { drop, move } = sketcher(workbench);
      await drop('cluster');
      for (const host of ['alice', 'bob']) {
        await drop('server', 'Cluster 1, Cluster');
        await drop('disk-data', `${host}, Server`);
      }
      await move('Data Disk, Disk in alice', 'Data Disk, Disk in bob');
      await drop('service-database', 'Data Disk, Disk in alice');
      return /hosts\/bob\/etc\/drbd\.d\/r0\.res/;
    },
    'a GlusterFS pool takes 4 actions': async (workbench) => {
      await workbench.palette('gluster-volume').click();
      return /hosts\/gluster3\//;
    },
  };
  for (const [title, build] of Object.entries(ROUTES)) {
    test(title, async ({ workbench, page }) => {
      const actions = await countActions(page);
      await workbench.startEmpty();
      const file = await build(workbench);
      await page.getByRole('button', { name: 'Download bundle…' }).click();
      const zip = await workbench.download(() => page.getByRole('button', { name: 'Download', exact: true }).click());
      expect(Object.keys(unzipSync(zip.bytes)).join('\n')).toMatch(file);
      expect(title).toContain(` ${await actions()} actions`);
    });
  }
});

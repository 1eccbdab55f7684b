import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf } from './support/gestures.ts';
import { expect, exportButton, test } from './support/workbench.ts';

const RECOVERY = 'tests/fixtures/cases/trial/recovery.quorate.json';

test.describe('a design with a recovery site', () => {
  test.beforeEach(({ workbench }) => workbench.openDesign(JSON.parse(readFileSync(RECOVERY, 'utf8'))));

  test('is finished with the mouse in 14 actions, and each export shows it @full', async ({ workbench, page }) => {
    const [inspector, status] = [workbench.part(testIds.inspector), workbench.part(testIds.status)];
    const placeOf = (text) => restOf(workbench.figure().locator('text', { hasText: text }).first());
    const findings = await workbench.countFindings();
    let actions = 0;
    const act = async (action) => {
      actions += 1;
      await action;
      await workbench.diagramDrawn();
    };
    const type = async (text) => {
      await expect(workbench.part(testIds.diagram).getByRole('textbox')).toBeFocused();
      await act(page.keyboard.type(`${text}\n`));
    };
    const click = async (text, clickCount = 1) => {
      const { x, y } = await placeOf(text);
      await act(page.mouse.click(x, y, { clickCount }));
    };

    await click(/^node3/);
    await act(inspector.getByLabel('Hide in this view').check());
    await click(/protocol C/, 2);
    await type('Synchronous mirror');
    for (const [hostName, label, color] of [
      ['node1', 'File server A', 'Blue'],
      ['node2', 'File server B', 'Purple'],
    ]) {
      await click(new RegExp(`^${hostName}$`), 2);
      await type(label);
      await expect(status).toContainText(`The hostname is still ${hostName}.`);
      await expect(inspector.getByLabel('Name', { exact: true })).toHaveValue(label);
      await act(inspector.getByRole('radio', { name: color }).check());
    }
    await workbench.expectAccessible(testIds.inspector);
    await act(inspector.getByRole('button', { name: 'Add callout' }).click());
    await type('Takes over in a minute');
    await act(exportButton(page).click());
    await expect(page.getByRole('dialog', { name: 'Export' })).toBeVisible();
    await act(workbench.exportAs('SVG'));
    expect(actions).toBeLessThanOrEqual(14);

    for (const format of ['SVG', 'DOT', 'draw.io file']) {
      const text = (await workbench.exportAs(format)).bytes.toString();
      const shown = ['File server A', 'File server B', 'node1', 'Synchronous mirror', 'Takes over in a minute'];
      for (const wanted of [...shown, '#2f68b8', '#8a55c4']) expect(text, format).toContain(wanted);
      expect(text, format).not.toMatch(/node3|Witness/);
    }
    await page.keyboard.press('Escape');
    expect(await workbench.countFindings()).toBe(findings);

    // What is placed stays, and a drag that moves nothing says why.
    const [label, callout, site] = [
      await placeOf(/protocol A/),
      await placeOf(/^Takes over/),
      await placeOf(/^site-2/),
    ];
    await dragTo(page, label, { x: label.x, y: site.y + 60 });
    await expect(status).toContainText('Moved the label along the line');
    await expect.poll(async () => (await placeOf(/protocol A/)).y).toBeGreaterThan(label.y + 10);
    const frame = await workbench.drawn(/^site-2/).boundingBox();
    await dragTo(page, callout, { x: frame.x + frame.width + 20, y: frame.y + frame.height / 2 });
    await expect.poll(async () => (await placeOf(/^Takes over/)).y).toBeGreaterThan(callout.y + 100);
    const server = await placeOf(/^dr1$/);
    await dragTo(page, server, { x: server.x + 30, y: server.y });
    await expect(status).toContainText('Nothing moved.');

    await page.keyboard.press('Control+k');
    await page.keyboard.type('color\n');
    await expect(inspector.getByLabel('Shown as')).toBeFocused();
  });

  test('stays readable in a low window, whose Export dialog shows the main formats', async ({ workbench, page }) => {
    await page.setViewportSize({ width: 1280, height: 600 });
    await workbench.openTab('Findings');
    await expect.poll(async () => (await workbench.part(testIds.drawingArea).boundingBox()).height).toBeLessThan(300);
    await restOf(workbench.drawn(/^node1/).first());
    expect((await workbench.view()).zoom).toBeGreaterThanOrEqual(0.6);
    await exportButton(page).click();
    for (const name of ['Download SVG', 'Download DOT', 'Create document…', 'Download bundle…'])
      await expect(page.getByRole('dialog').getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
  });
});

import { testIds } from '../src/app/ui/testIds.ts';
import { restOf } from './support/gestures.ts';
import { expectToFit, PHONE, show, startFrom, tapOutline } from './support/phone.ts';
import { CHOOSE } from './support/pickers.ts';
import { Fingers } from './support/touchInput.ts';
import { expect, exportButton, test } from './support/workbench.ts';

test.describe('on a tablet @full', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 1180, height: 820 } });

  test('an architect moves, renames, replicates and adds peers with one finger', async ({ workbench, page }) => {
    const fingers = await Fingers.on(page);
    await workbench.startWithAllLayers('GlusterFS');
    const choose = async (name: RegExp, entry: string | RegExp): Promise<void> => {
      const { x, top } = await restOf(workbench.box(name));
      await fingers.hold({ x: x - 15, y: top + 6 });
      await workbench.part(testIds.menu).getByRole('menuitem', { name: entry }).tap();
    };
    await choose(/^IMAP, /, 'Move to…');
    await workbench
      .part(testIds.targets)
      .getByRole('button', { name: /^Kolab Server 2/ })
      .tap();
    await expect(workbench.box(/^IMAP, /)).toHaveAccessibleName(/ in Kolab Server 2/);

    await choose(/^Kolab Server 1, Server/, 'Rename');
    const name = page.getByRole('textbox', { name: 'New name for Kolab Server 1' });
    await name.fill('');
    await expect(page.getByRole('alert')).toHaveText('A name is required.');
    await name.fill('mail');
    await page.keyboard.press('Enter');

    for (const server of [/^mail, Server/, /^Kolab Server 2, Server/]) await choose(server, 'Add a data disk');
    await fingers.tap(await restOf(workbench.box(/^Data Disk, Disk in mail/)));
    await fingers.drag(
      await restOf(workbench.box(/^Data Disk, Disk in mail/)),
      await restOf(workbench.box(/^Data Disk, Disk in Kolab Server 2/)),
    );
    await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);

    await choose(/^GlusterFS, /, /^Add a server/);
    await expect(workbench.figure()).toContainText('replica 3');
    await page.getByRole('button', { name: /^Undo:/ }).tap();
    await expect(workbench.figure()).toContainText('replica 2');
    await choose(/^gv0, /, /^Convert to disperse 2\+1/);
    await expect(workbench.figure()).toContainText('disperse 3 redundancy 1');
  });
});

test.describe('on a phone @full', () => {
  test.use({ ...PHONE, permissions: ['clipboard-read', 'clipboard-write'] });

  test('an author reads the diagram, exports the failed part and shares the design by taps @fresh', async ({
    workbench,
    page,
  }) => {
    const fingers = await Fingers.on(page);
    await startFrom(workbench, 'DRBD, single-primary');
    await tapOutline(workbench);
    const rows = workbench.part(testIds.outline).getByRole('treeitem');
    const last = rows.last();
    await expect(last).not.toBeInViewport();
    const middle = await restOf(workbench.part(testIds.outline));
    for (let push = 0; push < 6; push += 1)
      await fingers.drag({ x: middle.x, y: middle.y + 100 }, { x: middle.x, y: middle.y - 120 });
    await expect(last, 'a finger scrolls the outline').toBeInViewport();
    await show(workbench, 'Details');
    await page.getByRole('tab', { name: 'Simulation' }).tap();
    await workbench.part(testIds.failure).getByRole('button', { name: 'Simulate failure', exact: true }).tap();
    await show(workbench, 'Diagram');
    await page.getByRole('button', { name: 'Legend' }).tap();
    await expect(page.getByRole('list', { name: 'Legend' })).toContainText('failed');
    await page.getByRole('button', { name: 'Describe' }).tap();
    const words = page.getByRole('dialog', { name: 'Topology description' });
    await expect(words.getByRole('listitem').first()).toHaveText('bob is primary for kolab; alice is down.');
    await expectToFit(workbench);
    await words.getByRole('button', { name: 'Close' }).tap();
    await workbench
      .drawn(/^alice/)
      .first()
      .tap({ position: { x: 10, y: 10 } });

    await exportButton(page).tap();
    await page.getByText('More formats and options').tap();
    const dialog = page.getByRole('dialog', { name: 'Export' });
    const saved = async (): Promise<string[]> => {
      const { bytes } = await workbench.download(() => dialog.getByRole('button', { name: 'Download SVG' }).tap());
      const text = bytes.toString();
      return ['alice', 'bob', 'active', 'failed', 'DRBD, single-primary', 'active server'].filter((word) =>
        text.includes(`>${word}</text>`),
      );
    };
    expect(await saved()).toEqual(['alice', 'bob', 'active', 'failed']);
    await dialog.getByLabel('Export scope').selectOption('Selected element');
    expect(await saved()).toEqual(['alice', 'failed']);
    await dialog.getByLabel('Simulation state').selectOption('Normal operation');
    expect(await saved()).toEqual(['alice', 'active']);
    await dialog.getByLabel('Diagram style').selectOption('Graphviz');
    await dialog.getByLabel('Title', { exact: true }).tap();
    await dialog.getByLabel('Legend').tap();
    expect(await saved()).toEqual(['alice', 'DRBD, single-primary', 'active server']);
    for (const [what, copied] of [
      ['embed code', /^<img /],
      ['link', /^http:[^ ]+\/#design=/],
    ] as const) {
      await dialog.getByRole('button', { name: `Copy ${what}`, exact: true }).tap();
      await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(copied);
    }
    await dialog.getByRole('button', { name: 'Close' }).tap();

    const name = page.getByLabel('Design name');
    await name.fill('My own');
    await page.evaluate(CHOOSE, 'copy.json' as const);
    await page.getByRole('button', { name: 'File', exact: true }).tap();
    await page.getByRole('menuitem', { name: 'Save as…' }).tap();
    await expect(workbench.part(testIds.fileState)).toHaveText('Saved in copy.json');
    await workbench.waitUntilSaved();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto('about:blank');
    await page.goto(link);
    await page.getByRole('button', { name: 'Open as a new design' }).tap();
    await expect(name).toHaveValue('DRBD, single-primary');
    await page.getByRole('button', { name: 'File', exact: true }).tap();
    await page.getByRole('group', { name: 'Recent files' }).getByRole('menuitem', { name: 'copy.json' }).tap();
    await expect(name).toHaveValue('My own');
  });
});

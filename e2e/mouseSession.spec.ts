import { testIds } from '../src/app/ui/testIds.ts';
import { dragTo, restOf } from './support/gestures.ts';
import { CHOOSE, READ } from './support/pickers.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** Takes an entry of the menu that a right click opens on a box. */
async function choose(workbench: Workbench, box: RegExp, entry: string): Promise<void> {
  await workbench.box(box).click({ button: 'right', position: { x: 30, y: 8 } });
  await workbench.part(testIds.menu).getByRole('menuitem', { name: entry }).click();
}

test('an architect moves, cuts, replicates, links and resizes without a key @full', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  const targets = workbench.part(testIds.targets);
  await choose(workbench, /^IMAP, /, 'Move to…');
  await targets.getByRole('button', { name: /^Kolab Server 2/ }).click();
  await expect(workbench.box(/^IMAP, /)).toHaveAccessibleName(/ in Kolab Server 2/);
  await choose(workbench, /^SMTP, /, 'Cut');
  await expect(workbench.box(/^SMTP, /)).toHaveCount(0);

  await choose(workbench, /^Kolab Server 1, Server/, 'Add a data disk');
  await choose(workbench, /^Kolab Server 2, Server/, 'Add a data disk');
  const [first, second] = [1, 2].map((at) => workbench.box(new RegExp(`^Data Disk, Disk in Kolab Server ${at}`)));
  const [from, to] = [await restOf(first!), await restOf(second!)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 8 });
  expect(await restOf(workbench.mark('target')), 'what is under the pointer takes it').toMatchObject({
    x: expect.closeTo(to.x, -0.5),
    y: expect.closeTo(to.y, -0.5),
  });
  const accepting = await Promise.all((await workbench.mark('accepts').all()).map(restOf));
  const isMarked = async (box) => {
    const { x, y } = await restOf(workbench.box(box));
    return accepting.some((mark) => Math.hypot(mark.x - x, mark.y - y) < 4);
  };
  expect(await isMarked(/^Kolab Server 2, Server/), 'so does this').toBe(true);
  expect(await isMarked(/^\/export\/kolab, /), 'this does not').toBe(false);
  await page.mouse.up();
  await expect(workbench.drawn(/^DRBD \w+, protocol/)).toHaveCount(1);

  // Both disks and one more are taken, and that one is left out again.
  await first!.click();
  for (const box of [second!, workbench.box(/^OS Disk, Disk in Kolab Server 1/)])
    await box.click({ modifiers: ['Shift'] });
  await expect(workbench.part(testIds.inspector)).toContainText('3 elements selected');
  await workbench.box(/^OS Disk, Disk in Kolab Server 1/).click({ modifiers: ['Shift'] });
  await workbench.part(testIds.inspector).getByLabel('Size', { exact: true }).fill('3 TiB');
  await expect(workbench.drawn(/^Data Disk, 3 TiB/)).toHaveCount(2);
  await expect(workbench.drawn(/^OS Disk, 3 TiB/)).toHaveCount(0);

  await choose(workbench, /^Data Disk, Disk in Kolab Server 1/, 'Link to…');
  await targets.getByRole('button', { name: /^NFS Mount.*Kolab Server 1/ }).click();
  await expect(workbench.drawn(/^NFS Mount, .*on (DRBD|Data Disk).*read-write/)).toHaveCount(1);
});

test('a reader resizes panes, chooses the diagram layers and exports the diagram by mouse alone @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const widthOf = async (mark: string): Promise<number> =>
    Math.round((await workbench.part(mark).boundingBox())?.width ?? 0);
  const palette = await widthOf(testIds.palette);
  const divider = await restOf(page.getByRole('separator', { name: 'Palette width' }));
  await dragTo(page, divider, { x: divider.x + 70, y: divider.y });
  await expect.poll(() => widthOf(testIds.palette)).toBe(palette + 70);
  await page.mouse.dblclick(divider.x + 70, divider.y);
  await expect.poll(() => widthOf(testIds.palette)).toBe(palette);
  const figure = await widthOf(testIds.diagram);
  await page.getByRole('button', { name: /^Commands/ }).click();
  await page.getByRole('dialog').getByRole('combobox').fill('widen inspector');
  await page.getByRole('option', { name: 'Widen inspector' }).click();
  await expect.poll(() => widthOf(testIds.diagram)).toBe(figure - 80);
  await workbench.waitUntilSaved();
  await workbench.reloadInFullRun();
  await expect.poll(() => widthOf(testIds.diagram)).toBe(figure - 80);

  const alice = workbench.drawn(/^alice,/).first();
  const fitted = await restOf(alice);
  await page.getByRole('button', { name: 'Zoom in', exact: true }).last().click();
  expect((await restOf(alice)).x).not.toBe(fitted.x);
  await page.getByRole('button', { name: 'Fit diagram' }).click();
  expect(await restOf(alice)).toEqual(fitted);

  const settings = workbench.part(testIds.inspector);
  const styles = page.getByRole('radiogroup', { name: 'Diagram style' });
  await styles.getByText('Graphviz').click();
  await workbench.chooseKolabLook();
  await expect(workbench.drawn(/^Master/)).toBeVisible();
  await settings.getByLabel('Server labels').selectOption({ label: 'Names' });
  await expect(workbench.drawn(/^alice/).first()).toBeVisible();
  await expect(workbench.drawn(/^Master/)).toHaveCount(0);
  await styles.getByText('Workbench').click();
  for (const [about, shown, hidden] of [
    ['Replication: replicas and roles', /^kolab/, /^OS Disk/],
    ['Storage: data locations and mounts', /^OS Disk/, /^kolab/],
    ['Services and dependencies', /^LDAP, .*running/, /^OS Disk/],
  ] as const) {
    await settings.getByLabel('Preset', { exact: true }).selectOption({ label: about });
    await expect(workbench.drawn(shown).first()).toBeVisible();
    await expect(workbench.drawn(hidden)).toHaveCount(0);
  }

  const save = async (entry: string): Promise<void> => {
    await page.getByRole('button', { name: 'File', exact: true }).click();
    await page.getByRole('menuitem', { name: entry }).click();
  };
  await page.evaluate(CHOOSE, 'kolab.json' as const);
  await save('Save Ctrl+S');
  await expect(workbench.part(testIds.fileState)).toHaveText('Saved in kolab.json');
  await page.getByLabel('Design name').fill('Mail');
  await page.evaluate(CHOOSE, 'copy.json' as const);
  await save('Save as…');
  await expect(workbench.part(testIds.fileState)).toHaveText('Saved in copy.json');
  expect(await page.evaluate(READ, 'copy.json')).toMatchObject({ title: 'Mail' });
  expect(await page.evaluate(READ, 'kolab.json')).toMatchObject({ title: 'DRBD, single-primary' });
});

// Input that arrives before the page has caught up with the previous input, as it does on a slow machine.
import { testIds } from '../src/app/ui/testIds.ts';
import { at, expect, test } from './support/workbench.ts';

test('a shortcut works as soon as the page is shown @fresh', async ({ workbench, page }) => {
  await page.addInitScript((status) => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector(status)) return;
      observer.disconnect();
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'k', code: 'KeyK', ctrlKey: true, bubbles: true }),
      );
    }).observe(document, { subtree: true, childList: true });
  }, at(testIds.saveState));
  await workbench.open();
  await expect(page.getByRole('dialog', { name: 'Commands' })).toBeVisible();
});

test('a menu stays open while the element from the previous menu is drawn', async ({ workbench, page }) => {
  await workbench.startWithAllLayers('NAS');
  await page.evaluate(() => {
    const post = Reflect.get(Worker.prototype, 'postMessage');
    const released = new Promise((resolve) => addEventListener('release-layout', resolve));
    Reflect.set(Worker.prototype, 'postMessage', function (this: Worker, ...args: unknown[]) {
      void released.then(() => Reflect.apply(post, this, args));
    });
  });
  const item = workbench.part(testIds.menu).getByRole('menuitem', { name: 'Add a data disk' });
  await workbench.box(/^Kolab Server 1, Server/).click({ button: 'right', position: { x: 30, y: 8 } });
  await item.click();
  await workbench.box(/^Kolab Server 2, Server/).click({ button: 'right', position: { x: 30, y: 8 } });
  await expect(workbench.part(testIds.menu)).toBeFocused();
  await page.evaluate(() => dispatchEvent(new Event('release-layout')));
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 1/)).toBeVisible();
  await item.click();
  await expect(workbench.box(/^Data Disk, Disk in Kolab Server 2/)).toBeVisible();
});

test('a field that gets the focus right after a rename has the new name', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, single-primary');
  await workbench.clickCard(/^bob,/);
  const field = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  await expect(field).toHaveValue('bob');
  await page.keyboard.press('F2');
  await page.keyboard.type('robert');
  const name = await field.evaluate(
    async (input: HTMLInputElement, box) => {
      document.querySelector<SVGElement>(box)!.focus();
      await Promise.resolve();
      input.focus();
      return input.value;
    },
    `${at(testIds.diagram)} [data-element="server-bob"]`,
  );
  expect(name).toBe('robert');
});

test('a wizard that is submitted before its preview is updated focuses the wrong field', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('menuitem', { name: /^Insert into this design/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Insert into this design' });
  await dialog.getByText('GlusterFS volume', { exact: true }).click();
  const subnet = dialog.getByLabel('Storage subnet');
  await subnet.evaluate(async (input: HTMLInputElement) => {
    Reflect.set(HTMLInputElement.prototype, 'value', '10.77.1.0/30', input);
    input.dispatchEvent(new Event('input', { bubbles: true }));
    await Promise.resolve();
    input.form!.requestSubmit();
  });
  await expect(subnet).toBeFocused();
});

import type { Locator, Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { isFull } from '../tests/support/full.ts';
import { restOf, tabTo } from './support/gestures.ts';
import { expect, exportButton, test, type Workbench } from './support/workbench.ts';

// Nothing here uses a pointer.

/** The full run presses Tab to get there. So does the keyboard journey of oneSurface.spec.ts. */
const reach = (place: Locator) => (isFull ? tabTo(place) : place.first().focus());

/** Starts from a card of the start page. */
async function start(workbench: Workbench, title: string): Promise<void> {
  await workbench.preferWorkbench();
  await reach(workbench.part(testIds.start).getByRole('button', { name: new RegExp(`^${title}`) }));
  await workbench.page.keyboard.press('Enter');
  await expect(workbench.figure()).toBeVisible();
  await workbench.editorLoaded();
}

/** The same, with all layers shown. */
async function startWithLayers(workbench: Workbench, title: string): Promise<void> {
  await start(workbench, title);
  await reach(workbench.part(testIds.diagram).getByRole('button', { name: /^Layers/ }));
  await workbench.page.keyboard.press('Enter');
  await expect(workbench.page.getByRole('menuitem', { name: 'Show all layers' })).toBeFocused();
  await workbench.page.keyboard.press('Enter');
  await workbench.diagramDrawn();
}

/** Walks on with a key until it is there. */
async function walkTo(wanted: Locator, key: string): Promise<void> {
  const page = wanted.page();
  for (let step = 0; step < 60; step += 1) {
    if (await wanted.evaluateAll((found) => found.includes(document.activeElement as HTMLElement))) return;
    const before = await page.evaluateHandle(() => document.activeElement);
    await page.keyboard.press(key);
    await page.waitForFunction((last) => document.activeElement !== last, before);
  }
  throw new Error(`${key} does not lead there.`);
}

/** Tab leads to the diagram, arrows to the box. */
async function goToBox(workbench: Workbench, name: RegExp): Promise<Locator> {
  const box = workbench.box(name);
  await reach(isFull ? workbench.part(testIds.drawingArea).locator('[data-element]') : box);
  await workbench.page.keyboard.press(isFull ? 'Home' : 'ArrowUp');
  if (!isFull) await expect(box).not.toBeFocused();
  await walkTo(box, 'ArrowDown');
  await expect(box).toHaveAttribute('aria-pressed', 'true');
  return box;
}

test('from the start page to a template, an element in the diagram, and the export @full', async ({
  workbench,
  page,
}) => {
  await start(workbench, 'DRBD, single-primary');
  const bob = await goToBox(workbench, /^bob, Server/);
  await tabTo(workbench.figure().getByRole('button'));
  const drawn = workbench.drawn(/^alice,/);
  await walkTo(drawn, 'ArrowRight');
  await expect(drawn).toHaveAttribute('aria-pressed', 'true');
  await expect(workbench.box(/^alice, Server/)).toHaveAttribute('aria-pressed', 'true');
  await expect(bob).toHaveAttribute('aria-pressed', 'false');
  await tabTo(exportButton(page));
  await page.keyboard.press('Enter');
  const download = page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Download SVG' });
  await tabTo(download);
  const { bytes } = await workbench.download(() => page.keyboard.press('Enter'));
  expect(bytes.toString('utf8')).toContain('>alice</text>');
});

test('Backspace deletes, both keys of redo do it again; keys zoom, fit and search', async ({ workbench, page }) => {
  const scale = async (): Promise<number> => (await workbench.view()).zoom;
  await startWithLayers(workbench, 'DRBD, single-primary');
  const bob = await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('Backspace');
  for (const redo of ['Control+y', 'Control+Shift+Z']) {
    await expect(bob).toHaveCount(0);
    await page.keyboard.press('Control+z');
    await expect(bob).toHaveCount(1);
    await page.keyboard.press(redo);
  }
  await expect(bob).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(bob).toHaveAttribute('aria-pressed', 'true');

  await page.keyboard.press('Shift+Digit1');
  await restOf(bob);
  const all = await scale();
  await page.keyboard.press('+');
  await expect.poll(scale).toBeGreaterThan(all * 1.1);
  await page.keyboard.press('-');
  await expect.poll(scale).toBeCloseTo(all, 3);
  await page.keyboard.press('Shift+Digit2');
  await expect.poll(scale).toBeGreaterThan(all * 1.1);
  await page.keyboard.press('Control+Shift+H');
  await expect.poll(scale).toBeCloseTo(all, 3);
  await page.keyboard.press('-');
  await page.keyboard.press('Shift+Digit0');
  await expect.poll(scale).toBe(1);

  for (const keys of ['Control+/', 'Control+Shift+P']) {
    await page.keyboard.press(keys);
    await expect(page.getByRole('dialog', { name: 'Commands' }).getByRole('combobox')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
});

interface Press {
  readonly key: string;
  readonly code: string;
  readonly ctrlKey?: boolean;
  readonly altKey?: boolean;
  readonly shiftKey?: boolean;
}

/** What the browser does at the press of a key; the last one is the page's own and tells that presses arrive. */
const PRESSES: Readonly<Record<string, Press>> = {
  address: { key: 'l', code: 'KeyL', ctrlKey: true },
  'new tab': { key: 't', code: 'KeyT', ctrlKey: true },
  'close the tab': { key: 'w', code: 'KeyW', ctrlKey: true },
  'new window': { key: 'n', code: 'KeyN', ctrlKey: true },
  reload: { key: 'F5', code: 'F5' },
  back: { key: 'ArrowLeft', code: 'ArrowLeft', altKey: true },
  forward: { key: 'ArrowRight', code: 'ArrowRight', altKey: true },
  larger: { key: '+', code: 'Equal', ctrlKey: true, shiftKey: true },
  smaller: { key: '-', code: 'Minus', ctrlKey: true },
  'as it was': { key: '0', code: 'Digit0', ctrlKey: true },
  'select all': { key: 'a', code: 'KeyA', ctrlKey: true },
};

/** Which of the presses the page keeps for itself, where the focus is. */
async function takenKeys(page: Page, onPage = false): Promise<string[]> {
  return page.evaluate(
    ([presses, isOnPage]) => {
      const target = (isOnPage ? undefined : document.activeElement) ?? document.body;
      const isTaken = (press: Press): boolean =>
        !target.dispatchEvent(new KeyboardEvent('keydown', { ...press, bubbles: true, cancelable: true }));
      return Object.entries(presses).flatMap(([name, press]) => (isTaken(press) ? [name] : []));
    },
    [PRESSES, onPage] as const,
  );
}

test('browser shortcuts are not intercepted, and single-key shortcuts can be turned off', async ({
  workbench,
  page,
}) => {
  await start(workbench, 'NAS');
  expect(await takenKeys(page, true), 'the page').toEqual(['select all']);
  for (const place of [workbench.part(testIds.outline).getByRole('treeitem'), workbench.figure().getByRole('button')]) {
    await tabTo(place);
    expect(await takenKeys(page)).toEqual(['select all']);
  }

  await reach(page.getByRole('button', { name: 'Preferences' }));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitemradio').first()).toBeFocused();
  await page.keyboard.press('End');
  await expect(page.getByRole('menuitemradio', { name: 'Disabled' })).toBeFocused();
  await page.keyboard.press('Enter');
  const undo = (await workbench.part(testIds.undo).getAttribute('aria-label')) ?? '';
  const box = await goToBox(workbench, /^Kolab Server 1, Server/);
  await page.keyboard.type('lLmM!sd1/?');
  await expect(box).toBeFocused();
  await expect(page.getByRole('dialog').or(page.getByRole('menu'))).toHaveCount(0);
  await expect(workbench.part(testIds.undo)).toHaveAccessibleName(undo);
  await reach(workbench.part(testIds.outline).getByRole('treeitem'));
  await page.keyboard.press('l');
  await expect(workbench.part(testIds.outline).getByRole('treeitem', { name: /^LDAP/ })).toBeFocused();
  await page.keyboard.press('Shift+F10');
  await expect(page.getByRole('menu', { name: 'Actions for LDAP' })).toBeVisible();
});

test('a link is followed; servers move out, in and into a new rack, which is then ungrouped @full', async ({
  workbench,
  page,
}) => {
  await startWithLayers(workbench, 'DRBD, single-primary');
  await goToBox(workbench, /^Data Disk, Disk in bob/);
  await page.keyboard.press('Alt+Shift+L');
  await expect(workbench.box(/^Data Disk, Disk in alice/)).toBeFocused();
  await goToBox(workbench, /^IMAP, Service/);
  await page.keyboard.press('Alt+Shift+L');
  await expect(page.getByRole('dialog', { name: 'Elements linked to IMAP' })).toBeVisible();
  await page.keyboard.type('bob');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^bob, Server/)).toBeFocused();
  await expect(workbench.box(/^bob, Server/)).toHaveAttribute('aria-pressed', 'true');

  await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('Alt+Shift+ArrowLeft');
  await expect(workbench.box(/^bob, Server(?! in)/)).toBeFocused();
  await page.keyboard.press('Alt+Shift+ArrowRight');
  await expect(workbench.box(/^bob, Server in kolab/)).toBeFocused();

  await page.keyboard.press('Control+g');
  await expect(page.getByRole('dialog', { name: 'Group bob into a new' })).toBeVisible();
  await page.keyboard.type('rack');
  await page.keyboard.press('Enter');
  await expect(workbench.box(/^rack-1, /)).toBeFocused();
  await expect(workbench.box(/^bob, Server/)).toHaveAccessibleName(/in rack-1/);
  await page.keyboard.press('Control+Shift+G');
  await expect(workbench.box(/^rack-1, /)).toHaveCount(0);
});

test('wrapping an element asks for the container, even if there is only one choice', async ({ workbench, page }) => {
  await start(workbench, 'SAN');
  await goToBox(workbench, /^LUN 0, /);
  await page.keyboard.press('Control+g');
  await expect(page.getByRole('dialog', { name: 'Group LUN 0 into a new' })).toContainText('SAN array');
  await page.keyboard.press('Escape');
  await expect(workbench.box(/^LUN 0, /)).toHaveAccessibleName(/in SAN Array/);
});

test('an invalid name is refused in its text box, with the reason', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('F2');
  const name = page.getByRole('textbox', { name: 'New name for bob' });
  await page.keyboard.press('Backspace');
  await expect(name).toHaveAccessibleDescription('A name is required.');
  await page.keyboard.press('Enter');
  await expect(name).toBeFocused();
  await workbench.expectAccessibleInAllLooks(':focus');
  await page.keyboard.press('Tab');
  await expect(name).toHaveCount(0);
  await expect(workbench.part(testIds.status)).toContainText('The name is still bob.');
  await expect(workbench.box(/^bob, Server/)).toBeVisible();
});

test('the next key acts on what has the focus: a server just added, and what undo brings back', async ({
  workbench,
  page,
}) => {
  await start(workbench, 'DRBD, single-primary');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('kolab drbd');
  await page.keyboard.press('Enter');
  await expect(workbench.drawn(/^DRBD kolab, /).first()).toBeFocused();
  await page.keyboard.press('Insert');
  await page.keyboard.type('tie');
  await page.keyboard.press('Enter');
  const charlie = workbench.box(/^charlie, Server/);
  await expect(charlie).toBeFocused();
  await expect(charlie).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Delete');
  await expect(charlie).toHaveCount(0);
  await expect(workbench.drawn(/^DRBD kolab, /).first()).toBeVisible();

  const row = (name: RegExp): Locator => workbench.part(testIds.outline).getByRole('treeitem', { name });
  await reach(workbench.part(testIds.outline).getByRole('treeitem'));
  await page.keyboard.press('End');
  await walkTo(row(/^fence_bob, /), 'ArrowUp');
  await page.keyboard.press('Delete');
  await expect(row(/^bob,.* Cluster node/)).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(row(/^fence_bob, /)).toBeFocused();
  await expect(row(/^fence_bob, /)).toHaveAttribute('aria-selected', 'true');
});

test('in the diagram, too, the focus goes to what undo brings back', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  await tabTo(workbench.figure().getByRole('button'));
  const slave = workbench.drawn(/^bob,/);
  await walkTo(slave, 'ArrowRight');
  await page.keyboard.press('Delete');
  await expect(slave).toHaveCount(0);
  await page.keyboard.press('Control+z');
  await expect(slave).toBeFocused();
  await expect(slave).toHaveAttribute('aria-pressed', 'true');
});

test('undoing an addition returns the focus to where it was made', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  const bob = workbench.part(testIds.outline).getByRole('treeitem', { name: /^bob,.* Server/ });
  await reach(workbench.part(testIds.outline).getByRole('treeitem'));
  await walkTo(bob, 'ArrowDown');
  await page.keyboard.press('Insert');
  await page.keyboard.type('data disk');
  await page.keyboard.press('Enter');
  await expect(page.locator(':focus')).toHaveAccessibleName(/^Data Disk/);
  await page.keyboard.press('Control+z');
  await expect(bob).toBeFocused();
  await page.keyboard.press('Insert');
  await expect(page.getByRole('dialog', { name: 'Add to bob' })).toBeVisible();
});

test('the first Down in a list of targets leads to the second of them', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('Insert');
  const targets = workbench.part(testIds.targets).getByRole('listitem').getByRole('button');
  await page.keyboard.press('ArrowDown');
  await expect(targets.nth(1)).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect(workbench.part(testIds.targets).getByRole('textbox')).toBeFocused();
});

test('a long text has the focus when it opens, so that keys scroll it', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('?');
  const text = page.getByRole('region', { name: 'Help and shortcuts' });
  await expect(text).toBeFocused();
  await expect(text).toContainText('Extend the selection');
  await workbench.expectAccessibleInAllLooks();
  await page.keyboard.press('PageDown');
  await expect.poll(() => text.evaluate((element) => element.scrollTop)).toBeGreaterThan(100);
});

test('Ctrl+F and Ctrl+/ search from a field of the inspector, where / is a letter', async ({ workbench, page }) => {
  await start(workbench, 'DRBD, single-primary');
  await goToBox(workbench, /^bob, Server/);
  await page.keyboard.press('Alt+Enter');
  const field = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  await expect(field).toBeFocused();
  for (const keys of ['Control+f', 'Control+/']) {
    await page.keyboard.press(keys);
    await expect(page.getByRole('dialog', { name: 'Commands' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(field).toBeFocused();
  }
  await page.keyboard.press('End');
  await page.keyboard.press('/');
  await expect(field).toHaveValue('bob/');
});

test('keys that leave the diagram right after an arrow key find the inspector of the new selection', async ({
  workbench,
  page,
}) => {
  await start(workbench, 'DRBD, single-primary');
  const field = workbench.part(testIds.inspector).getByLabel('Name', { exact: true });
  /** Presses Down and another key within one frame. Returns the name in the inspector when the key has taken effect. */
  const nameAfterDownAnd = async (second: KeyboardEventInit): Promise<string | undefined> => {
    await goToBox(workbench, /^bob, Server/);
    await page.keyboard.press('ArrowUp');
    await expect(field).toHaveValue('Data Disk');
    return page.evaluate(
      async ([key, inspector]) => {
        const press = (init: KeyboardEventInit): void => {
          document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true }));
        };
        press({ key: 'ArrowDown', code: 'ArrowDown' });
        await Promise.resolve();
        press(key);
        if (key.key === 'Enter') await new Promise((resolve) => addEventListener('focusin', resolve, { once: true }));
        return document.querySelector<HTMLInputElement>(`[data-test="${inspector}"] input`)?.value;
      },
      [second, testIds.inspector] as const,
    );
  };
  expect(await nameAfterDownAnd({ key: 'Tab', code: 'Tab' })).toBe('bob');
  expect(await nameAfterDownAnd({ key: 'Enter', code: 'Enter', altKey: true })).toBe('bob');
  await expect(field).toBeFocused();
});

import type { Locator } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { everyNth, sample } from '../tests/support/full.ts';
import { expect, test, type Workbench } from './support/workbench.ts';

/** Opens something, from a workbench with a pair. Gives what has the focus again when Esc has closed it. */
type Open = (workbench: Workbench) => Promise<Locator>;

/** What opens, by its role and name, and how. */
type Opening = readonly [role: 'menu' | 'dialog' | 'textbox', name: string | RegExp, open: Open];

const bob = (workbench: Workbench): Locator => workbench.box(/^bob, Server/);

/** A figure that is recognised, but for one node. */
const PAIR =
  'digraph { subgraph cluster_a { label=a; x [label="Data Disk"]; z } subgraph cluster_b { label=b; y [label="Data Disk"] } x -> y }';

/** With the focus on something, keys are pressed. */
function keys(on: (workbench: Workbench) => Locator, ...pressed: readonly string[]): Open {
  return async (workbench) => {
    await on(workbench).focus();
    for (const key of pressed) await workbench.page.keyboard.press(key);
    return on(workbench);
  };
}

/** A button of the bar at the top is clicked. */
function button(name: string): Open {
  return async ({ page }) => {
    const clicked = page.getByRole('banner').getByRole('button', { name, exact: true });
    await clicked.click();
    return clicked;
  };
}

/** A command is found by its words. */
function command(words: string): Open {
  return async (workbench) => {
    await keys(bob, 'Control+k')(workbench);
    await workbench.page.keyboard.type(words);
    await workbench.page.keyboard.press('Enter');
    return bob(workbench);
  };
}

const OPENINGS: Readonly<Record<string, readonly Opening[]>> = {
  'an element': [
    ['menu', 'Actions for bob', keys(bob, 'Alt+m')],
    ['menu', 'Actions for kolab', keys((workbench) => workbench.drawn(/^DRBD kolab, protocol/), 'Alt+m')],
    ['textbox', 'New name for bob', keys(bob, 'F2')],
    ['textbox', 'New name for bob', keys((workbench) => row(workbench, /^bob,.* Server/), 'F2')],
    ['dialog', 'Link Data Disk to', keys((workbench) => workbench.box(/^Data Disk, Disk in bob/), 'Alt+l')],
    ['dialog', 'Move bob to', keys(bob, 'Alt+Shift+M')],
    ['dialog', 'Add to bob', keys(bob, 'Insert')],
    [
      'dialog',
      /^Waive: /,
      async (workbench) => {
        await workbench.openTab('Findings');
        return keys(() => workbench.part(testIds.finding).first().getByRole('button').first(), 'w')(workbench);
      },
    ],
  ],
  'the page': [
    ['menu', 'Templates', button('Templates')],
    ['menu', 'File', button('File')],
    ['menu', 'Preferences', button('Preferences')],
    ['dialog', 'Commands', keys(bob, 'Control+k')],
    ['dialog', 'Commands', keys(bob, 'Control+k', ...'zzz')],
    ['dialog', 'Help and shortcuts', keys(bob, '?')],
    ['dialog', 'Export', button('Export')],
    ['dialog', 'Design document', command('Design document')],
    ['dialog', 'Hosts and addresses', button('Hosts')],
    ['dialog', 'Download bundle', button('Download bundle…')],
    ['dialog', 'Create a design', command('Create a design with the wizard')],
    ['dialog', 'Insert into this design', command('Insert a deployment')],
    ['dialog', 'Paste text', command('Paste text')],
    [
      'dialog',
      /^Import /,
      async (workbench) => {
        const before = await command('Paste text')(workbench);
        const paste = workbench.page.getByRole('dialog');
        await paste.getByRole('textbox').fill(PAIR);
        await paste.getByRole('button', { name: 'Open' }).click();
        return before;
      },
    ],
    ['dialog', 'Version history', command('Version history')],
    [
      'dialog',
      /^Cannot open /,
      async (workbench) => {
        await bob(workbench).focus();
        await workbench
          .part(testIds.fileInput)
          .setInputFiles({ name: 'x.json', mimeType: 'application/json', buffer: Buffer.from('[') });
        return bob(workbench);
      },
    ],
  ],
};

function row(workbench: Workbench, name: RegExp): Locator {
  return workbench.part(testIds.outline).getByRole('treeitem', { name });
}

/** What has opened, for axe. */
const SELECTORS = { menu: '[role="menu"]', dialog: 'dialog[open], [role="dialog"]', textbox: ':focus' } as const;

for (const [what, openings] of Object.entries(OPENINGS)) {
  test(`axe reports no violation in what ${what} opens, in any theme, and Esc gives the focus back`, async ({
    workbench,
    page,
  }) => {
    await workbench.startFrom('DRBD, single-primary');
    for (const [role, name, open] of sample(openings, everyNth(6))) {
      await test.step(String(name), async () => {
        const before = await open(workbench);
        const opened = page.getByRole(role, { name, exact: true });
        await expect(opened).toBeVisible();
        await workbench.expectAccessibleInAllLooks(SELECTORS[role]);
        await page.keyboard.press('Escape');
        await expect(opened).toHaveCount(0);
        await expect(before).toBeFocused();
        await expect(before).toBeInViewport({ ratio: 0.5 });
      });
    }
  });
}

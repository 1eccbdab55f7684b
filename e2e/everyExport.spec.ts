import type { Locator } from '@playwright/test';
import { everyNth, sample } from '../tests/support/full.ts';
import { expect, test } from './support/workbench.ts';

test.use({ hasTouch: true, permissions: ['clipboard-read', 'clipboard-write'] });

/** What each button of the dialog puts on the clipboard. */
const COPIES: Readonly<Record<string, RegExp>> = {
  SVG: /^<\?xml[^]*<svg /,
  PNG: /^image\/png$/,
  DOT: /^digraph /,
  'reST block': /^\.\. graphviz::/,
  'Markdown image': /^!\[NAS\]\(nas\.svg\)/,
  'AsciiDoc block': /^\[graphviz,target="nas"/,
  link: /^http:[^ ]+\/#design=/,
  'embed code': /^<img src="data:image\/svg\+xml;base64,/,
};

/** The file that each button saves, and how it begins. */
const FILES: Readonly<Record<string, readonly [name: string, start: string]>> = {
  SVG: ['nas.svg', '<?xml'],
  PNG: ['nas.png', '\x89PNG'],
  'draw.io file': ['nas.drawio', '<?xml'],
  'placed DOT': ['nas.placed.dot', 'digraph'],
  DOT: ['nas.dot', 'digraph'],
  'reST block': ['nas.rst', '.. graphviz::'],
  'what to buy': ['nas-hardware.csv', '\xEF\xBB\xBF"Item"'],
  'design file': ['nas.quorate.json', '{'],
};

const HANDS: Readonly<Record<string, (button: Locator) => Promise<void>>> = {
  'a click': (button) => button.click(),
  'a key': (button) => button.press('Enter'),
  'a tap': (button) => button.tap(),
};

test('every export works by click, by key and by tap', async ({ workbench, page }) => {
  await workbench.startAsNewUser('NAS');
  await workbench.openExport();
  const dialog = page.getByRole('dialog', { name: 'Export' });
  const button = (name: string): Locator => dialog.getByRole('button', { name, exact: true });
  await expect(button('Copy SVG')).toBeEnabled();
  await expect(button('Copy link')).toBeEnabled();
  const names = await dialog
    .getByRole('button', { name: /^(Copy|Download) [^…]+$/ })
    .evaluateAll((found) => found.map((one) => one.getAttribute('aria-label')));
  const known = [
    ...Object.keys(COPIES).map((what) => `Copy ${what}`),
    ...Object.keys(FILES).map((what) => `Download ${what}`),
  ];
  expect(new Set(names), 'nothing in the dialog is left out here').toEqual(new Set(known));
  for (const [hand, act] of sample(Object.entries(HANDS), everyNth(3))) {
    for (const [what, expected] of Object.entries(COPIES)) {
      await page.evaluate(() => navigator.clipboard.writeText(''));
      await act(button(`Copy ${what}`));
      const copied = (): Promise<string> =>
        page.evaluate(async () => {
          const [item] = await navigator.clipboard.read();
          const type = item?.types[0] ?? '';
          return type === 'text/plain' ? (await item!.getType(type)).text() : type;
        });
      await expect.poll(copied, `${what} by ${hand}`).toMatch(expected);
    }
    for (const [what, [name, start]] of Object.entries(FILES)) {
      const file = await workbench.download(() => act(button(`Download ${what}`)));
      expect([file.name, file.bytes.toString('latin1').slice(0, start.length)], `${what} by ${hand}`).toEqual([
        name,
        start,
      ]);
    }
  }
});

import { testIds } from '../src/app/ui/testIds.ts';
import { tabTo } from './support/gestures.ts';
import { expect, test } from './support/workbench.ts';

test.use({ hasTouch: true, permissions: ['clipboard-read', 'clipboard-write'] });

test('an author chooses what the diagram shows, and copies it for any text: by mouse, by keyboard, by taps @full', async ({
  workbench,
  page,
}) => {
  await workbench.startFrom('DRBD, single-primary');
  const layers = workbench.part(testIds.inspector).getByRole('group', { name: 'Diagram layers' });
  await layers.getByLabel('OS disks').click();
  await tabTo(layers.getByLabel('Fence devices'));
  await page.keyboard.press('Space');
  await layers.getByLabel('Virtual IP addresses').tap();
  await expect(workbench.drawn(/^IPMI fencing, .*in alice/).first()).toBeVisible();

  await workbench.openExport();
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByLabel('Diagram background').selectOption('Dark background');
  const copied = async (what: string): Promise<string> => {
    await expect(dialog.getByRole('status')).toContainText(`Copied the ${what} to the clipboard.`);
    return page.evaluate(() => navigator.clipboard.readText());
  };

  await dialog.getByRole('button', { name: 'Copy SVG' }).click();
  const picture = await page.evaluate(
    (text) => {
      const svg = new DOMParser().parseFromString(text, 'image/svg+xml');
      return {
        title: svg.querySelector('svg > title')?.textContent,
        width: Math.ceil(Number(svg.documentElement.getAttribute('width'))),
        paper: svg.querySelector('svg > rect')?.getAttribute('fill'),
        words: [...svg.querySelectorAll('text')].map((node) => node.textContent),
      };
    },
    await copied('SVG'),
  );
  expect(picture).toMatchObject({ title: 'Diagram of alice and bob', paper: '#10151c' });
  expect(picture.words).toEqual(expect.arrayContaining(['IPMI fencing', '192.0.2.10']));
  expect(picture.words).not.toContain('OS Disk');

  await dialog.getByLabel('PNG size').selectOption('1×');
  await dialog.getByRole('button', { name: 'Copy PNG' }).click();
  await expect(dialog.getByRole('status')).toContainText('Copied the PNG to the clipboard.');
  const painted = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const { width } = await createImageBitmap(await item!.getType('image/png'));
    return width;
  });
  expect(painted).toBe(picture.width);

  await tabTo(dialog.getByRole('button', { name: 'Copy DOT' }));
  await page.keyboard.press('Enter');
  const dot = await copied('DOT');
  expect(dot).toMatch(/^digraph \w+ \{\n[^]*bgcolor="#10151c"[^]*IPMI fencing[^]*\n\}\n$/);
  await tabTo(dialog.getByRole('button', { name: 'Copy reST block' }));
  await page.keyboard.press('Space');
  expect(await copied('reST block')).toMatch(/^\.\. graphviz::\n {3}:alt: DRBD, single-primary\n.*\n\n {3}digraph /);

  await dialog.getByRole('button', { name: 'Copy Markdown image' }).tap();
  expect(await copied('Markdown image')).toBe('![DRBD, single-primary](drbd-single-primary.svg)\n');
  await dialog.getByRole('button', { name: 'Copy AsciiDoc block' }).tap();
  expect(await copied('AsciiDoc block')).toBe(
    `[graphviz,target="drbd-single-primary",format="svg",alt="DRBD, single-primary"]\n----\n${dot}----\n`,
  );
});

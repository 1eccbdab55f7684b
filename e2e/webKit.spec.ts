import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { findWebKit } from '../scripts/findBrowser.mjs';
import { paletteTestId, testIds } from '../src/app/ui/testIds.ts';
import { KEYS, withWebKit } from './support/webKit.ts';
import { at } from './support/workbench.ts';

const ITEM = `${at(testIds.diagram)} [data-kind]`;

test('WebKit draws a DRBD pair, checks it, exports it and has it after a reload @full', async ({ baseURL }) => {
  const driver = findWebKit();
  test.skip(driver === undefined, 'WebKitWebDriver or Xvfb is not installed');
  const home = test.info().outputPath('home');
  mkdirSync(home, { recursive: true });
  const downloaded = async (name: string): Promise<Buffer> => {
    // WebKit writes to another file and renames it when the download is complete.
    await expect.poll(() => existsSync(join(home, name)) && readFileSync(join(home, name)).length > 0).toBe(true);
    return readFileSync(join(home, name));
  };
  await withWebKit(driver!, home, async (browser) => {
    await browser.send('/url', { url: `${baseURL}/` });
    await browser.evaluate(() => {
      const errors: string[] = (window.errors = []);
      addEventListener('error', ({ message }) => errors.push(message));
      addEventListener('unhandledrejection', ({ reason }) => errors.push(String(reason)));
      addEventListener('securitypolicyviolation', ({ violatedDirective }) => errors.push(violatedDirective));
    });
    await browser.click(`${at(testIds.start)} button`, /^Start with an empty design/);
    for (const host of ['alice', 'bob']) {
      const { x, y } = await browser.find(at(testIds.drawingArea));
      await browser.drag(await browser.find(at(paletteTestId('server'))), { x: x + 440, y: y + 300 });
      const server = await browser.find(ITEM, new RegExp(`^${host}`));
      await browser.drag(await browser.find(at(paletteTestId('disk-data'))), server);
      await browser.find(ITEM, new RegExp(`^Data Disk.* in ${host}`));
    }
    await browser.drag(
      await browser.find(ITEM, /^Data Disk.* in alice/),
      await browser.find(ITEM, /^Data Disk.* in bob/),
    );
    await browser.find(ITEM, /^Data Disk.*DRBD r0, copy, no access, .*in bob/);

    await browser.click('[role="tab"]', /^Findings/);
    await browser.find(at(testIds.finding), /alice|bob|r0/);

    await browser.click('header button', /^Export/);
    await browser.click('dialog button:enabled', /^Download SVG/);
    expect(String(await downloaded('untitled-design.svg'))).toMatch(/<svg [^]*>Data Disk</);
    await browser.click('dialog button:enabled', /^Download DOT/);
    expect(String(await downloaded('untitled-design.dot'))).toMatch(/^digraph[^]*alice[^]*->/m);
    await browser.press(KEYS.escape);

    await browser.click('[role="tab"]', /^Files/);
    await browser.click(`${at(testIds.files)} button:enabled`, /^Download bundle/);
    await browser.click('dialog button:enabled', /^\s*Download$/);
    const files = unzipSync(await downloaded('untitled-design.zip'));
    expect(strFromU8(files['untitled-design/hosts/alice/etc/drbd.d/r0.res']!)).toContain('resource r0 {');
    expect(strFromU8(files['untitled-design/diagram/design.png']!, true)).toMatch(/^\x89PNG/);
    await browser.press(KEYS.escape);
    await browser.find(at(testIds.saveState), /^Saved/);
    expect(await browser.evaluate(() => window.errors)).toEqual([]);

    await browser.send('/refresh', {});
    await browser.find(ITEM, /^Data Disk.*DRBD r0, copy, no access, .*in bob/);
    // The code that paints the image is not loaded yet.
    await browser.click(ITEM, /^Data Disk.* in bob/);
    await browser.press(KEYS.alt, KEYS.shift, 'C');
    await browser.find(at(testIds.status), /^Copied the PNG/);
  });
});

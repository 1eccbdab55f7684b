import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { unzipSync } from 'fflate';
import { launch, type ElementHandle, type Page } from 'puppeteer-core';
import { findFirefox } from '../scripts/findBrowser.mjs';
import { testIds } from '../src/app/ui/testIds.ts';
import { at } from './support/workbench.ts';

/** Firefox resolves no names and starts no background services, so it only connects to the test server. */
const OFFLINE_PREFS = {
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'browser.region.network.url': '',
  'browser.topsites.contile.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'dom.push.connection.enabled': false,
  'extensions.systemAddon.update.enabled': false,
  'toolkit.telemetry.server': '',
  // Remote Settings makes no requests with this URL, provided that MOZ_DISABLE_NONLOCAL_CONNECTIONS is set.
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/**
 * Waits for a visible element whose label or text starts with `name`. Puppeteer's own locators evaluate strings as code,
 * which the app's content security policy forbids.
 */
async function find(page: Page, selector: string, name: string): Promise<ElementHandle> {
  const look = async (): Promise<ElementHandle<Node> | null> => {
    const handle = await page.evaluateHandle(
      (css, start) =>
        [...document.querySelectorAll(css)].find(
          (one) => one.checkVisibility() && (one.ariaLabel ?? one.textContent).trim().startsWith(start),
        ),
      selector,
      name,
    );
    return handle.asElement();
  };
  await expect.poll(look, { message: `${selector} ${name}` }).not.toBeNull();
  return (await look()) as ElementHandle;
}

async function click(page: Page, selector: string, name: string): Promise<void> {
  await (await find(page, selector, name)).click();
}

// Playwright drives only its own patched Firefox, so Puppeteer drives the system's.
test('Firefox opens a template, draws it, shows its findings and downloads the bundle and the document', async ({
  baseURL,
}) => {
  const executablePath = findFirefox();
  test.skip(executablePath === undefined, 'Firefox is not installed; set FIREFOX_PATH');
  const downloads = test.info().outputPath('downloads');
  mkdirSync(downloads, { recursive: true });
  const running = new AbortController();
  const browser = await launch({
    signal: running.signal,
    userDataDir: test.info().outputPath('profile'),
    browser: 'firefox',
    executablePath: executablePath ?? '',
    defaultViewport: { width: 1440, height: 900 },
    env: { ...process.env, MOZ_DISABLE_NONLOCAL_CONNECTIONS: '1' },
    extraPrefsFirefox: { ...OFFLINE_PREFS, 'browser.download.folderList': 2, 'browser.download.dir': downloads },
  });
  try {
    const [page = await browser.newPage()] = await browser.pages();
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(String(error)));
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text());
    });

    await page.goto(`${baseURL}/`);
    await click(page, `${at(testIds.start)} button`, 'DRBD, single-primary');
    await find(page, `${at(testIds.diagram)} svg[role="group"] text`, 'Data Disk');

    await click(page, '[role="tab"]', 'Findings');
    await find(page, at(testIds.finding), '');

    await click(page, '[role="tab"]', 'Files');
    await find(page, at(testIds.fileRow), 'README.md');
    await click(page, `${at(testIds.files)} button:enabled`, 'Download bundle');
    await click(page, 'dialog button:enabled', 'Download');
    // Firefox writes to a .part file and renames it when the download is complete.
    const zip = join(downloads, 'drbd-single-primary.zip');
    const isComplete = (): boolean =>
      readdirSync(downloads).length === 1 && existsSync(zip) && readFileSync(zip).length > 0;
    await expect.poll(isComplete).toBe(true);
    const files = Object.entries(unzipSync(readFileSync(zip)));
    const read = (path: string): string =>
      Buffer.from(files.find(([name]) => name.endsWith(`/${path}`))?.[1] ?? []).toString('latin1');
    expect(read('hosts/alice/etc/drbd.d/kolab.res')).toContain('resource kolab {');
    expect(read('diagram/design.png')).toMatch(/^\x89PNG/);
    await page.keyboard.press('Escape');

    await click(page, 'header button', 'File');
    await click(page, '[role="menuitem"]', 'Design document');
    await click(page, 'dialog button:enabled', 'Download Word');
    const titleSize = (): Promise<string | undefined> =>
      page.evaluate(() => {
        const title = document.querySelector('iframe')?.contentDocument?.querySelector('h1');
        return title ? getComputedStyle(title).fontSize : undefined;
      });
    // 26 pt: the styles of the preview pass the content security policy.
    await expect.poll(titleSize).toMatch(/^34\.\d+px$/);
    await expect.poll(() => readdirSync(downloads)).toContain('drbd-single-primary.docx');
    expect(errors).toEqual([]);
  } finally {
    // Firefox does not always answer a request to close, and Puppeteer then waits three minutes. Aborting ends the process.
    const exited = once(browser.process()!, 'exit');
    await browser.disconnect();
    running.abort();
    await exited;
  }
});

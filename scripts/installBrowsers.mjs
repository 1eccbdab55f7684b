// findBrowser.mjs is imported late, because Playwright is missing until the dependencies are installed.
import { canInstallPackages, installPackages } from './debianPackages.mjs';
import { run, runTool } from './run.mjs';

/**
 * Finds a Chromium, or installs one: Debian's where this is root on Debian, else Playwright's.
 * @returns {Promise<string | undefined>} the path of the program
 */
export async function installBrowser() {
  const { findBrowser } = await import('./findBrowser.mjs');
  const attempts = [
    async () => undefined,
    async () => canInstallPackages() && (await installPackages(['chromium-headless-shell', 'fonts-liberation'])),
    // Before Debian 12 there is only the complete browser.
    async () => canInstallPackages() && (await installPackages(['chromium'])),
    async () => {
      console.log('Installing a Chromium (playwright install) ...');
      const { code, output } = await runTool('playwright', ['install', 'chromium'], { quiet: true });
      if (code !== 0) console.error(output);
    },
  ];
  // No other browser is used while the variable is set, so installing one would not help.
  for (const attempt of process.env['CHROMIUM_PATH'] ? attempts.slice(0, 1) : attempts) {
    await attempt();
    const path = findBrowser();
    if (!path) continue;
    // On Windows, Chrome and Edge ignore --version: they open a window, and run until it is closed.
    const { code, output } =
      process.platform === 'win32' ? { code: 0, output: '' } : await run(path, ['--version'], { quiet: true });
    if (code === 0) {
      const version = /\S+ [\d.]+/.exec(output.replace(/^.*unexpected operator.*$/gm, ''))?.[0] ?? 'unknown version';
      console.log(`Browser: ${path} (${version})`);
      return path;
    }
  }
  return undefined;
}

/**
 * Finds a Firefox, or installs Debian's where this is root on Debian.
 * @returns {Promise<string | undefined>} the path of the program
 */
export async function installFirefox() {
  const { findFirefox } = await import('./findBrowser.mjs');
  if (!process.env['FIREFOX_PATH'] && !findFirefox() && canInstallPackages()) await installPackages(['firefox-esr']);
  return findFirefox();
}

/**
 * Finds the driver of WebKitGTK, or installs Debian's where this is root on Debian.
 * @returns {Promise<string | undefined>} the path of the program
 */
export async function installWebKit() {
  const { findWebKit } = await import('./findBrowser.mjs');
  if (!findWebKit() && canInstallPackages()) await installPackages(['webkit2gtk-driver', 'xvfb']);
  return findWebKit();
}

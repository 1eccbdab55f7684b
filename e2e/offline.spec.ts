import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { testIds } from '../src/app/ui/testIds.ts';
import { fillStore, makeRoom } from './support/browserStore.ts';
import { expect, test as base, Workbench } from './support/workbench.ts';

/** The built page as a server gives it that can be switched off and can carry a newer build. */
class Site {
  readonly #server: Server;
  isCut = false;
  build = '';
  /** Graphviz is held back until this resolves. */
  graphviz = Promise.resolve();
  readonly asked: string[] = [];

  constructor(origin: string) {
    this.#server = createServer((request, response) => {
      if (this.isCut) {
        response.destroy();
        return;
      }
      const path = request.url ?? '/';
      this.asked.push(path);
      void fetch(new URL(path, origin)).then(async (answer) => {
        if (path.includes('layoutWorker')) await this.graphviz;
        // Many servers say “Vary: Origin”, so that the browser keeps what it gets for one sort of request only.
        for (const name of ['content-type', 'content-security-policy', 'vary']) {
          response.setHeader(name, answer.headers.get(name) ?? '');
        }
        const body = Buffer.from(await answer.arrayBuffer());
        // Another build differs in its version; the rest of it may be the same.
        const text = path.endsWith('/sw.js')
          ? body.toString().replace("VERSION = '", `VERSION = '${this.build}`)
          : body;
        response.writeHead(answer.status).end(text);
      });
    });
  }

  async start(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}

const test = base.extend<{ site: Site; kept: Workbench }>({
  serviceWorkers: 'allow',
  hasTouch: true,
  isFresh: true,
  site: async ({ baseURL }, use) => {
    const site = new Site(baseURL ?? '');
    await use(site);
    site.stop();
  },
  // The page, open and kept for work without a network.
  kept: async ({ site, page }, use) => {
    await page.goto(await site.start());
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await use(new Workbench(page));
  },
});

/** Waits until the browser has stored all its files, which takes long on a busy machine. */
async function publishNewerBuild(site: Site, page: Page): Promise<void> {
  site.build = 'newer-';
  await page.evaluate(async () => {
    const { installing } = await (await navigator.serviceWorker.ready).update();
    if (installing) await new Promise((resolve) => installing.addEventListener('statechange', resolve));
  });
}

/** The manifest has a name, a start and icons of the sizes that they claim, and the browser accepts it. */
async function expectInstallable(page) {
  const manifest: unknown = await page.evaluate(async () => {
    const link = document.querySelector<HTMLLinkElement>('link[rel="manifest"]');
    return (await fetch(link?.href ?? '')).json();
  });
  expect(manifest).toMatchObject({ name: 'Quorate', start_url: './', display: 'standalone' });
  const client = await page.context().newCDPSession(page);
  const { installabilityErrors } = await client.send('Page.getInstallabilityErrors');
  expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);
  for (const [file, size] of [
    ['icon-192.png', 192],
    ['icon-512.png', 512],
    ['icon-maskable-512.png', 512],
  ] as const) {
    const png = readFileSync(`public/${file}`);
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([size, size]);
  }
}

async function expectToWorkOffline(kept: Workbench, site: Site) {
  const { page } = kept;
  site.isCut = true;
  await page.reload();
  await expect(kept.drawn(/^NFS Mount/).first()).toBeVisible();
  await page.context().setOffline(true);
  await expect(page.getByRole('contentinfo')).toContainText('working offline');
  await kept.expectAccessibleInAllLooks('footer');
  // Parts of the page that were never asked for before.
  await kept.openTab('Files');
  await expect(kept.part(testIds.fileTree)).toContainText('hosts');
  expect((await kept.exportAs('SVG')).bytes.toString()).toContain('<svg');
  await page.keyboard.press('Escape');
  await page.context().setOffline(false);
  site.isCut = false;
}

test('a first visit downloads the rest of the app only after the first diagram', async ({ site, page }) => {
  await page.clock.install();
  const graphviz = Promise.withResolvers<void>();
  site.graphviz = graphviz.promise;
  await page.goto(await site.start());
  const workbench = new Workbench(page);
  await workbench.part(testIds.start).getByRole('button', { name: /^NAS/ }).click();
  await expect(page.getByRole('img', { name: 'Laying out the diagram' })).toBeVisible();
  await page.clock.runFor(10_000);
  const later = /sw\.js|editorParts|\/engine-/;
  expect(site.asked.filter((path) => later.test(path))).toEqual([]);
  graphviz.resolve();
  await expect(workbench.drawn(/^NFS Mount/).first()).toBeVisible();
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
});

test('with full storage, a newer build is loaded only after the design was saved to a file @full', async ({
  kept,
  site,
  page,
}) => {
  await kept.startFrom('NAS');
  await fillStore(page);
  await page.getByLabel('Design name').fill('Precious');
  await publishNewerBuild(site, page);
  const banners = kept.part(testIds.banners);
  await banners.getByRole('button', { name: 'Update now' }).click();
  await expect(kept.part(testIds.status)).toContainText('Your latest changes are not saved');
  await expect(banners).not.toContainText('Your design is saved');
  await kept.download(() => banners.getByRole('button', { name: 'Save design file' }).click());
  await Promise.all([page.waitForEvent('load'), banners.getByRole('button', { name: 'Update now' }).click()]);
});

test('the page works offline, and an update waits until it is asked for, loses nothing, and is reported to other tabs @full', async ({
  kept,
  site,
  page,
  context,
}) => {
  await kept.startFrom('NAS');
  await kept.waitUntilSaved();
  await expectInstallable(page);
  await expectToWorkOffline(kept, site);

  const second = new Workbench(await context.newPage());
  await second.page.goto(page.url());
  await expect(second.part(testIds.banners)).toContainText('edited in another tab');
  await publishNewerBuild(site, page);
  const [banners, otherBanners] = [kept, second].map((tab) => tab.part(testIds.banners));
  await expect(banners).toContainText('A new version of Quorate is available');
  await kept.expectAccessible(testIds.banners);
  await otherBanners.getByRole('button', { name: 'Later' }).press('Enter');
  await expect(otherBanners).not.toContainText('A new version');

  await fillStore(page);
  await page.getByLabel('Design name').fill('Precious');
  await banners.getByRole('button', { name: 'Update now' }).click();
  await expect(kept.part(testIds.status)).toContainText('Your latest changes are not saved');
  await expect(banners).not.toContainText('Your design is saved');
  await makeRoom(page);
  await page.getByLabel('Design name').fill('Typed before the update');
  await Promise.all([page.waitForEvent('load'), banners.getByRole('button', { name: 'Update now' }).click()]);
  await expect(page.getByLabel('Design name')).toHaveValue('Typed before the update');
  await expect(banners).not.toContainText('A new version');
  expect(await page.evaluate(async () => (await caches.keys()).filter((name) => name.includes('newer-')))).toHaveLength(
    1,
  );

  await expect(otherBanners).toContainText('Quorate was updated in another tab');
  await Promise.all([second.page.waitForEvent('load'), otherBanners.getByRole('button', { name: 'Reload' }).tap()]);
  await expect(second.drawn(/^Kolab Server 1/)).toBeVisible();
});

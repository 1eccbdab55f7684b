import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import type { Folder } from '../tests/support/folder.ts';
import { isFull } from '../tests/support/full.ts';
import { test, Workbench } from './support/workbench.ts';

const PROJECT = resolve('.');
const INSTALL = 'npm init -y > /dev/null && npm install --prefer-offline --no-audit --no-fund';

const SOURCES = {
  'a tarball': `${INSTALL} "./$(npm pack --silent --ignore-scripts "${PROJECT}")"`,
  // npm builds the project again.
  'a git URL @full': `${INSTALL} "git+file://${PROJECT}"`,
};

const PROGRAM = `
import { readFileSync } from 'node:fs';
import { bundle, check, load, render, simulate, QuorateError, type Finding } from 'quorate';
const design = load(readFileSync('one.json'));
const findings: Finding[] = check(design);
const png: Uint8Array = await render(design, { format: 'png', embed: true });
const svg: string = await render(design, { embed: true });
const files = await bundle(design);
// @ts-expect-error: the declarations must reject an unknown format.
const refused = await render(design, { format: 'gif' }).catch((error) => error instanceof QuorateError);
const { failed } = simulate(design, { fail: ['server-1'] });
console.log(findings.length > 0, load(png).title === load(svg).title, files.length > 20, refused, failed.includes('server-1'));
`;

for (const [source, install] of Object.entries(SOURCES)) {
  test(`the command, the API and the web app work when installed from ${source} @fresh`, async ({ folder, page }) => {
    expect(folder.sh(install)).toMatchObject({ status: 0 });
    expect(folder.list('node_modules/quorate')).toEqual(['LICENSE', 'README.md', 'dist', 'package.json']);
    expect(folder.list('node_modules').filter((name) => !name.startsWith('.'))).toEqual([
      '@fontsource',
      '@resvg',
      'quorate',
    ]);

    cpSync('tests/fixtures/three-graphs.txt', folder.path('page.txt'));
    const run = folder.sh(`set -e; q=node_modules/.bin/quorate
      $q import page.txt -o all.json; $q render all.json --embed -o all.png
      $q import page.txt --graph 2 -o one.json; $q check one.json all.png`);
    expect(run.out).toMatch(/one\.json: 0 errors[^]*all\.png: 1 error/);

    expect(
      folder.sh(`set -e; q=node_modules/.bin/quorate
        $q render one.json --graphviz -o one.svg; $q document one.json -o one.docx; $q bundle one.json -o one.zip`),
    ).toMatchObject({ status: 0 });
    const entriesOf = (name) => Object.keys(unzipSync(readFileSync(folder.path(name))));
    expect(readFileSync(folder.path('one.svg'), 'utf8')).toMatch(/<ellipse .*\n<text .*>Mailboxes</);
    expect(entriesOf('one.docx')).toContain('word/document.xml');
    expect(entriesOf('one.zip')).toContainEqual(expect.stringMatching(/MANIFEST\.sha256$/));

    folder.write('program.mts', PROGRAM);
    const types = `--strict --module nodenext --types node --typeRoots "${PROJECT}/node_modules/@types"`;
    expect(
      folder.sh(`"$NODE" "${PROJECT}/node_modules/typescript/bin/tsc" ${types} program.mts && "$NODE" program.mjs`),
    ).toEqual({
      status: 0,
      out: 'true true true true true\n',
      err: '',
    });

    await expectWebApp(folder, page);
  });
}

async function expectWebApp(folder: Folder, page: Page) {
  const server = spawn(folder.path('node_modules/.bin/quorate'), ['serve', '--port', '0'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const [line] = await once(createInterface(server.stdout), 'line');
    const [url, port] = /http:\/\/localhost:(\d+)/.exec(line)!;
    const headers = (await page.goto(url))!.headers();
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'.*frame-ancestors 'none'$/);
    expect(headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'referrer-policy': 'no-referrer' });
    const workbench = new Workbench(page);
    await expect(page.getByRole('button', { name: 'Open or import…' })).toBeVisible();
    const assets = (root) => readdirSync(`${root}/dist/assets`);
    expect(assets(folder.path('node_modules/quorate'))).toEqual(assets(PROJECT));
    if (isFull) {
      await workbench.startFrom('NAS');
      const { bytes } = await workbench.downloadBundle();
      expect(Object.keys(unzipSync(bytes))).toContain('nas/MANIFEST.sha256');
    }

    const get = (path: string, init?: RequestInit) => fetch(`http://127.0.0.1:${port}${path}`, init);
    const policyOf = async (path: string) => (await get(path)).headers.get('content-security-policy');
    expect(await policyOf('/view.html')).not.toContain('frame-ancestors');
    expect(await policyOf('/index.html?/view.html')).toContain('frame-ancestors');
    for (const [accepted, encoding] of [
      ['gzip, br', 'br'],
      ['br;q=0, GZIP;q=0.5', 'gzip'],
      ['identity', null],
    ] as const) {
      const answer = await get('/', { headers: { 'accept-encoding': accepted } });
      expect(answer.headers.get('content-encoding')).toBe(encoding);
      expect(answer.headers.get('vary')).toBe('Accept-Encoding');
      expect(await answer.text()).toContain('</html>');
      const headers = { 'accept-encoding': accepted, 'if-none-match': answer.headers.get('etag')! };
      expect((await get('/', { headers })).status).toBe(304);
    }
    expect((await get('/missing')).status).toBe(404);
    expect((await get('/%2e%2e%2fpackage.json')).status).toBe(404);
    expect((await get('/', { method: 'POST' })).status).toBe(405);
    expect((await get('/', { headers: { range: 'bytes=9-1' } })).status).toBe(200);
    expect(folder.sh(`quorate serve --port ${port}`)).toMatchObject({
      status: 2,
      err: `quorate: cannot listen on 127.0.0.1, port ${port}: the port is in use. Choose another one with --port.\n`,
    });
  } finally {
    server.kill();
  }
}

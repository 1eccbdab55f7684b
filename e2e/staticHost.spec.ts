import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { sketcher } from './support/sketcher.ts';
import { expect, test } from './support/workbench.ts';

const FOLDER = '/tools/quorate/';
/** A browser needs only these types. Everything else is sent as bytes. */
const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

/** Serves what `npm run build:site` writes below a path, with no header but the type, and notes the requests for other files. */
async function servePlainly() {
  const missing: string[] = [];
  const server = createServer((request, response) => {
    const path = new URL(request.url!, 'http://localhost').pathname.replace(/\/$/, '/index.html');
    const file = path.startsWith(FOLDER) && !/\/(cli|api)\//.test(path) ? path.slice(FOLDER.length) : 'none';
    readFile(join('dist', file)).then(
      (bytes) => response.setHeader('Content-Type', TYPES[extname(file)] ?? 'application/octet-stream').end(bytes),
      () => {
        missing.push(path);
        response.writeHead(404).end();
      },
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, missing, url: `http://127.0.0.1:${server.address().port}${FOLDER}` };
}

test('the published folder does the main job on a plain file server, below a path @fresh @full', async ({
  workbench,
  page,
}) => {
  const { server, missing, url } = await servePlainly();
  try {
    await page.goto(url);
    await workbench.startAsNewUser('DRBD, single-primary');
    await expect(workbench.style('Graphviz')).toBeChecked();
    const { drop } = sketcher(workbench);
    await drop('disk-data', 'alice, Server');
    await expect(workbench.box(/^Data Disk, Disk in alice/)).toHaveCount(2);

    await workbench.figure().getByText('One-Way Replication').click();
    await page.getByLabel('Mode', { exact: true }).selectOption('dual-primary');
    await workbench.openTab('Findings');
    await expect(workbench.finding('drbd/dual-primary-with-local-filesystem')).toBeVisible();
    await page.getByRole('button', { name: /^Undo/ }).first().click();

    const textOf = async (format) => (await workbench.exportAs(format)).bytes.toString();
    expect(await textOf('DOT')).toMatch(/digraph[^]*One-Way Replication/);
    expect((await textOf('SVG')).match(/>Data Disk<\/text>/g)).toHaveLength(3);
    const files = Object.entries(unzipSync((await workbench.downloadBundle(page.getByRole('dialog'))).bytes));
    expect(strFromU8(files.find(([path]) => path.endsWith('/kolab.res'))![1])).toContain('on alice');

    await page.goto(`${url}docs/guide/contents.html`);
    await page.getByRole('link', { name: /first design/ }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('first design');
    expect(missing).toEqual([]);
  } finally {
    server.closeAllConnections();
    server.close();
  }
});

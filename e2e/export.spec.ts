import { strFromU8, unzipSync } from 'fflate';
import { testIds } from '../src/app/ui/testIds.ts';
import { dropFile } from './support/dropFile.ts';
import { expect, test } from './support/workbench.ts';

test('an architect exports the diagram as DOT, SVG and PNG', async ({ workbench, page }) => {
  await workbench.startFrom('DRBD, cross-link');
  const dot = await workbench.exportAs('DOT');
  expect(dot.name).toBe('drbd-cross-link.dot');
  expect(dot.bytes.toString('utf8')).toMatch(/layout=nop2[^]*DRBD imap/);

  const svg = await workbench.exportAs('SVG');
  expect(svg.name).toBe('drbd-cross-link.svg');
  const root = await page.evaluate((text) => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
    return {
      name: parsed.documentElement.nodeName,
      texts: [...parsed.querySelectorAll('text')].map((node) => node.textContent),
      forbidden: parsed.querySelectorAll('script, style, foreignObject, [style], a').length,
    };
  }, svg.bytes.toString('utf8'));
  expect(root.name).toBe('svg');
  expect(root.forbidden).toBe(0);
  expect(root.texts.filter((text) => text === 'Data Disk')).toHaveLength(4);
  expect(root.texts.filter((text) => text === 'protocol C')).toHaveLength(2);

  const dialog = await workbench.openExport();
  const preview = dialog.getByRole('img', { name: 'Preview of the exported diagram' });
  const shown = await preview.evaluate(async (image: HTMLImageElement) => {
    await image.decode();
    const painted = document.createElement('canvas').getContext('2d');
    painted?.drawImage(image, 0, 0);
    return { size: image.naturalWidth, corner: painted?.getImageData(0, 0, 1, 1).data[3] };
  });
  expect(shown).toEqual({ size: expect.any(Number), corner: 255 });
  expect(svg.bytes.toString('utf8')).toMatch(/<\/desc>\n<rect /);
  await dialog.getByLabel('Transparent background').check();
  const clear = await workbench.exportAs('SVG');
  expect(clear.bytes.toString('utf8')).not.toMatch(/<\/desc>\n<rect /);
  await dialog.getByLabel('Transparent background').uncheck();

  const width = (bytes: Buffer): number => bytes.readUInt32BE(16);
  const png = dialog.getByLabel('PNG size');
  await png.selectOption({ label: '1×' });
  const single = await workbench.exportAs('PNG');
  expect(single.bytes.subarray(0, 8).toString('hex')).toBe('89504e470d0a1a0a');
  await png.selectOption({ label: '4×' });
  const fourfold = await workbench.exportAs('PNG');
  expect(Math.abs(width(fourfold.bytes) - 4 * width(single.bytes))).toBeLessThanOrEqual(4);

  const rest = await workbench.exportAs('reST block');
  expect(rest.bytes.toString('utf8')).toContain('.. graphviz::');
});

test('an engineer exports the bundle, and it holds the files of every host @full', async ({ workbench }) => {
  await workbench.startFrom('DRBD, single-primary');
  const zip = await workbench.downloadBundle();
  expect(zip.name).toMatch(/\.zip$/);
  const files = unzipSync(zip.bytes);
  const names = Object.keys(files).map((name) => name.replace(/^[^/]+\//, ''));
  for (const name of [
    'README.md',
    'MANIFEST.sha256',
    'design.quorate.json',
    'diagram/design.dot',
    'diagram/design.svg',
    'cluster/cib.xml',
    'cluster/pcs-setup.sh',
    'hosts/alice/etc/drbd.d/kolab.res',
    'hosts/bob/etc/drbd.d/kolab.res',
    'hosts/alice/etc/corosync/corosync.conf',
  ]) {
    expect(names).toContain(name);
  }
  const resource = Object.entries(files).find(([name]) => name.endsWith('hosts/bob/etc/drbd.d/kolab.res'));
  expect(strFromU8(resource?.[1] ?? new Uint8Array())).toContain('address 10.1.1.32:7788;');
  expect(names.every((name) => !name.startsWith('/') && !name.includes('..'))).toBe(true);
});

test('an exported image opens as a design and replaces the open one @full', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  const svg = await workbench.exportWithDesign('SVG');
  await page.keyboard.press('Escape');
  await workbench.switchToTemplate('SAN');
  await expect(workbench.drawn('Switch A', true)).toBeVisible();
  await workbench
    .part(testIds.fileInput)
    .setInputFiles({ name: 'nas.svg', mimeType: 'image/svg+xml', buffer: svg.bytes });
  await expect(page.getByRole('status').filter({ hasText: 'Opened nas.svg' })).toBeAttached();
  await expect(page.getByLabel('Design name')).toHaveValue('NAS');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  await expect(workbench.drawn('Switch A', true)).toHaveCount(0);
});

test('an exported PNG carries the design on request, and opens again by a drop', async ({ workbench, page }) => {
  await workbench.startFrom('NAS');
  await page.getByLabel('Design name').fill('Köln 雪');
  const png = await workbench.exportWithDesign('PNG');
  await page.keyboard.press('Escape');
  await workbench.switchToTemplate('SAN');
  await dropFile(workbench.part(testIds.diagram), 'figure.png', png.bytes);
  await expect(page.getByLabel('Design name')).toHaveValue('Köln 雪');
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
});

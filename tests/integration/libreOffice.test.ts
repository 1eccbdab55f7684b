import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { rasterize } from '../../src/api/rasterize.ts';
import type { Document } from '../../src/formats/document.ts';
import { figuresOf } from '../../src/formats/printers/parts.ts';
import { printDocument, type DocumentFormat } from '../../src/formats/printers/printDocument.ts';
import { ENVIRONMENT, hasTools } from './hasTools.ts';
import { documentOf } from '../support/documentOf.ts';
import { HOST_ROWS, importHosts } from '../support/hostLists.ts';

const run = (command: string, ...args: string[]) =>
  execFileSync(command, args, { env: ENVIRONMENT, encoding: 'utf8', stdio: 'pipe', timeout: 300_000 });

/** Has Writer open a printed document and save it as `target`. Returns the path of that file. */
async function convert(document: Document, format: DocumentFormat, target: string): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-writer-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [{ path, content }] = await printDocument(document, format, {
    stem: 'design',
    rasterize: ({ svg, width, height }, scale) => rasterize({ text: svg, width, height }, { scale }),
  });
  writeFileSync(join(root, path), content);
  const profile = `-env:UserInstallation=${pathToFileURL(join(root, 'profile')).href}`;
  run('lowriter', profile, '--headless', '--convert-to', target, '--outdir', root, join(root, path));
  return join(root, `design.${target}`);
}

describe.skipIf(!hasTools('lowriter', 'pdfimages', 'pdftotext'))('LibreOffice Writer', () => {
  test.each([
    ['drbd-single-primary', 5],
    ['postgresql-drbd', 5],
    ['web-application', 8],
  ])(
    'turns the Word file of %s into a PDF with all figures, and the contents name the right pages',
    async (name, mostPages) => {
      const document = await documentOf(name);
      const pdf = await convert(document, 'docx', 'pdf');
      // A figure that was scaled would have another resolution.
      expect(run('pdfimages', '-list', pdf).match(/^[ \d]+ image .* 19[12] +19[12] /gm)).toHaveLength(
        figuresOf(document).length,
      );
      const pages = run('pdftotext', '-layout', pdf, '-').split('\f');
      expect(pages.length - 1).toBeLessThanOrEqual(mostPages);
      const entries = [...pages[0]!.matchAll(/^ *(.+?)\.{4,} ?(\d+)$/gm)];
      expect(entries.map(([, title]) => title)).toEqual(document.sections.map(({ title }) => title));
      for (const [, title, number] of entries) {
        const lines = pages[Number(number) - 1]!.split('\n').map((line) => line.trim());
        expect(lines).toContain(title);
        expect(lines.join('\n')).toContain(`Page ${number} of ${pages.length - 1}`);
      }
    },
  );

  test('keeps the figures and the table borders of the HTML page', async () => {
    const document = await documentOf('drbd-two-sites');
    const xml = readFileSync(await convert(document, 'html', 'fodt'), 'utf8');
    expect(xml.match(/<draw:frame /g)!.length).toBeGreaterThanOrEqual(figuresOf(document).length);
    const cells = xml.match(/<style:table-cell-properties [^>]*>/g)!;
    expect(cells.filter((cell) => !/fo:border[-\w]*="[\d.]+pt (?:solid|double)/.test(cell))).toEqual([]);
  });
});

test.skipIf(!hasTools('localc'))(
  'a list of hosts that Calc has saved as a workbook gives the same design',
  async () => {
    const root = mkdtempSync(join(tmpdir(), 'quorate-calc-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const text = ['Servers', '', ...HOST_ROWS.map((row) => row.join(','))].join('\n');
    writeFileSync(join(root, 'hosts.csv'), text);
    const profile = `-env:UserInstallation=${pathToFileURL(join(root, 'profile')).href}`;
    run(
      'localc',
      profile,
      '--headless',
      '--infilter=CSV:44,34,76',
      '--convert-to',
      'xlsx',
      '--outdir',
      root,
      join(root, 'hosts.csv'),
    );
    const [saved, plain] = [await importHosts(readFileSync(join(root, 'hosts.xlsx'))), await importHosts(text)];
    expect([saved.code, saved.stdout]).toEqual([0, plain.stdout]);
  },
);

import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { expect, test } from './support/workbench.ts';
import { template } from './support/examples.ts';
import { everyNth, sample } from '../tests/support/full.ts';

const PAGE = readFileSync('tests/fixtures/three-graphs.txt', 'utf8');
const names = (prefix: string) => Array.from({ length: 1000 }, (_, at) => `${prefix}${at}`).join(' ');
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

test('the command and the page refuse a bad file with the same cause and place', async ({
  workbench,
  page,
  folder,
}) => {
  const design = template('nas');
  const cases = [
    ['check', design.replace('"waivers": {', '"waivers": {}, "waivers": {'), /Duplicate key "waivers"/],
    ['check', design.replace(/\n}\n$/, ',\n}\n'), /trailing comma/],
    ['check', design.replace('"title"', '// note\n"title"'), /does not allow comments/],
    ['check', design.replace('  "title"', '<<<<<<< HEAD\n"title"'), /merge conflict/],
    ['check', '', /empty/],
    ['check', 'Meeting notes', /Unknown file format/],
    ['import', `digraph{{${names('a')}}->{${names('b')}}}`, /more than 20,000 edges/],
  ] as const;
  for (const [command, text, cause] of sample(cases, everyNth(6))) {
    folder.write('file', text);
    const run = folder.sh(`NODE_OPTIONS=--max-old-space-size=256 quorate ${command} file`);
    expect(run).toMatchObject({ status: 2, out: '', err: expect.stringMatching(cause) });
    const [, place = '', message = ''] = /^quorate: file: (?:(line \d+, column \d+): )?(.*)\n$/.exec(run.err)!;
    await workbench.part(testIds.fileInput).setInputFiles(folder.path('file'));
    const dialog = page.getByRole('dialog', { name: 'Cannot open file' });
    await expect(dialog.getByRole('listitem')).toHaveText(message + place);
    await dialog.getByRole('button', { name: 'Close', exact: true }).last().click();
  }
});

test('the page offers each graph of a document, and all of them', async ({ workbench, page, folder }) => {
  folder.write('page.txt', utf16(PAGE));
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('page.txt'));
  const dialog = page.getByRole('dialog', { name: 'Import page.txt' });
  await expect(dialog.getByRole('radio')).toHaveCount(4);
  await expect(dialog).toContainText(/8\s×\sServer/);
  await workbench.expectAccessible();
  await dialog.getByRole('radio', { name: 'Only graph 3 (line 62): pool' }).check();
  await expect(dialog).toContainText(/4\s×\sServer/);
  await dialog.getByRole('button', { name: 'Replace design' }).click();
  await expect(workbench.drawn(/^Shared files,/)).toHaveCount(2);
});

test('the page opens a UTF-16 design and a PNG from the command, whatever their names @full', async ({
  workbench,
  folder,
}) => {
  folder.write('design.txt', utf16(template('nas')));
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('design.txt'));
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  folder.sh('quorate new glusterfs | quorate render - --format png --embed -o image');
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('image'));
  await expect(workbench.drawn(/^GFS Mount,/)).toHaveCount(2);
});

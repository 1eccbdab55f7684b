import { readFileSync } from 'node:fs';
import { testIds } from '../src/app/ui/testIds.ts';
import { fixable, template, withFolder, type Folder } from './cli.ts';
import { expect, test as base } from './workbench.ts';

const test = base.extend<{ folder: Folder }>(withFolder);

const PAGE = readFileSync('tests/fixtures/three-graphs.txt', 'utf8');
const GRAPH = /^digraph[^]*?^ {4}\}/m.exec(PAGE)![0];
const names = (prefix: string) => Array.from({ length: 1000 }, (_, at) => `${prefix}${at}`).join(' ');
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const serversIn = (json: string) => json.match(/"type": "server"/g)?.length;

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
  for (const [command, text, cause] of cases) {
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

test('the page opens a UTF-16 design and a PNG from the command, whatever their names', async ({
  workbench,
  folder,
}) => {
  folder.write('design.txt', utf16(template('nas')));
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('design.txt'));
  await expect(workbench.drawn(/^NFS Mount,/)).toHaveCount(2);
  folder.sh('quorate new glusterfs | quorate render - --format png -o image');
  await workbench.part(testIds.fileInput).setInputFiles(folder.path('image'));
  await expect(workbench.drawn(/^GFS Mount,/)).toHaveCount(2);
});

test('import reads all graphs of a document, or one of them', ({ folder }) => {
  folder.write('page.txt', PAGE);
  const all = folder.sh('quorate import page.txt');
  expect(all.err).toContain(
    '3 graphs: graph 1 (line 12) "mirror", graph 2 (line 35) "mirror", graph 3 (line 62) "pool"',
  );
  expect(serversIn(all.out)).toBe(8);
  expect(serversIn(folder.sh('quorate import page.txt --graph 3').out)).toBe(4);
  expect(folder.sh('quorate import page.txt --graph 4')).toMatchObject({
    status: 2,
    err: expect.stringContaining('1 to 3'),
  });
});

test('graphs from Markdown and UTF-16 files go into one design without errors', ({ folder }) => {
  folder.write('a.md', `# Storage\n\n\`\`\`dot\n${GRAPH}\n\`\`\`\n`);
  folder.write('b.gv', utf16(GRAPH));
  expect(folder.sh('quorate import a.md b.gv -o d.json && quorate check d.json').status).toBe(0);
  expect(serversIn(folder.read('d.json'))).toBe(4);
});

test('check and import read the design in an exported SVG', ({ folder }) => {
  folder.write('d.json', template('nas'));
  expect(folder.sh('quorate render d.json -o d.svg && quorate import d.svg').out).toBe(template('nas'));
  expect(folder.sh('quorate check d.svg')).toMatchObject({
    status: 0,
    out: expect.stringContaining('d.svg: 0 errors'),
  });
});

test('check takes several files, goes on after an unreadable one, and ends with the worst status', ({ folder }) => {
  folder.write('good.json', utf16(template('nas')));
  folder.write('bad one.json', fixable());
  const text = folder.sh('quorate check good.json missing.json "bad one.json"');
  expect(text).toMatchObject({ status: 2, err: 'quorate: missing.json: no such file or folder.\n' });
  expect(text.out).toMatch(/good\.json: 0 errors[^]*bad one\.json: 2 errors/);
  const json = folder.sh('quorate check *.json --format json');
  expect(json.status).toBe(1);
  expect(JSON.parse(json.out)).toContainEqual(expect.objectContaining({ severity: 'error', file: 'bad one.json' }));
  const { out } = folder.sh('quorate check "$PWD/good.json" "./bad one.json" --format sarif');
  expect(JSON.parse(out).runs).toHaveLength(1);
  expect(new Set(out.match(/(?<="uri": ")[^"]*json/g))).toEqual(new Set(['good.json', 'bad%20one.json']));
  expect(
    JSON.parse(folder.sh('quorate check good.json missing.json --format sarif').out).runs[0].invocations,
  ).toMatchObject([
    {
      executionSuccessful: false,
      toolExecutionNotifications: [{ message: { text: expect.stringContaining('missing.json') } }],
    },
  ]);
  expect(folder.sh('quorate check *.json --fix').status).toBe(0);
  expect(folder.read('bad one.json')).toBe(template('drbd-dual-primary'));
});

test('input past the size limit is refused, also from a device that never ends', ({ folder }) => {
  const run = folder.sh('truncate -s 10G huge; quorate check huge /dev/zero - < /dev/zero');
  expect(run.status).toBe(2);
  expect(run.err.match(/The limit is 64 MB/g)).toHaveLength(3);
});

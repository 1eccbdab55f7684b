import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { fixable, template, test } from './quorate.ts';

const PAGE = readFileSync('tests/fixtures/three-graphs.txt', 'utf8');
const GRAPH = /^digraph[^]*?^ {4}\}/m.exec(PAGE)![0];
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const serversIn = (json: string) => json.match(/"type": "server"/g)?.length;

test('import reads all graphs of a document, or one of them', async ({ folder, quorate }) => {
  folder.write('page.txt', PAGE);
  const all = await quorate('import page.txt');
  expect(all.err).toContain(
    '3 graphs: graph 1 (line 12) "mirror", graph 2 (line 35) "mirror", graph 3 (line 62) "pool"',
  );
  expect(serversIn(all.out)).toBe(8);
  expect(serversIn((await quorate('import page.txt --graph 3')).out)).toBe(4);
  expect(await quorate('import page.txt --graph 4')).toMatchObject({
    status: 2,
    err: expect.stringContaining('1 to 3'),
  });
});

test('graphs from Markdown and UTF-16 files go into one design without errors', async ({ folder, quorate }) => {
  folder.write('a.md', `# Storage\n\n\`\`\`dot\n${GRAPH}\n\`\`\`\n`);
  folder.write('b.gv', utf16(GRAPH));
  expect((await quorate('import a.md b.gv -o d.json')).status).toBe(0);
  expect((await quorate('check d.json')).status).toBe(0);
  expect(serversIn(folder.read('d.json'))).toBe(4);
});

test('check and import read the design in an exported SVG', async ({ folder, quorate }) => {
  folder.write('d.json', template('nas'));
  expect((await quorate('render d.json --embed -o d.svg')).status).toBe(0);
  expect((await quorate('import d.svg')).out).toBe(template('nas'));
  expect(await quorate('check d.svg')).toMatchObject({
    status: 0,
    out: expect.stringContaining('d.svg: 0 errors'),
  });
});

test('check takes several files, goes on after an unreadable one, and ends with the worst status', async ({
  folder,
  quorate,
}) => {
  folder.write('good.json', utf16(template('nas')));
  folder.write('bad one.json', fixable());
  const text = await quorate(['check', 'good.json', 'missing.json', 'bad one.json']);
  expect(text).toMatchObject({ status: 2, err: 'quorate: missing.json: no such file or folder.\n' });
  expect(text.out).toMatch(/good\.json: 0 errors[^]*bad one\.json: 2 errors/);
  const json = await quorate(['check', ...folder.list(), '--format', 'json']);
  expect(json.status).toBe(1);
  expect(JSON.parse(json.out)).toContainEqual(expect.objectContaining({ severity: 'error', file: 'bad one.json' }));
  const { out } = await quorate(['check', folder.path('good.json'), './bad one.json', '--format', 'sarif']);
  expect(JSON.parse(out).runs).toHaveLength(1);
  expect(new Set(out.match(/(?<="uri": ")[^"]*json/g))).toEqual(new Set(['good.json', 'bad%20one.json']));
  expect(
    JSON.parse((await quorate('check good.json missing.json --format sarif')).out).runs[0].invocations,
  ).toMatchObject([
    {
      executionSuccessful: false,
      toolExecutionNotifications: [{ message: { text: expect.stringContaining('missing.json') } }],
    },
  ]);
  expect((await quorate(['check', ...folder.list(), '--fix'])).status).toBe(0);
  expect(folder.read('bad one.json')).toBe(template('drbd-dual-primary'));
});

test('input past the size limit is refused, also from a device that never ends', ({ folder }) => {
  const run = folder.sh('truncate -s 10G huge; quorate check huge /dev/zero - < /dev/zero');
  expect(run.status).toBe(2);
  expect(run.err.match(/The limit is 64 MB/g)).toHaveLength(3);
});

test.for([
  [/line \d+, column \d+: .*trailing comma/, template('nas').replace(/\n}\n$/, ',\n}\n')],
  [/line \d+, column \d+: .*does not allow comments/, template('nas').replace('"title"', '// note\n"title"')],
  [/merge conflict/, template('nas').replace('  "title"', '<<<<<<< HEAD\n"title"')],
  [/empty/, ''],
] as const)('a bad file is refused with %s', async ([cause, text], { quorate }) => {
  expect(await quorate('check -', text)).toEqual({ status: 2, out: '', err: expect.stringMatching(cause) });
});

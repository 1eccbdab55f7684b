import { readFileSync } from 'node:fs';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { writeXlsx } from 'hucre/xlsx';
import { describe, expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { readInput } from '#import/readInput.ts';
import { describeShared } from '../support/describeShared.ts';
import { HOST_ROWS, importHosts } from '../support/hostLists.ts';
import { sharedPath } from '../support/shared.ts';

const csv = (mark = ',', rows = HOST_ROWS, end = '\n') => rows.map((row) => row.join(mark)).join(end);
const workbook = (...sheets) => writeXlsx({ sheets: sheets.map((one, at) => ({ name: `Sheet ${at + 1}`, ...one })) });
const [TITLES, ...HOSTS] = HOST_ROWS;
const TITLED = [['Servers of 10.20.0.0/24'], [], ['As of', 'May'], TITLES, [], HOSTS[0], [], ...HOSTS.slice(1), []];
const LOWER = [TITLES.map((title) => title.toLowerCase()), ...HOSTS.map((row) => row.with(-1, 'rhel 9'))];
const UPPER = [TITLES.map((title) => title.toUpperCase()), ...HOSTS];

test.each([
  ['semicolons and CRLF', () => csv(';', HOST_ROWS, '\r\n')],
  ['tabs and CR', () => csv('\t', HOST_ROWS, '\r')],
  ['bars', () => csv(' | ')],
  ['bars and tabs', () => csv('\t| ').replace(/^/gm, '| ')],
  ['a document around it', () => `# Lab\n\n${'Some text.\n'.repeat(12)}\n${csv(' | ')}\n\n${'More text.\n'.repeat(9)}`],
  ['aligned columns', () => csv('   ')],
  [
    'quotes and spaces',
    () =>
      csv(
        ', ',
        HOST_ROWS.map((row) => row.map((cell) => `"${cell}"`)),
      ),
  ],
  ['a byte order mark', () => `\ufeff${csv()}`],
  ['UTF-16', () => Buffer.from(`\ufeff${csv('\t')}`, 'utf16le')],
  ['Windows-1252', () => Buffer.from(csv(';'), 'latin1')],
  ['title rows and empty rows', () => csv(';', TITLED)],
  ['a tab in one cell', () => csv().replace('RHEL 9', 'RHEL\t9')],
  ['full-width brackets', () => csv().replace('(TB)', '（TB）')],
  ['lower case', () => csv(',', LOWER)],
  ['upper case', () => csv(',', UPPER)],
  ['a workbook', () => workbook({ rows: HOST_ROWS })],
  ['a workbook with title rows and empty rows', () => workbook({ rows: TITLED.map((row) => [null, ...row]) })],
  ['a workbook in upper case', () => workbook({ rows: UPPER })],
  [
    'a workbook with a cover and a hidden sheet',
    () => workbook({ rows: [['Inventory']] }, { rows: [TITLES, HOSTS[0]], hidden: true }, { rows: HOST_ROWS }),
  ],
  [
    'a workbook with a merged site',
    () =>
      workbook({
        rows: HOST_ROWS.map((row, at) => (at > 1 ? row.with(1, null) : row)),
        merges: [{ startRow: 1, endRow: 3, startCol: 1, endCol: 1 }],
      }),
  ],
])('a list saved with %s gives the same design', async (_, save) => {
  const [{ stdout, stderr }, plain] = [await importHosts(await save()), await importHosts(csv())];
  expect(plain.stdout).toContain('"Zürich"');
  expect(stdout, stderr).toBe(plain.stdout);
});

describe('a message with the cause', () => {
  const many = [TITLES, ...Array.from({ length: 10_000 }, (_, at) => HOSTS[0].with(0, `n${at}`))];
  const changed = async (change) => zipSync(change(unzipSync(await workbook({ rows: HOST_ROWS }))));
  test.each([
    ['10,000 rows', () => csv(',', many), 'The limits are 2,000 rows'],
    ['a workbook with 10,000 rows', () => workbook({ rows: many }), 'The limits are 2,000 rows'],
    [
      'a workbook that is too large when unpacked',
      () => changed((files) => ({ ...files, a: new Uint8Array(65e6) })),
      '64 MB',
    ],
    ['a damaged workbook', () => changed(() => ({ 'xl/workbook.xml': strToU8('<') })), 'The workbook cannot be read'],
    [
      'a workbook without hosts',
      () =>
        workbook({
          rows: [
            ['Year', 'Sum'],
            [2026, 4],
          ],
        }),
      'No sheet of the workbook',
    ],
    ['a header without rows', () => csv(',', [TITLES]), 'The sheet has no rows'],
    ['an .xls file', () => Buffer.from('d0cf11e0a1b11ae1', 'hex'), 'as .xlsx or CSV'],
    [
      'Cyrillic in a code page',
      () => Buffer.from(csv().replaceAll('Zürich', '\xcc\xee\xf1\xea'), 'latin1'),
      'Save it as UTF-8',
    ],
  ])('for %s', async (_, save, message) => {
    expect(await importHosts(await save())).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  });
});

test('the command line reassigns columns and leaves out the rows that it has named', async () => {
  const text = csv().replace('elm', 'Spare box').replace('10.20.0.13', '10.20.0.x');
  const { stderr } = await importHosts(text);
  expect(stderr).toMatch(
    /row 3, column “Server name”: "Spare box" is not a hostname[^]*row 4, column “IP address”[^]*--skip-rows 3-4,/,
  );
  const { all } = await importHosts(
    text,
    '--skip-rows',
    '3-4',
    '--column',
    'ilo=Management network',
    '--column',
    'Site=ignore',
  );
  expect([all('server').length, all('site').length, all('network').map(({ purpose }) => purpose)]).toEqual([
    1,
    1,
    ['client', 'management'],
  ]);
  expect((await importHosts(text, '--column', 'Site=Town')).stderr).toContain('TARGET is one of: Ignore, Note');
});

test('the command line asks for a unit, lists the rows that are no servers, and can keep them', async () => {
  const text = 'Host,Type,IP,Disk size\nash,Server,10.0.0.1,500\nnas1,NAS,10.0.0.2,\nsw1,Switch,10.0.0.3,';
  expect((await importHosts(text)).stderr).toMatch(
    /nas1 \(row 3, NAS\), sw1 \(row 4, Switch\)[^]*--column "Disk size=GB"/,
  );
  const { all } = await importHosts(text, '--column', 'disk size=gb', '--keep-rows', '3');
  expect(all('server').map(({ name }) => name)).toEqual(['ash', 'nas1']);
  expect(all('disk').map(({ size }) => size)).toContain(500e9);
});

test.each([
  ['10.0.0.1\tash\n10.0.0.2\telm', 'config'],
  ['IP\tHostname\n10.0.0.1\tash\n10.0.0.2\telm', 'hosts'],
  ['ash\nelm', 'hosts'],
  [
    '| Host | IP |\n|--|--|\n| ash | 10.0.0.1 |\n\n```\ngluster volume create a ash:/b\ngluster volume start a\n```',
    'config',
  ],
])('%j is read as %s', (text, format) => expect(readInput(text, engine.load).value.format).toBe(format));

describeShared('the cases of host lists', ['cases/inputs', 'cases/trial/servers.csv'], () => {
  const read = (path) => importHosts(readFileSync(sharedPath(`cases/${path}`)));

  test('a column without addresses is no network', async () => {
    const { all } = await read('inputs/hosts-cluster-column-taken-as-network/cluster.csv');
    expect(all('network').map(({ purpose }) => purpose)).toEqual(['client']);
  });

  test('each subnet of a column becomes a network', async () => {
    const { all } = await read('inputs/hosts-several-subnets-in-one-column/subnets.csv');
    expect([all('network').map(({ cidr }) => cidr), all('address').length]).toEqual([
      ['10.20.0.0/24', '10.30.0.0/24'],
      4,
    ]);
  });

  test('an Ansible inventory is named', async () => {
    const { stderr } = await read('inputs/hosts-ansible-inventory-read-as-names/inventory.ini');
    expect(stderr).toMatch(/This is an Ansible inventory.*Hostname and IP address/);
  });

  test('iLO, RAM and OS are kept', async () => {
    const { all, stdout } = await read('trial/servers.csv');
    expect(all('server')[2]).toMatchObject({ hostName: 'moodle-nfs1', bmcAddress: '10.99.0.21', memory: 32 * 2 ** 30 });
    expect(JSON.parse(stdout).targetOs).toBe('el-9');
  });
});

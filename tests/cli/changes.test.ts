import { expect } from 'vitest';
import { FORMAT_SAMPLES } from '../import/formatSamples.ts';
import { template, test } from './quorate.ts';

const FILES = {
  'r0.res': FORMAT_SAMPLES.drbd,
  'cib.xml': FORMAT_SAMPLES.cib,
  'corosync.conf': FORMAT_SAMPLES.corosync.replace('two_node: 1', 'two_node: 1\n  expected_votes: 3'),
};

test('quorate diff summarizes a change and draws it, without a design', async ({ folder, quorate }) => {
  await quorate('new drbd-single-primary -o a.json');
  await quorate('new drbd-tie-breaker -o b.json');
  const summary = await quorate('diff a.json b.json --format summary');
  expect([summary.status, summary.out]).toEqual([
    1,
    expect.stringMatching(/^Server .* is added\.$[^]*downtime.* per year\.$/m),
  ]);
  expect(await quorate('diff a.json b.json -o changes.svg')).toMatchObject({ status: 1, out: '' });
  expect(folder.read('changes.svg')).toMatch(/<svg[^]*\(added\)/);
  expect((await quorate('check changes.svg')).status).toBe(2);
  expect(await quorate('diff a.json a.json --format svg')).toMatchObject({
    status: 0,
    out: expect.stringContaining('No differences.'),
  });
  for (const options of ['--format svg -o a.json', '--width 170', '--format svg --width wide'])
    expect(await quorate(`diff a.json b.json ${options}`)).toMatchObject({ status: 2, out: '' });
});

test('quorate diff lists the drift of a cluster', async ({ folder, quorate }) => {
  folder.writeAll('before', FILES);
  folder.writeAll('after', { ...FILES, 'r0.res': FILES['r0.res'].replaceAll('7789', '7790') });
  const imported = await quorate('import before -o design.json');
  expect([imported.status, imported.err]).toEqual([
    0,
    expect.stringContaining('before/r0.res:5: The secret "shared-secret" was removed.'),
  ]);
  expect(await quorate('diff design.json before')).toMatchObject({ status: 0, out: 'No differences.\n' });
  expect(await quorate('diff design.json missing')).toMatchObject({ status: 2, out: '' });
  const changed = await quorate('diff design.json after --format json');
  expect([changed.status, JSON.parse(changed.out).differences]).toMatchObject([
    1,
    [
      {
        change: 'changed',
        name: 'r0',
        field: 'port',
        first: '7789',
        second: '7790',
        origin: { file: 'after/r0.res', line: 14 },
      },
    ],
  ]);
  expect((await quorate('check design.json')).out).toContain('before/corosync.conf:24: expected_votes: 3');
});

test('quorate plan refuses to replace both servers of a pair', async ({ folder, quorate }) => {
  folder.write('design.json', template('drbd-single-primary'));
  const both = await quorate('plan design.json design.json --replace bob --replace alice');
  expect(both).toMatchObject({ status: 2, err: expect.stringMatching(/No replica of kolab|one node at a time/) });
});

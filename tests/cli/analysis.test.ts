import { expect } from 'vitest';
import { template, test } from './quorate.ts';

test('quorate analyze prints one design in each format, and compares several', async ({ folder, quorate }) => {
  folder.write('a.json', template('drbd-single-primary'));
  folder.write('b.json', template('nas'));
  const { services, capacity } = JSON.parse((await quorate('analyze a.json --format json')).out);
  expect(services[0]).toMatchObject({
    singlePointsOfFailure: expect.arrayContaining(['network-client']),
    rpoSeconds: 0,
  });
  expect(services[0].cutSets).toContainEqual(['server-alice', 'server-bob']);
  expect(capacity).toMatchObject([{ rawBytes: 1_000 * 1024 ** 3 }]);
  expect(await quorate('analyze a.json --order 1')).toMatchObject({
    status: 0,
    err: '',
    out: expect.stringContaining('Fix first'),
  });
  expect((await quorate('analyze a.json --order 1 --format html')).out).toMatch(
    /<img src="data:image\/svg[^]*>What to provide<\/h2>[^]*>Risks and assumptions<\/h2>[^]*>Minimal cut sets<\/h3>/,
  );
  expect((await quorate('analyze a.json b.json --order 1')).out).toMatch(
    /^Downtime per year +[\d.]+ min +[\d.]+ min$/m,
  );
  expect((await quorate('analyze a.json b.json --order 1 --format html')).out).toMatch(
    />Options<\/h2>[^]*Downtime per year[^]*(<img src="data:image\/svg[^]*){2}Gains:/,
  );
  for (const args of ['a.json --order 4', 'a.json b.json --format open-psa', 'missing.json', 'a.json -o a.json']) {
    expect(await quorate(`analyze ${args}`)).toMatchObject({ status: 2, out: '' });
  }
});

test.for([
  ['text', 'a.json', /More than one failure at once/],
  ['html', 'a.json', /Two failures at once were not simulated/],
  ['json', 'a.json', /"order": 1/],
  ['json', 'a.json a.json', /"order": 1/],
] as const)('quorate analyze stops at --order 1 in %s for %s', async ([format, files, said], { folder, quorate }) => {
  folder.write('a.json', template('drbd-single-primary'));
  const { out } = await quorate(`analyze ${files} --order 1 --format ${format}`);
  expect(out).toMatch(said);
  expect(out).not.toMatch(/More than 2 failures at once|"order": 2/);
});

test('quorate simulate --isolate cuts off one location, or two from each other', async ({ folder, quorate }) => {
  folder.write('a.json', template('drbd-two-sites'));
  const fencedBy = async (names: string) =>
    JSON.parse((await quorate(`simulate a.json --isolate ${names} --format json`)).out).fenced;
  expect([await fencedBy('North'), await fencedBy('North,South')]).toEqual([['server-alice'], ['server-bob']]);
  expect(await quorate('simulate a.json --isolate IMAP')).toMatchObject({ status: 2, out: '' });
});

test('quorate improve writes the design with its goal, and exits with 1 if the goal is out of reach', async ({
  folder,
  quorate,
}) => {
  await quorate('new postgresql-drbd -o a.json');
  expect(await quorate('improve a.json --max-downtime 30 -o b.json')).toMatchObject({
    status: 0,
    out: expect.stringMatching(
      /1\. Add two redundant switches and bonds to the client network +2 × Network port, 2 × Switch +63 min/,
    ),
  });
  expect(JSON.parse(folder.read('b.json')).goal).toEqual({ maxDowntimeMinutes: 30 });
  expect(JSON.parse((await quorate('improve b.json --format json')).out)).toMatchObject({ isMet: true, steps: [] });
  expect(await quorate('improve a.json --max-rto 5')).toMatchObject({
    status: 1,
    out: expect.stringContaining('The longest phase is'),
  });
  for (const args of ['', '--max-rto -1', '--max-downtime ten', '--survive flood', '--max-rto 5 -o x.svg'])
    expect(await quorate(`improve a.json ${args}`)).toMatchObject({ status: 2, out: '' });
});

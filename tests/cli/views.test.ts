import { expect } from 'vitest';
import { template, test } from './quorate.ts';

test('--all-views stays in its folder, touches no other file, and --check writes nothing', async ({
  folder,
  quorate,
}) => {
  const design = { ...JSON.parse(template('nas')), views: [{ name: '../up' }, { name: '/tmp/x.svg' }] };
  folder.write('design.json', JSON.stringify(design));
  const run = (options = '') => quorate(`render design.json --all-views -o out ${options}`);
  expect(await run('--check')).toMatchObject({
    status: 1,
    out: 'out/main.svg: missing\nout/up.svg: missing\nout/tmp-x-svg.svg: missing\n',
  });
  expect(folder.list()).toEqual(['design.json']);
  folder.sh('mkdir out && echo mine > out/old.svg && echo mine > out/figures.md');
  expect((await run()).status).toBe(0);
  expect(folder.list()).toEqual(['design.json', 'out']);
  expect(folder.list('out')).toEqual(['figures.md', 'main.svg', 'old.svg', 'tmp-x-svg.svg', 'up.svg']);
  const state = () => folder.sh('stat -c "%n %i %y" out/*; cat out/old.svg out/figures.md').out;
  const before = state();
  expect(before).toMatch(/mine\nmine\n$/);
  expect([(await run()).status, (await run('--check')).status, (await run('--check --legend')).status]).toEqual([
    0, 0, 1,
  ]);
  expect(state()).toBe(before);
  for (const options of ['--fail x', '--view up', '--page pdf', '-o design.json'])
    expect((await run(options)).status, options).toBe(2);

  await quorate('render design.json --embed -o out/main.svg');
  expect(await quorate('render out/main.svg --all-views -o out')).toMatchObject({
    status: 2,
    err: expect.stringContaining('refusing to replace the input file'),
  });
});

test('--graphviz draws the DOT as SVG or PNG, which can be opened again', async ({ folder, quorate }) => {
  folder.write('design.json', template('nas'));
  expect((await quorate('render design.json --graphviz')).out).toContain('>read-write</text>');
  expect(await quorate('render design.json --graphviz --embed -o nas.png')).toMatchObject({ status: 0, err: '' });
  expect((await quorate('render nas.png')).out).toBe((await quorate('render design.json')).out);
  expect((await quorate('render design.json --graphviz --placed')).out).toContain('layout=nop2');
  expect((await quorate('render design.json --graphviz --format drawio')).out).toContain('<mxfile');
});

test('--look replaces the look of the design', async ({ folder, quorate }) => {
  folder.write('design.json', template('nas'));
  expect((await quorate('render design.json --look kolab --embed --format svg')).out).toMatch(
    /look&quot;: &quot;kolab/,
  );
  for (const command of ['render design.json', 'document design.json -o design.md'])
    expect(await quorate(`${command} --look retro`)).toMatchObject({
      status: 2,
      err: expect.stringContaining('kolab'),
    });
});

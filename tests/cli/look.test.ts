import { expect } from 'vitest';
import { importLook, load, render } from '#api/index.ts';
import { printLook } from '#core/model/printLook.ts';
import { template, test } from './quorate.ts';

const DOT = 'digraph { rankdir=LR; node [fontname=Arial, shape=box, color=navy]; a -> b }';
const PAIR = template('drbd-single-primary');

test('a DOT file, its look file and the API give the same figure', async ({ folder, quorate }) => {
  const { look } = await importLook(DOT);
  folder.writeAll('.', { 'pair.json': PAIR, 'house.dot': DOT, 'look.json': printLook(look) });
  const [fromDot, fromFile] = [
    await quorate('render pair.json --look house.dot'),
    await quorate('render pair.json --look look.json'),
  ];
  expect(fromDot.err).toContain('house.dot: not taken: The layout, which belongs to a view: rankdir.');
  expect(fromFile).toEqual({ status: 0, out: fromDot.out, err: '' });
  expect(fromFile.out).toContain('fontname=Arial');
  expect(await render(load(PAIR), { format: 'dot', look: JSON.parse(printLook(look)) })).toBe(fromFile.out);
});

test.for(['render pair.json', 'document pair.json -o pair.html'])(
  '%s names the line and cause of a bad look',
  async (command, { folder, quorate }) => {
    folder.writeAll('.', {
      'pair.json': PAIR,
      'look.json': '{\n"base": "modern",\n"textColor": "blue"\n}',
      'notes.txt': 'blue',
    });
    for (const [file, message] of [
      ['look.json', 'look.json: line 3: textColor: Expected a color'],
      ['notes.txt', 'neither a look file nor a DOT graph'],
      ['pair.json', 'pair.json: line 2: This is no look'],
      ['retro', '"retro" is neither a file nor one of modern, kolab.'],
    ])
      expect(await quorate(`${command} --look ${file}`)).toEqual({
        status: 2,
        out: '',
        err: expect.stringContaining(message),
      });
  },
);

test('a figure does not replace the DOT file that its look is from', async ({ folder, quorate }) => {
  folder.writeAll('.', { 'pair.json': PAIR, 'house.dot': DOT });
  expect((await quorate('render pair.json --look house.dot -o house.dot')).status).toBe(2);
  expect(folder.read('house.dot')).toBe(DOT);
});

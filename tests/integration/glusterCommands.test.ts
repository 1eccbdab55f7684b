import { describe, expect, test } from 'vitest';
import { readConfig } from '../../src/import/config/readConfig.ts';
import { succeed } from '../hosts/glusterEvents.ts';
import { openLab, until } from '../hosts/lab.ts';
import { hasTools } from './hasTools.ts';

const bricks = (names: string): string => names.replace(/\w+/g, 'n1:/data/$&');
/** Some of these are invalid. The import must refuse the same ones as glusterd, without seeing its answers. */
const COMMANDS = [
  `create v ${bricks('a b')} force`,
  `add-brick v replica 2 ${bricks('c d')} force`,
  `add-brick v ${bricks('e')} force`,
  `add-brick v ${bricks('e f')} force`,
  `add-brick v replica 3 ${bricks('g')} force`,
  `add-brick v replica 3 arbiter 1 ${bricks('g h i')} force`,
  `remove-brick v ${bricks('a b e')} force`,
  `remove-brick v ${bricks('b d h')} force`,
  `remove-brick v replica 2 ${bricks('g i')} force`,
  `remove-brick v ${bricks('x y')} force`,
  'start v',
  `replace-brick v ${bricks('c j')} commit force`,
  'stop v',
].map((command) => `gluster --mode=script volume ${command}`);

function layoutIn(text: string) {
  const { content } = readConfig([{ name: 'input', text }]).value.documents[0];
  const [{ replica, arbiter, bricks: list }] = content.volumes ?? content;
  return { replica, arbiter, paths: list.map(({ path }) => path) };
}

describe.skipIf(!hasTools('glusterd', 'mkfs.xfs', 'unshare', 'nsenter'))('with a real glusterd', () => {
  test('after each command, the import has the bricks that gluster volume info lists', async () => {
    const lab = await openLab();
    try {
      await lab.add('n1', '10.77.0.11', '10.77.0.11 n1\n');
      await lab.addDisk('n1', '/dev/vdb');
      await succeed(lab, 'n1', 'mkfs.xfs -q /dev/vdb && mkdir -p /data && mount /dev/vdb /data && glusterd');
      await until(async () => (await lab.run('n1', 'gluster pool list')).code === 0);
      for (const [index, command] of COMMANDS.entries()) {
        const { output } = await lab.run('n1', command);
        const printed = await succeed(lab, 'n1', 'gluster volume info v');
        expect(layoutIn(COMMANDS.slice(0, index + 1).join('\n')), `${command}: ${output}`).toEqual(layoutIn(printed));
      }
    } finally {
      await lab.close();
    }
  });
});

import { screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { Palette } from '#app/features/palette/Palette.tsx';
import { paletteGroups } from '#app/features/palette/paletteGroups.ts';
import { CommandList } from '#app/shell/commands/CommandList.tsx';
import { currentDesign } from '#app/state/store.ts';
import { engine } from '#engine/editorEngine.ts';
import { field, fill, renderEditor, user } from './renderEditor.tsx';

const textsOf = (elements: HTMLElement[]) => elements.map(({ textContent }) => textContent);

test('the palette finds items by the words that administrators use, best match first', async () => {
  await renderEditor('nas', <Palette />);
  const find = async (search: string) => {
    await fill(field('Search the palette'), search);
    return textsOf(within(screen.getByRole('toolbar')).queryAllByRole('button'));
  };
  for (const search of ['node', 'Nodes', 'host', 'server']) expect((await find(search))[0], search).toBe('Server');
  for (const search of ['master', 'slave', 'primary', 'master/slave', 'Master-Slave', 'master slave'])
    expect((await find(search)).slice(0, 2), search).toEqual(['DRBD resource', 'Cluster']);
  expect(await find('master/slave cluster')).toEqual(['Cluster']);
  expect(await find('GFS')).toEqual(['GlusterFS volume']);
  expect(await find('VIP')).toEqual(['Virtual IP address']);
  expect(await find('STONITH')).toEqual(['Fence device']);
  expect((await find('node xyzzy'))[0]).toBe('Server');
  expect(screen.getByRole('status').textContent).toBe('Results without “xyzzy”.');
  expect(await find('xyzzy')).toEqual([]);
  for (const [search, found] of [
    ['filesystem', 'Mount'],
    ['xfs', 'MountFilesystem: Type'],
    ['gfs2', 'MountFilesystem: Type'],
    ['lvm', 'DRBD resourceDRBD volume: Volume group'],
    ['raid', 'Data diskRAID level'],
    ['sbd', 'Fence deviceFence agent'],
  ])
    expect(await find(search), search).toContain(found);
});

test('each palette item is in exactly one group', () => {
  const groups = paletteGroups(engine.palette);
  const idsOf = (items) => items.map(({ id }) => id).toSorted();
  expect(idsOf(groups.flatMap(({ items }) => items))).toEqual(idsOf(engine.palette));
  expect(groups.filter(({ fold }) => !fold).map(({ items }) => items.length)).toEqual([6, 6]);
});

test('Enter in the search of the palette adds the best match', async () => {
  await renderEditor('nas', <Palette />);
  const servers = () => Object.values(currentDesign().elements).filter(({ type }) => type === 'server').length;
  const before = servers();
  await fill(field('Search the palette'), 'node');
  await user.keyboard('{Enter}');
  expect(servers()).toBe(before + 1);
});

test('the list of commands has the same synonyms', async () => {
  await renderEditor('nas', <CommandList onClose={vi.fn()} />);
  const find = async (search: string) => {
    await fill(screen.getByRole('combobox'), search);
    return screen.queryAllByRole('option').map((option) => option.firstElementChild.textContent);
  };
  for (const search of ['node', 'add node']) expect((await find(search))[0], search).toBe('Add Server');
  expect(await find('host')).toEqual(expect.arrayContaining(['Edit hosts and addresses…', 'Add Server']));
  for (const search of ['master', 'slave', 'primary', 'master/slave'])
    expect(await find(search), search).toEqual(
      expect.arrayContaining(['DRBD, single-primary', 'Add DRBD resource', 'Add Cluster']),
    );
  expect(await find('GFS')).toEqual(expect.arrayContaining(['Add GlusterFS volume', 'DRBD, dual-primary with GFS2']));
  expect((await find('VIP'))[0]).toBe('Add Virtual IP address');
  expect(await find('Graphviz')).toEqual(
    expect.arrayContaining(['Show DOT', 'Export…', 'Open a file…', 'Paste text…']),
  );
  expect((await find('compare'))[0]).toBe('Compare designs…');
  expect((await find('mount point'))[0]).toMatch(/^Mount point of /);
  expect(await find('sbd')).toContain('Add Fence device');
  expect((await find('please add server'))[0]).toBe('Add Server');
  expect(await find('delete')).toContain('Delete selection');
  expect(await find('delete xyzzy')).not.toContain('Delete selection');
  expect((await find('')).join()).not.toContain('Mount point of');
});

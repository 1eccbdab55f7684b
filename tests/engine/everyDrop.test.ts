import { expect, test } from 'vitest';
import { planDrop } from '#app/features/editing/planDrop.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { printDesign } from '#core/model/printDesign.ts';
import { engine } from '#engine/engine.ts';
import { startEditor } from '../support/editor.ts';
import { EVERYTHING_DRAWN } from '../support/everythingDrawn.ts';
import { addsFeature, isFull } from '../support/full.ts';

const bare = ['server', 'cluster', 'tier', 'lun', 'export', 'gluster-volume', 'disk-data'].map((item) => {
  const editor = startEditor();
  editor.drop(item);
  return editor.design;
});

const targetsIn = (designs, state) =>
  designs
    .flatMap((design) =>
      [undefined, ...Object.values(design.elements).filter(({ id }) => engine.nesting(design).node(id))].map((one) => ({
        design,
        id: one?.id,
        what: `${state}${one?.type === 'disk' ? `${one.purpose} ` : ''}${one?.type ?? 'background'}`,
      })),
    )
    .filter(addsFeature(({ what }) => [what]));

const TARGETS = [...targetsIn([engine.newDesign(''), ...bare], 'bare '), ...targetsIn(EVERYTHING_DRAWN, '')];

const TYPES = {
  rack: 'site',
  'power-feed': 'failure-domain',
  switch: 'failure-domain',
  hypervisor: 'failure-domain',
  enclosure: 'failure-domain',
};

test('each palette item is added on each type of target, or is refused with a reason', async () => {
  const [faults, refusals] = [[], new Map()];
  for (const { id: item, label } of engine.palette) {
    const type = TYPES[item] ?? /^(?:service|box|disk)(?=-)/.exec(item)?.[0] ?? item;
    for (const { design, id, what } of TARGETS) {
      const chain = [];
      for (let at = id; at !== undefined; at = engine.nesting(design).containerOf(at)) chain.push(at);
      const { verdict } = planDrop(design, { payload: { new: item }, chain, beforeIn: () => undefined });
      if (!verdict.ok) {
        const text = `${label}: ${verdict.why}`;
        refusals.set(text, [...(refusals.get(text) ?? []), what]);
        continue;
      }
      const after = verdict.edit(design, sequentialIds(design.elements));
      const added = Object.values(after.elements)
        .filter((one) => !design.elements[one.id])
        .map((one) => one.type);
      const wanted = item === 'floating-address' && what.endsWith('tier') ? 'box' : type;
      if (!added.includes(wanted)) faults.push(`${item} on ${what}: "${verdict.label}" adds no ${wanted}`);
      if (isFull && !engine.load(printDesign(after)).ok) faults.push(`${item} on ${what} cannot be opened`);
    }
  }
  expect.soft(faults).toEqual([]);
  await expect(
    [...refusals].map(([text, targets]) => `${text} (${targets.join(', ')})\n`).join(''),
  ).toMatchFileSnapshot('refusedDrops.txt');
});

const names = (editor, type) => editor.all(type).map(({ name }) => name);

test('a new member of a tier is a whole copy, and a drop on the tier reaches every member', () => {
  const editor = startEditor();
  editor.drop('service-web');
  editor.drop('service-haproxy', 'web1');
  editor.link('HAProxy', 'Web');
  editor.drop('disk-data', 'web1');
  editor.fill('vdb on web1', 'size', 2e12);
  editor.drop('tier', 'HAProxy');
  editor.drop('server', 'HAProxy tier');
  editor.drop('service-ldap', 'HAProxy tier');
  expect(names(editor, 'service')).toEqual(['Web', 'HAProxy', 'Web #2', 'HAProxy #2', 'LDAP', 'LDAP #2']);
  expect(editor.find('vdb on web2').size).toBe(2e12);
  expect(editor.find('HAProxy #2').callsIds).toEqual([editor.find('Web #2').id]);
  const renamed = engine.rename(editor.find('Web').id, 'Shop')(editor.design, sequentialIds());
  expect(renamed.elements[editor.find('Web #2').id].name).toBe('Shop #2');
});

test.each([
  ['zrh-pg09', 'zrh-pg10'],
  ['db1.example.org', 'db2.example.org'],
  ['node01-fra', 'node02-fra'],
])('the node after %s is %s', (name, next) => {
  const editor = startEditor();
  editor.drop('cluster');
  editor.fill(editor.drop('server', 'Cluster 1').name, 'hostName', name);
  expect(editor.drop('server', 'Cluster 1').hostName).toBe(next);
});

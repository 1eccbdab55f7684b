import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import type { Design, ViewSettings } from '../../src/core/model/design.ts';
import type { Drawing } from '../../src/diagram/drawing/drawing.ts';
import { publishDrawing } from '../../src/diagram/image/publishDrawing.ts';
import { writeSvg } from '../../src/diagram/image/writeSvg.ts';
import { engine } from '../../src/engine/engine.ts';
import { Member } from '../../src/kinds/cluster/index.ts';
import { nasClients } from '../../src/templates/wizards/nasClients.ts';
import { variants } from '../variants/index.ts';
import { drawingOf, templateNamed, TEMPLATES } from './drawingOf.ts';
import { fromWizard, withGlusterClients, withPool } from './generatedDesigns.ts';
import { defects, readPicture } from './svgGeometry.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';

const published = (drawing) => publishDrawing(drawing, { types: {} });

const withView = (design: Design, view: Partial<ViewSettings>): Design => ({
  ...design,
  view: { ...design.view, ...view },
});
const everything = (design: Design): Design => withView(design, { hiddenLayers: [] });
const item = ({ items }: Drawing, key: string) => items.find((one) => one.key === key)!;
const textsOf = ({ items }: Drawing) =>
  items.flatMap(({ shapes }) => shapes.flatMap((shape) => ('text' in shape ? [shape.text] : [])));
const arrowsOf = ({ items }: Drawing) =>
  items.filter(({ kind }) => kind === 'arrow').map(({ label }) => label.replace(/, has .*/, ''));
const cardsOf = ({ items }: Drawing) =>
  items.filter(({ key }) => /^caption server-[^~]*$/.test(key)).map(({ label }) => label);
const withNotes = (design: Design, notes: Record<string, string>): Design => ({
  ...design,
  elements: {
    ...design.elements,
    ...Object.fromEntries(Object.entries(notes).map(([id, note]) => [id, { ...design.elements[id]!, note }])),
  },
});

test.each(TEMPLATES)(
  '%s has the SVG ids of all groups and boxes of the docs style, each once',
  async (_id, template) => {
    const design = everything(template);
    const keys = (await drawingOf(design)).items.map(({ key }) => key);
    const docs = (await drawingOf(design, [], 'docs')).items.filter(({ kind }) => kind !== 'arrow');
    expect(keys).toEqual(expect.arrayContaining(docs.map(({ key }) => key)));
    expect(new Set(keys).size).toBe(keys.length);
  },
);

describe('a DRBD pair', () => {
  const design = templateNamed('drbd-single-primary');

  test('has its replicated rows at one height, with a straight line that names resource and protocol', async () => {
    const drawing = await drawingOf(design);
    const [left, right] = ['alice', 'bob'].map((host) => item(drawing, `box disk-${host}-kolab`).frame!);
    const y = left!.y + left!.height / 2;
    expect(right!.y).toBe(left!.y);
    expect(drawing.items.find(({ connector }) => connector)?.connector?.points).toEqual([
      [left!.x + left!.width, y],
      [right!.x, y],
    ]);
    expect(arrowsOf(drawing)).toEqual(['DRBD kolab, protocol C, alice to bob']);
  });

  test('shows a healthy secondary differently from the primary and from a failed disk', async () => {
    const healthy = await drawingOf(design);
    const rows = [
      item(healthy, 'box disk-alice-kolab'),
      item(healthy, 'box disk-bob-kolab'),
      item(await drawingOf(design, ['disk-bob-kolab']), 'box disk-bob-kolab'),
    ];
    expect(rows.map(({ label }) => label.split(', ')[3])).toEqual(['Primary', 'Secondary', 'failed']);
    expect(new Set(rows.map(({ shapes }) => shapes[0]!.fill)).size).toBe(3);
  });

  test('keeps every row in its place during a failover, and the ids follow the services', async () => {
    const [before, after] = [
      await drawingOf(everything(design)),
      await drawingOf(everything(design), ['server-alice']),
    ];
    const frames = ({ items }: Drawing) => items.flatMap(({ frame }) => frame ?? []);
    expect(frames(after)).toEqual(frames(before));
    const running = ({ items }: Drawing) =>
      items.find(({ key, label }) => !key.includes('~') && label.startsWith('IMAP'))?.label;
    expect([running(before), running(after)]).toEqual([
      'IMAP, on /srv/kolab, needs LDAP, running, in alice',
      'IMAP, on /srv/kolab, needs LDAP, running, in bob',
    ]);
  });
});

test('a SAN has one edge from each server to each fabric, in different colors, and tiers from servers to storage', async () => {
  const drawing = await drawingOf(templateNamed('san-fabrics'));
  expect(arrowsOf(drawing).sort()).toEqual([
    '2 ports, Switch A to SAN Array',
    '2 ports, Switch B to SAN Array',
    ...[1, 2, 3].flatMap((server) => [`Mail ${server} to Switch A`, `Mail ${server} to Switch B`]),
  ]);
  const colors = (name: string) =>
    new Set(
      drawing.items.flatMap(({ kind, label, shapes }) =>
        kind === 'arrow' && label.includes(name) ? [shapes[0]!.stroke] : [],
      ),
    );
  expect([colors('Switch A').size, colors('Switch B').size, colors('Switch').size]).toEqual([1, 1, 2]);
  const tops = ['group server-mail1', 'box san-switch-a', 'group san-array'].map((key) => item(drawing, key).frame!.y);
  expect(tops).toEqual([...new Set(tops)].sort((a, b) => a - b));
});

describe('a GlusterFS pool of six nodes', () => {
  const pool = withPool(engine.newDesign('Pool'), 6, 2);

  test('names its volume, sets and arbiters, and has its four clients in order', async () => {
    const drawing = await drawingOf(withView(withGlusterClients(pool, 4), { hiddenLayers: ['networks'] }));
    expect(cardsOf(drawing).filter((name) => name.startsWith('web'))).toEqual(['web1', 'web2', 'web3', 'web4']);
    expect(textsOf(drawing)).toEqual(
      expect.arrayContaining(['Volume files', '500 GiB · files, set 1', '500 GiB · files, set 2']),
    );
    expect(textsOf(drawing).filter((text) => text === 'arbiter')).toHaveLength(2);
    expect(arrowsOf(drawing).filter((label) => label.includes('files'))).toEqual([
      '/srv/files, Clients to files',
      'files to GlusterFS',
    ]);
  });

  describe('with 40 clients', () => {
    const design = withGlusterClients(pool, 40);
    const clients = async (...args: Parameters<typeof drawingOf>) =>
      cardsOf(await drawingOf(...args)).filter((name) => name.startsWith('web'));

    test('collapses them to one card that represents them all', async () => {
      expect(await clients(design)).toEqual(['web1 … web40']);
      expect(item(await drawingOf(design), 'group server-web1').alsoIds).toHaveLength(39);
      expect(await clients(withView(design, { clients: 'separate' }))).toHaveLength(40);
      expect(await clients(withView(withGlusterClients(pool, 2), { clients: 'collapsed' }))).toEqual(['web1 … web2']);
    });

    test('states a range only for names and addresses that count up', async () => {
      const odd = patchElement(patchElement(design, 'server-web40', { hostName: 'mail' }), 'address-web3', {
        ip: '10.10.1.7',
      });
      const texts = textsOf(await drawingOf(odd));
      expect(texts).toEqual(expect.arrayContaining(['web1 … web39', '39 addresses', 'mail']));
      expect(textsOf(await drawingOf(design))).toContain('10.10.1.101 … 10.10.1.140');
      const forced = textsOf(await drawingOf(withView(odd, { clients: 'collapsed' })));
      expect(forced).toContain('40 identical clients');
      expect(forced.join(' ')).toMatch(/web1 · web2.* mail/);
    });

    test('keeps a card for a client that has failed or has a note', async () => {
      expect(await clients(design, ['server-web7'])).toEqual(['web1 … web6', 'web7', 'web8 … web40']);
      expect(await clients(withNotes(design, { 'server-web40': 'Spare' }))).toEqual(['web1 … web39', 'web40 [1]']);
    });
  });
});

test('when the middle node of a replica set fails, the other two are still joined by a labeled line', async () => {
  const design = withPool(engine.newDesign('Pool'), 3, 1);
  const lines = arrowsOf(await drawingOf(design, ['server-p0-node2'])).filter((label) => label.includes('between'));
  expect(lines).toEqual(['between p0-node1 and p0-node2, interrupted', 'files, between p0-node1 and p0-node3']);
});

test('a server that runs services is active, although all its replicas are secondary', async () => {
  const design = withView(variants.find(({ id }) => id === 'san-and-drbd')!.design(), { hiddenLayers: ['mounts'] });
  expect(item(await drawingOf(design), 'group server-kolab1').label).toContain(', active');
});

test('a location without servers is drawn', async () => {
  const design = engine.remove(templateNamed('drbd-two-sites'), ['server-witness']);
  expect(item(await drawingOf(design), 'group site-east').label).toMatch(/^East/);
});

test('the note on a cluster membership is exported only with its server', async () => {
  const design = templateNamed('san');
  const member = Object.values(design.elements).find(({ type, id }) => type === Member.type && id.includes('kolab1'))!;
  const render = (host: string) =>
    renderDesign(withNotes(design, { [member.id]: 'Leased' }), { style: 'workbench', only: [`server-${host}`] });
  expect(await render('kolab1')).toContain('Leased');
  expect(await render('kolab2')).not.toContain('Leased');
});

test('cards follow the positions of their boxes in the diagram', async () => {
  const design = fromWizard(nasClients, { servers: 3, cluster: false });
  const ids = engine.analyze(design).index.elements.flatMap(({ id, type }) => (type === 'server' ? [id] : []));
  const positions = Object.fromEntries(ids.map((id, at) => [id, { x: [600, 0, 300][at]!, y: 10 * at }]));
  expect(cardsOf(await drawingOf(design))).toEqual(['alice', 'bob', 'charlie']);
  expect(cardsOf(await drawingOf(withView(design, { positions })))).toEqual(['bob', 'charlie', 'alice']);
});

describe('notes', () => {
  const template = templateNamed('drbd-single-primary');
  const fence = Object.values(template.elements).find(({ type }) => type === 'fence-device')!;
  const notes = {
    'server-bob': 'Replace in <2027> & "soon"',
    'drbd-kolab': 'Dedicated 10 GbE link',
    [fence.id]: 'Shared BMC port',
  };
  const design = { ...withNotes(template, notes), note: `Draft for review.\n${'A long sentence. '.repeat(20)}` };

  test('are marked at their elements and listed below the diagram, unless their layer is hidden', async () => {
    const drawing = await drawingOf(design);
    expect(textsOf(drawing)).toEqual(
      expect.arrayContaining(['Draft for review.', 'bob [1]', '[1] bob: Replace in <2027> & "soon"', 'DRBD kolab [2]']),
    );
    expect(textsOf(drawing).join()).not.toContain('BMC');
    expect(textsOf(await drawingOf(everything(design))).join()).toContain('Shared BMC port');
    expect(defects(readPicture(writeSvg(published(drawing))))).toEqual([]);
  });

  test.each(['svg', 'dot', 'drawio'].flatMap((format) => ['docs', 'workbench'].map((style) => [format, style])))(
    'are in %s, %s',
    async (format, style) => {
      const options = { format, style, embed: false };
      expect(await renderDesign(design, options)).toMatch(/Draft for review.*Dedicated 10 GbE link/s);
      expect(await renderDesign(design, { ...options, only: ['alice'] })).not.toMatch(
        /Draft for review|Replace in|Dedicated/,
      );
    },
  );
});

test.each(sample(TEMPLATES, everyNth(2, 1)))('%s has no defect after any two failures', async (_id, template) => {
  const design = everything(template);
  const { index } = engine.analyze(design);
  const ids = index.elements.flatMap(({ id, type }) => (index.catalog.get(type)?.canFail ? [id] : []));
  await fc.assert(
    fc.property(fc.subarray(ids, { minLength: 1, maxLength: 2 }), async (failed) => {
      expect(defects(readPicture(writeSvg(published(await drawingOf(design, failed)))))).toEqual([]);
    }),
    { numRuns: sampleRuns(6, 1) },
  );
});

import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { isOutlined } from '../../src/app/features/diagram/isOutlined.ts';
import { putElements } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { engine } from '../../src/engine/engine.ts';
import { TRIAL_NAMES, trialDesign } from '../support/caseDesigns.ts';
import { defectsOf } from './defectsOf.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';
import { readPicture } from './svgGeometry.ts';

const row = (...items) => ({ direction: 'row', items });
const column = (...items) => ({ direction: 'column', items });
const elementsOf = (design, type) => Object.values(design.elements).filter((one) => one.type === type);
const withEverything = (design) => patchView(design, { hiddenLayers: [] });
const textsOf = ({ items }) => items.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []));
/** The rectangle of the card, frame or network that has a name. */
const rectOf = ({ items }, name) => items.find(({ label, frame }) => frame && label.split(', ')[0] === name).frame;
const bottomOf = ({ y, height }) => y + height;

async function printedSize(design, options = {}) {
  const svg = await renderDesign(design, { format: 'svg', style: 'workbench', embed: false, ...options });
  const [, units, width, height] = /viewBox="\S+ \S+ (\S+) \S+" width="(\S+)" height="(\S+)"/.exec(svg).map(Number);
  expect((width * 25.4) / 96).toBeLessThan(170.01);
  expect((height * 25.4) / 96).toBeLessThan(250.01);
  const smallest = Math.min(...[...svg.matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size)));
  return (0.75 * smallest * width) / units;
}

describe('the trial designs', () => {
  describe.each(TRIAL_NAMES)('%s', (name) => {
    test('has at least 7 pt on A4', async () => {
      expect(await printedSize(trialDesign(name))).toBeGreaterThanOrEqual(7);
    });

    test('shows its virtual IP addresses and mounts, without a defect', async () => {
      const design = trialDesign(name);
      const { texts } = readPicture(await renderDesign(design, { format: 'svg', style: 'workbench' }));
      const [addresses, mounts] = [elementsOf(design, 'floating-address'), elementsOf(design, 'mount')];
      expect(addresses.length > 0).toBe(name !== 'ovirt');
      expect(mounts).not.toEqual([]);
      expect(texts.map(({ text }) => text)).toEqual(
        expect.arrayContaining([...addresses.map(({ ip }) => ip), ...mounts.map(({ path }) => path)]),
      );
      expect(await defectsOf(design)).toEqual([]);
    });

    test('has the same words as without a page', async () => {
      const wordsOf = async (design) =>
        textsOf(await drawingOf(design))
          .flatMap((text) => text.split(/[ ·]+/))
          .sort((a, b) => a.localeCompare(b));
      expect(await wordsOf(trialDesign(name))).toEqual(
        await wordsOf(patchView(trialDesign(name), { pageWidth: undefined })),
      );
    });
  });

  test.each(['grommunio', 'grommunio-san', 'recovery'])('%s keeps its row, and has a small witness', async (name) => {
    const drawing = await drawingOf(trialDesign(name));
    const rects = ['Users', 'node1', 'node2', 'node3'].map((one) => rectOf(drawing, one));
    rects.slice(1).forEach(({ x }, at) => expect(x).toBeGreaterThan(rects[at].x + rects[at].width));
    const [, first, second, witness] = rects;
    expect({ ...second, x: first.x }).toEqual(first);
    expect(witness.y).toBe(first.y);
    expect(witness.height).toBeLessThan(first.height / 2);
  });

  test.each([
    ['recovery', 'node1'],
    ['grommunio-san', 'san-a'],
  ])('%s keeps 7 pt when %s fails', async (name, failed) => {
    expect(await printedSize(trialDesign(name), { fail: [failed] })).toBeGreaterThanOrEqual(7);
  });

  test('the network of each site is at that site', async () => {
    const drawing = await drawingOf(trialDesign('recovery'));
    const [main, network, remote, router] = ['site-1', 'client', 'site-2', 'client at site-2'].map((name) =>
      rectOf(drawing, name),
    );
    expect(network.y).toBeGreaterThan(bottomOf(main));
    expect(network.y - bottomOf(main)).toBeLessThan(remote.y - bottomOf(network));
    expect(router.y).toBeGreaterThan(remote.y);
    expect(bottomOf(router)).toBeLessThan(bottomOf(remote));
  });

  test('a rack has one frame in the cluster, and one for all its other servers', async () => {
    expect(textsOf(await drawingOf(trialDesign('moodle'))).filter((text) => text === 'A1')).toHaveLength(2);
  });
});

test('only a diagram that is too wide for its page gets narrower cards', async () => {
  const widthOf = async (id, pageWidth) => (await drawingOf(patchView(templateNamed(id), { pageWidth }))).view.width;
  expect(await widthOf('san-fabrics', 170)).toBeLessThan(await widthOf('san-fabrics', undefined));
  expect(await widthOf('san-fabrics', 300)).toBe(await widthOf('san-fabrics', undefined));
  expect(await widthOf('ha-nfs', 170)).toBe(await widthOf('ha-nfs', undefined));
});

test('a tiebreaker and its rack are small, and its row is level with the replicas', async () => {
  const drawing = await drawingOf(templateNamed('drbd-tie-breaker'));
  const [bob, charlie] = [rectOf(drawing, 'bob'), rectOf(drawing, 'charlie')];
  expect(charlie.height).toBeLessThan(bob.height / 2);
  expect(bottomOf(charlie)).toBe(bottomOf(bob));
  expect(rectOf(drawing, 'Rack 3').height).toBeLessThan(bob.height);
  const vote = drawing.items.find(({ connector, label }) => connector && label.includes('charlie')).connector;
  expect([vote.points.length, vote.fromKey, vote.toKey]).toEqual([2, ...Array(2).fill(expect.stringMatching(/^box /))]);
});

describe('a filer with a network of its own', () => {
  const nas = withEverything(templateNamed('nas'));
  const design = putElements(
    engine.remove(
      nas,
      elementsOf(nas, 'mount').map(({ id }) => id),
    ),
    [
      { id: 'own', type: 'network', name: 'own', cidr: '10.10.9.0/24', purpose: 'storage', order: 99 },
      { ...nas.elements['filer-nas1'], networkId: 'own', ip: '10.10.9.41' },
    ],
  );

  test.each([
    ['below', column('cluster-kolab', 'filer-nas1')],
    ['above', column('filer-nas1', 'cluster-kolab')],
    ['beside', row('cluster-kolab', 'filer-nas1')],
  ])('has it nearby if the filer is placed %s the cluster', async (_side, grid) => {
    const { items } = await drawingOf(patchView(design, { grid }));
    const { points } = items.find(({ key }) => key === 'arrow filer-nas1~network').connector;
    expect(points).toHaveLength(2);
    expect(Math.abs(points[0][1] - points[1][1])).toBeLessThan(50);
  });

  test('has one outline when it is selected', async () => {
    const { items } = await drawingOf(design);
    const outlined = items.filter((item) => item.frame && isOutlined(item, new Set(['filer-nas1'])));
    expect(outlined.map(({ key }) => key)).toEqual(['group filer-nas1']);
  });
});

describe('an iSCSI fabric', () => {
  const design = withEverything(templateNamed('san'));
  const networkIn = ({ items }) => items.find(({ key }) => key === 'box network-san-a');

  test('is drawn once, as a switch with its network', async () => {
    const drawing = await drawingOf(design);
    const { parentKey, bus, label } = networkIn(drawing);
    expect([parentKey, bus]).toEqual([`box ${elementsOf(design, 'san-switch')[0].id}`, undefined]);
    expect(label).toContain(design.elements['network-san-a'].cidr);
    expect(networkIn(await drawingOf(design, ['network-san-a'])).label).toContain('failed');
  });

  test('is a bus while the switches are hidden', async () => {
    expect(networkIn(await drawingOf(patchView(design, { hiddenLayers: ['san-paths'] }))).bus).toBeDefined();
  });

  test('keeps its bus if a server without a path is on the network', async () => {
    const paths = elementsOf(design, 'san-path').filter(({ serverId }) => serverId === 'server-kolab2');
    const drawing = await drawingOf(
      engine.remove(
        design,
        paths.map(({ id }) => id),
      ),
    );
    expect(networkIn(drawing).bus).toBeDefined();
  });
});

import { describe, expect, test } from 'vitest';
import { renderDesign } from '../../src/api/renderDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { patchView, withViews } from '../../src/core/edits/patchView.ts';
import { setAppearance } from '../../src/core/edits/setAppearance.ts';
import { setNote } from '../../src/core/edits/setNote.ts';
import { calloutIdOf } from '../../src/core/model/appearance.ts';
import { engine } from '../../src/engine/engine.ts';
import { CONVERSIONS, converted } from '../support/converted.ts';
import { defectsOf } from './defectsOf.ts';
import { drawingOf, templateNamed } from './drawingOf.ts';

const PURPLE = '#8a55c4';
const ofType = (design, type) => Object.values(design.elements).filter((one) => one.type === type);
const withEverything = (id) => patchView(templateNamed(id), { hiddenLayers: [] });
const textsOf = ({ items }) => items.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []));
const withCallout = (design, id, text) =>
  setAppearance(setNote(id, text)(design), [calloutIdOf(id)], { callout: true });

describe.each(['workbench', 'docs'])('in the %s style', (style) => {
  test('a color hides no status, and a failure overrides it', async () => {
    const plain = withEverything('drbd-tie-breaker');
    const colored = setAppearance(plain, Object.keys(plain.elements), { color: PURPLE });
    const [before, after] = await Promise.all([plain, colored].map((one) => drawingOf(one, ['server-alice'], style)));
    expect(textsOf(after)).toEqual(textsOf(before));
    const fillOf = ({ items }, key) => items.find((item) => item.key === key).shapes[0].fill;
    const [disk] = ofType(plain, 'disk').filter(
      ({ serverId, purpose }) => serverId === 'server-bob' && purpose !== 'os',
    );
    for (const key of ['group server-alice', `box ${disk.id}`]) expect(fillOf(after, key)).toBe(fillOf(before, key));
  });

  test('a hidden server takes its rows and lines along, and leaves nothing in their place', async () => {
    const design = setAppearance(withEverything('drbd-tie-breaker'), ['server-charlie'], { hidden: true });
    const texts = textsOf(await drawingOf(design, [], style)).join(' ');
    expect(texts).toContain('alice');
    expect(texts).not.toMatch(/charlie|Tiebreaker|no servers/);
  });

  test('a callout is near its element, names a row, and replaces its footnote', async () => {
    const plain = withEverything('drbd-tie-breaker');
    const [mount] = ofType(plain, 'mount');
    const design = withCallout(withCallout(plain, mount.id, 'Mail data'), 'server-charlie', 'Small');
    const drawing = await drawingOf(design, [], style);
    const callout = drawing.items.filter(({ elementId }) => elementId === calloutIdOf(mount.id));
    expect(textsOf({ items: callout })).toEqual([mount.name, 'Mail data']);
    expect(drawing.items.map(({ key }) => key)).not.toContain('notes');
    if (style === 'workbench') expect(await defectsOf(design)).toEqual([]);
  });

  test('a hidden server takes the notes and callouts of its parts along', async () => {
    const plain = withEverything('drbd-tie-breaker');
    const parts = Object.values(plain.elements).filter(({ serverId }) => serverId === 'server-charlie');
    expect(parts.map(({ type }) => type)).toEqual(expect.arrayContaining(['member', 'drbd-replica', 'disk']));
    for (const annotate of [(design, id, text) => setNote(id, text)(design), withCallout]) {
      const noted = parts.reduce((design, { id }) => annotate(design, id, 'Borrowed'), plain);
      expect(await renderDesign(noted, { style })).toContain('Borrowed');
      const design = setAppearance(noted, ['server-charlie'], { hidden: true });
      for (const format of ['svg', 'dot', 'drawio'])
        expect(await renderDesign(design, { style, format })).not.toMatch(/Borrowed|charlie/);
    }
  });

  test('the text of a callout is only in its view, and leaves the note as it is', async () => {
    const noted = setNote('server-bob', 'Older model')(templateNamed('drbd-single-primary'));
    const twoViews = withViews(noted, [noted.view, { ...noted.view, name: 'Other' }]);
    const design = setAppearance(twoViews, [calloutIdOf('server-bob')], { text: 'Takes over' }, 1);
    expect(await renderDesign(design, { style, view: 'Other' })).toMatch(/Takes over[^]*Older model/);
    expect(await renderDesign(design, { style, view: 'Main' })).toBe(
      await renderDesign(twoViews, { style, view: 'Main' }),
    );
  });

  test('a failure figure does not name a hidden server, or its disk', async () => {
    const design = setAppearance(templateNamed('drbd-tie-breaker'), ['server-charlie'], { hidden: true });
    const scenario = ['disk-charlie-os', 'server-charlie'].map((elementId) => ({ type: 'fail', elementId }));
    expect(await renderDesign(patchView(design, { scenario }), { style })).toContain(
      'Scenario: a hidden element fails, then a hidden element fails.',
    );
  });

  test('a failure figure names a server by its label', async () => {
    const design = setAppearance(templateNamed('drbd-single-primary'), ['server-alice'], { label: 'Primary mail' });
    expect(await renderDesign(design, { format: 'svg', style, fail: ['alice'] })).toContain(
      'Scenario: Primary mail fails.',
    );
  });
});

test('no outline takes the place of a hidden cluster', async () => {
  const plain = withEverything('nas');
  const withoutLayer = await drawingOf(patchView(plain, { hiddenLayers: ['clusters'] }));
  expect(withoutLayer.items.map(({ key }) => key).join()).toContain('~peers');
  const design = setAppearance(plain, [ofType(plain, 'cluster')[0].id], { hidden: true });
  const keys = (await drawingOf(design)).items.map(({ key }) => key);
  expect(keys.filter((key) => /~peers|cluster/.test(key))).toEqual([]);
  expect(keys).toContain('group server-kolab1');
});

test('the color of a box stays in the other views when one view removes it', () => {
  const start = templateNamed('web-application');
  const [{ id }] = ofType(start, 'box');
  const design = withViews(patchElement(start, id, { color: PURPLE }), [start.view, { ...start.view, name: 'Other' }]);
  const after = setAppearance(design, [id], { color: undefined });
  const tintIn = (view) =>
    engine.draw(engine.analyze(after), [], view).cards.cards.find((card) => card.elementId === id).tint;
  expect([after.view, after.views[0]].map(tintIn)).toEqual([undefined, PURPLE]);
});

test.each(CONVERSIONS)('mounts keep their appearance from %s to %s', (from, to) => {
  const start = templateNamed(from);
  const mounts = ofType(start, 'mount');
  const design = setAppearance(
    start,
    mounts.map(({ id }) => id),
    { color: PURPLE },
  );
  const { elements, view } = converted(design, to);
  const lost = ofType({ elements }, 'mount').filter(({ id }) => view.appearance?.[id]?.color !== PURPLE);
  expect(lost.map(({ name }) => name)).toEqual([]);
});

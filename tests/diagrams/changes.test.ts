import { describe, expect, test } from 'vitest';
import { compareResilience } from '../../src/api/compareResilience.ts';
import { renderInputs, summarizeInputs } from '../../src/api/describeDiff.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { patchView } from '../../src/core/edits/patchView.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { elementsIn } from '../../src/diagram/model/cardDiagram.ts';
import { engine } from '../../src/engine/engine.ts';
import { compareInputs, findDifferences } from '../../src/engine/findDifferences.ts';
import { generator } from '../../src/engine/generator.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { describeChanges } from '../../src/figures/describeChanges.ts';
import { translateIds } from '../../src/plan/translateIds.ts';
import { CONVERSIONS, converted } from '../support/converted.ts';
import { TRIAL_NAMES, trialDesign } from '../support/caseDesigns.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';
import { GESTURE_SORTS, offeredGestures } from '../support/offeredGestures.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { templateNamed, TEMPLATES } from './drawingOf.ts';
import { defects, readPicture } from './svgGeometry.ts';
import { comparisonOf } from '../support/documentOf.ts';

const WORD = /\b(?:added|removed|changed)\b/;
const input = (design) => ({ design, isConfig: false });
const named = (design, name) => Object.values(design.elements).find((one) => one.name === name);
const ofType = (design, type) => Object.values(design.elements).find((one) => one.type === type);
const sentencesOf = (earlier, later) => describeChanges(engine, earlier, later).sentences;

/** Each part of the figure, with the word that a reader sees without color. */
function partsOf(earlier, later) {
  const { cards, frames, links } = describeChanges(engine, earlier, later).figure.diagram.cards;
  const wordIn = (text) => WORD.exec(text)?.[0];
  return [
    ...cards.flatMap((card) => [
      { ...card, text: card.title, word: wordIn(card.title) },
      ...card.rows.map((row) => ({
        ...row,
        text: `${row.label} of ${card.name}`,
        word: row.state.word || wordIn(card.title)?.replace('changed', '') || undefined,
      })),
    ]),
    ...frames.map((frame) => ({ ...frame, alsoIds: [], text: frame.title, word: wordIn(frame.title) })),
    ...links.map((link) => ({ ...link, isLink: true, text: link.label.join(' '), word: wordIn(link.label.join(' ')) })),
  ];
}

const marksOf = (earlier, later) =>
  partsOf(earlier, later).flatMap(({ text, word }) => (word ? `${text.replace(` (${word})`, '')}: ${word}` : []));

/** Every difference whose element is drawn has a mark, and the figure can be laid out. */
async function expectMarked(earlier, later) {
  const parts = partsOf(earlier, later);
  const { differences, elementIds, partners } = compareInputs(input(earlier), input(later));
  const laterIds = new Map([...partners].map(([laterId, earlierId]) => [earlierId, laterId]));
  for (const difference of differences) {
    const own = elementIds.get(difference);
    const id = { added: own, removed: `${own}_other`, changed: laterIds.get(own) }[difference.change];
    const drawn = parts.filter(({ elementId, alsoIds }) => [elementId, ...alsoIds].includes(id));
    const isMarked = drawn.some(({ word, isLink, tint }) => word || (isLink && tint !== '#6b7686'));
    expect(drawn.length === 0 || isMarked, JSON.stringify(difference)).toBe(true);
  }
  const { cards, notes } = describeChanges(engine, earlier, later).figure.diagram;
  const ids = cards.cards.flatMap((card) => [card.elementId, ...card.rows.map(({ id }) => id)]);
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
  const isShown = parts.some(({ word }) => word) || notes.some(({ text }) => text.startsWith('Not drawn'));
  expect(isShown, JSON.stringify(differences)).toBe(differences.length > 0);
  const warnings = [];
  const svg = await renderInputs(input(earlier), input(later), { onWarning: (text) => warnings.push(text) });
  expect(svg).not.toMatch(/<metadata|undefined|NaN/);
  return { svg, warnings };
}

function configOf(design, edit = (text) => text, pattern = /^(?:hosts|cluster|gluster)\//) {
  const files = generator
    .configs(engine.analyze(design))
    .filter(({ path }) => pattern.test(path))
    .map(({ path, lines }) => ({ name: path, text: edit(lines.map(({ text }) => text).join('\n')), isFound: true }));
  return { design: importConfig(files, { newId: sequentialIds() }).value.design, isConfig: true };
}

describe.each(sample(TEMPLATES, everyNth(3)))('%s', (_id, design) => {
  test('has no marks against itself with other ids, or against its configuration files', () => {
    const ids = Object.keys(design.elements);
    const shuffled = translateIds(design, (id) => `x${ids.indexOf(id)}`);
    for (const other of [design, shuffled, configOf(design)]) {
      expect([marksOf(other, design), marksOf(design, other)]).toEqual([[], []]);
      expect(sentencesOf(other, design)[0]).toBe('There are no differences.');
    }
  });

  test('says that a title and a note are not compared', () => {
    expect(sentencesOf(design, design)).toEqual(['There are no differences.']);
    expect(sentencesOf(design, { ...design, title: 'Other', note: 'New' })).toEqual([
      'There are no differences.',
      'Titles, notes, waivers and views are not compared.',
    ]);
  });

  test('shows edits of every sort, and their undoing', async () => {
    const most = sampleRuns(4, 1);
    for (const { edit } of GESTURE_SORTS.flatMap((sort) => offeredGestures(design, sort, most).slice(0, most))) {
      const edited = edit(design, sequentialIds(design.elements));
      await expectMarked(design, edited);
      await expectMarked(edited, design);
    }
  });
});

const STORAGE = { drbd: 'DRBD', san: 'a SAN', nas: 'NFS', glusterfs: 'GlusterFS' };

test.each(sample(CONVERSIONS, everyNth(3)))(
  'from %s to %s, the summary names the move and the figure fits A4',
  async (from, to) => {
    const earlier = converted(templateNamed('postgresql-drbd'), from === 'drbd-single-primary' ? 'san' : from);
    const start = from === 'drbd-single-primary' ? converted(earlier, from) : earlier;
    const later = converted(start, to);
    const [old, now] = [from, to].map((id) => STORAGE[id.split('-')[0]]);
    const moves = sentencesOf(start, later).filter((sentence) => / moves? /.test(sentence));
    expect(moves).toEqual(old === now ? [] : [`${ofType(start, 'mount').path} moves from ${old} to ${now}.`]);
    const { svg, warnings } = await expectMarked(start, later);
    // A line to the new storage may have to go around the old one.
    expect([warnings, defects(readPicture(svg)).filter((defect) => !/ long, not /.test(defect))]).toEqual([[], []]);
  },
);

test('ids that mean other elements in the other design are told apart', async () => {
  const design = templateNamed('drbd-tie-breaker');
  const later = converted(templateNamed('drbd-single-primary'), 'san');
  const numbered = (one) => translateIds(one, (id) => `x${Object.keys(one.elements).indexOf(id)}`);
  expect(marksOf(numbered(design), numbered(later)).toSorted()).toEqual(marksOf(design, later).toSorted());
  await expectMarked(numbered(design), numbered(later));
});

test('of a large design, only the clusters with a change are drawn', async () => {
  const earlier = sideBySide(
    Array.from({ length: 12 }, () => templateNamed('drbd-single-primary')),
    true,
  );
  const later = patchElement(earlier, ofType(earlier, 'disk').id, { size: 2 ** 40 });
  const { cards, notes } = describeChanges(engine, earlier, later).figure.diagram;
  expect(cards.cards.filter(({ role }) => role === 'server')).toHaveLength(2);
  expect(notes.at(-1).text).toBe('Parts of the design without a change are left out.');
  expect((await expectMarked(earlier, later)).warnings).toEqual([]);
});

describe('a pair', () => {
  const pair = templateNamed('drbd-single-primary');
  const [bob, disk] = [named(pair, 'bob'), ofType(pair, 'disk')];

  test('a changed setting is named, and marked on its line', () => {
    const later = patchElement(pair, ofType(pair, 'drbd-resource').id, { protocol: 'A' });
    expect(sentencesOf(pair, later)).toEqual(['DRBD resource kolab: “Protocol” changes from C to A.']);
    expect(marksOf(pair, later)).toEqual(['DRBD kolab [1] protocol A: changed']);
  });

  test('replication in the other direction is one changed line', () => {
    const later = Object.values(pair.elements)
      .filter(({ type }) => type === 'drbd-replica')
      .reduce(
        (design, { id, role }) => patchElement(design, id, { role: role === 'primary' ? 'secondary' : 'primary' }),
        pair,
      );
    expect(partsOf(pair, later).filter(({ meaning }) => meaning === 'replication')).toMatchObject([
      { word: 'changed' },
    ]);
  });

  test('a removed server is drawn', () => {
    const later = engine.remove(pair, [bob.id]);
    expect(sentencesOf(pair, later)[0]).toBe('Server bob is removed.');
    expect(marksOf(pair, later)).toContain('bob: removed');
  });

  test('a change is shown although the view hides its element, its server or its layer', () => {
    const later = patchElement(pair, disk.id, { size: 2 ** 40 });
    const layers = engine.kinds.flatMap((kind) => kind.layers.map(({ id }) => id));
    const appearance = { [disk.id]: { hidden: true }, [disk.serverId]: { hidden: true, color: '#ff0000' } };
    for (const view of [{ appearance }, { hiddenLayers: layers }, { selection: [bob.id] }])
      expect(marksOf(patchView(pair, view), patchView(later, view))).toEqual([`${disk.name} of alice: changed`]);
  });

  test('what is hidden and has not changed stays hidden, and a label or a note is no change', () => {
    const appearance = { [bob.id]: { hidden: true }, [disk.serverId]: { label: 'Main server' } };
    const later = patchView(patchElement(pair, disk.id, { note: 'Private' }), { appearance });
    const { diagram } = describeChanges(engine, { ...pair, targetOs: 'el-9' }, later).figure;
    expect(elementsIn(diagram.cards)).not.toContain(bob.id);
    expect(marksOf({ ...pair, targetOs: 'el-9' }, later)).toEqual([]);
    expect(diagram.notes.slice(1)).toEqual([{ text: 'Not drawn: Target OS from RHEL, Alma, Rocky 9 to Debian 13.' }]);
  });

  test('of configuration files, only what they specify is marked', () => {
    const config = configOf(pair, (text) => text.replace('protocol C', 'protocol A'), /drbd\.d/);
    expect(sentencesOf(pair, config)).toEqual([
      'DRBD resource kolab: “Protocol” changes from C to A.',
      'Only what the configuration files specify is compared.',
    ]);
    expect([marksOf(pair, config).length, marksOf(config, pair).length]).toEqual([1, 1]);
    expect(summarizeInputs(input(pair), config).downtime).toEqual([]);
  });

  test('a name stays text', async () => {
    const { svg } = await expectMarked(pair, patchElement(pair, bob.id, { name: '<script>&' }));
    expect(svg).toContain('&lt;script&gt;&amp; (changed)');
  });
});

describe('the change in downtime', () => {
  const design = templateNamed('postgresql-drbd');
  const downtimeOf = (earlier, later) => summarizeInputs(input(earlier), input(later)).downtime;

  test('has the figures of the comparison, and says that the assumptions differ', () => {
    const later = { ...converted(design, 'nas'), assumptions: { manualRecoveryHours: 2 } };
    const reports = compareResilience([design, later], 2);
    const { rows } = comparisonOf([design, later], reports).find(({ type }) => type === 'table');
    const [, from, to] = rows.find(([label]) => label === 'Downtime per year');
    const [trend, terms] = downtimeOf(design, later);
    expect(trend).toContain(`from ${from} to ${to} per year.`);
    expect(terms).toBe('The assumptions differ between the earlier design and the later design.');
  });

  test('follows a service that has lost its standby', () => {
    const nas = templateNamed('nas');
    const server = named(nas, 'Kolab Server 1');
    const later = engine.removeVerdict(nas, [server.id]).edit(nas, sequentialIds(nas.elements));
    expect(downtimeOf(nas, later)[0]).toMatch(/^The estimated downtime of LDAP rises from /);
  });

  test('is not given for a design without a service', () => {
    expect(downtimeOf(engine.newDesign('Empty'), design)).toEqual([
      'The downtime cannot be compared.',
      'Before the change, the design has no service or storage.',
    ]);
  });
});

describe('the trial designs', () => {
  test.each(['grommunio-san', 'recovery'])('grommunio against %s fits A4 in both directions', async (name) => {
    const designs = [trialDesign('grommunio'), trialDesign(name)];
    for (const [earlier, later] of [designs, designs.toReversed()]) {
      const { svg, warnings } = await expectMarked(earlier, later);
      expect([warnings, defects(readPicture(svg))]).toEqual([[], []]);
    }
  });

  test.each(TRIAL_NAMES)('%s without a server fits A4', async (name) => {
    const design = trialDesign(name);
    const later = engine.remove(design, [
      engine.analyze(design).index.elements.findLast(({ type }) => type === 'server').id,
    ]);
    expect(findDifferences(input(design), input(later))).not.toEqual([]);
    expect((await expectMarked(design, later)).warnings).toEqual([]);
  });

  test('the move to a SAN comes first', () => {
    expect(sentencesOf(trialDesign('grommunio'), trialDesign('grommunio-san'))[0]).toBe(
      '/grodata moves from DRBD to a SAN.',
    );
  });
});

import { describe, expect, test } from 'vitest';
import * as api from '../../src/api/index.ts';
import { withViews } from '../../src/core/edits/patchView.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { viewsOf } from '../../src/core/model/views.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { figureOf } from '../../src/figures/figure.ts';
import { figuresOf } from '../../src/formats/printers/parts.ts';
import { printFigureDirective } from '../../src/formats/restructuredText.ts';
import { Network, Site } from '../../src/kinds/common/index.ts';
import { change, extend } from '../rules/designs.ts';
import { converted } from '../support/converted.ts';
import { designOf } from '../support/designOf.ts';
import { comparisonOf, documentOf, rowsOf, textOf } from '../support/documentOf.ts';
import { caseDesign } from '../support/caseDesigns.ts';

const pair = designOf('drbd-single-primary');
const quick = (design) => analyzeResilience(engine.simulate(design), 1);
const written = (design, document = design.document) => documentOf({ ...design, document }, { report: quick(design) });
const RISKS = 'Risks and assumptions';

describe('the chapter on options', () => {
  test('has the numbers and the figure of each design’s own document', async () => {
    const designs = [
      pair,
      { ...converted(pair, 'san'), title: 'SAN' },
      { ...converted(pair, 'glusterfs'), title: 'Gluster' },
    ];
    const [first, ...options] = designs.map((design) => ({ design, report: quick(design) }));
    const document = await documentOf(pair, { report: first.report, options });
    const rows = rowsOf(document, 'The options');
    const figures = figuresOf({ sections: document.sections.filter(({ title }) => title === 'Options') });
    for (const [at, design] of designs.entries()) {
      const own = await written(design);
      const cell = (label) => rows.find(([text]) => text.includes(label))[at + 1];
      expect(textOf(own, 'Summary')).toMatch(
        new RegExp(
          `any one ${cell('Survives')}.*pause is ${cell('RTO').split(' (')[0]}\\.[^]*downtime: ${cell('per year')} per.*it is ${cell('site loss')}\\.`,
        ),
      );
      expect(rowsOf(own, 'Capacity').flat()).toContain(cell('Usable'));
      expect(figures[at].svg).toBe(figuresOf(own)[0].svg);
    }
    const text = textOf(document, 'Options');
    expect(text).toMatch(
      /SAN\n.*\nGains: .*\nCosts: .*stopped by the failure of SAN Array.*More has to be bought: .*1 × SAN array/,
    );
    expect(text).toMatch(/further risks:\nDatabase or LDAP directory on GlusterFS\. A database is slow/);
    expect(text).not.toMatch(/recommend|best|should/i);
  });

  test('finds no difference between equal designs, and tells them apart', () => {
    const report = quick(pair);
    const text = textOf({ sections: [{ title: '', blocks: comparisonOf([pair, pair], [report, report]) }] });
    expect(text).toMatch(/Gains: None in these figures\.\nCosts: None in these figures\.$/);
  });

  const tradeOffs = (...designs) =>
    textOf({ sections: [{ title: '', blocks: comparisonOf(designs, designs.map(quick)) }] }).replace(
      /^[^]*(?=Gains:)/,
      '',
    );

  test.each(['site', 'room', 'rack'])('finds no gain in leaving out a %s', (scale) => {
    const placed = change(
      extend(
        () => pair,
        (build) => void build.add(Site, 'place', 'Hamburg', { scale }),
      ),
      { 'server-alice': { siteId: 'place' }, 'server-bob': { siteId: 'place' } },
    )();
    for (const text of [tradeOffs(placed, pair), tradeOffs(pair, placed)])
      expect(text).not.toMatch(/(failure of|through) Hamburg|bought|\brisks?\b/);
    expect(tradeOffs(placed, pair)).toMatch(/^Gains: (None|It specifies no r\w+s, so it can look better)/);
  });

  test('counts a bond only as a gain', () => {
    const text = tradeOffs(pair, change(() => pair, { 'address-alice-client': { linkType: 'bond' } })());
    expect(text).toMatch(
      /Gains: .*redundant hardware against a failure in client link of alice.*\nCosts: More has to be bought/,
    );
  });

  test('takes at most three further designs', async () => {
    await expect(api.writeDocument(pair, { alternatives: [pair, pair, pair, pair] })).rejects.toThrow('at most 3');
  });
});

test('own sections are stored, keep their places among hidden sections, and show no secret', async () => {
  const ownSections = [
    { title: 'Recommendation', text: 'Buy **it**.', after: 'options' },
    { title: 'Empty', text: ' ' },
    { title: '', text: 'Use password=Sup3rSecret99', after: 'appendix' },
    { title: 'Purpose', text: 'Mail at 192.0.2.10' },
  ];
  const design = { ...pair, document: { ownSections, sections: ['summary', 'risks'] } };
  expect(engine.load(printDesign(design)).value.document).toEqual(design.document);
  const document = await written(design);
  expect(document.sections.map(({ title }) => title)).toEqual(['Purpose', 'Summary', 'Recommendation', RISKS, 'Notes']);
  expect(textOf(document, 'Purpose')).toBe('Mail at 192.0.2.10');
  expect(textOf(document)).not.toContain('Sup3rSecret99');
});

test('a warning or an info can be left out, and an error cannot', async () => {
  const design = change('drbd-dual-primary', { 'filesystem-drbd-data-volume-0': { fsType: 'xfs' } })();
  const { findings } = engine.analyze(design);
  const info = findings.find(({ ruleId }) => ruleId === 'common/place-not-told');
  const textWithout = async (some) =>
    textOf(
      await written(design, {
        sections: ['risks'],
        omittedFindings: some.map(({ ruleId, elementId }) => ({ ruleId, elementId })),
      }),
    );
  const all = (await textWithout([])).split('\n');
  expect((await textWithout([info])).split('\n')).toEqual(all.filter((line) => !line.startsWith(info.title)));
  expect(all.some((line) => line.startsWith(info.title))).toBe(true);
  expect(await textWithout(findings)).toMatch(/^Errors\n.*not a cluster filesystem/);
});

describe('each statement has one source', () => {
  test('a fencing disk is no data, storage is no service, and a risk is worded for the customer', async () => {
    const document = await written(caseDesign('../released/987a0380/drawn-suse-ha-nfs'));
    expect(textOf(document, 'Summary')).toContain('The data is on disks that DRBD mirrors between servers.');
    // The client network has one switch, although the design specifies only those of the SAN.
    expect(textOf(document, 'Summary')).not.toMatch(/It survives[^.]*switch/);
    expect(textOf(document)).toContain('SBD is a disk for fencing');
    expect(rowsOf(document, 'Capacity').flat()).not.toContain('SBD');
    expect(rowsOf(document, 'Estimates').map(([name]) => name)).toContain('unused DRBD volume r1/0');
    expect(textOf(document, RISKS)).toContain('Storage traffic shares a network with the users.');
  });

  test('names are printed as typed', async () => {
    const names = { 'site-north': { name: 'Bank of Berlin; hall 2' }, 'site-south': { name: 'Bank of Bonn' } };
    const design = change(() => designOf('drbd-recovery-site'), { 'site-production': names['site-north'] })();
    expect(textOf(await written(design, { sections: ['summary'] }))).toMatch(
      /After the failure of .*Bank of Berlin; hall 2/,
    );
    const twoSites = await written(change(() => designOf('drbd-two-sites'), names)(), { sections: ['failures'] });
    expect(textOf(twoSites)).not.toMatch(/(?<!Bank of )Bonn/);
    expect(printFigureDirective({ file: 'a.svg', alt: '<b>&lt;', caption: '' })).not.toMatch(/<|&l/);
  });

  test('an unused network counts as its links do', () => {
    const design = extend(
      () => pair,
      (build) => {
        build.add(Network, 'spare', 'spare', { purpose: 'management', cidr: '10.9.0.0/24' });
        build.add({ type: 'address' }, 'spare-link', '', {
          serverId: 'server-alice',
          networkId: 'spare',
          ip: '10.9.0.1',
        });
      },
    )();
    const { failures } = quick(design).services[0];
    const [whole, link] = ['spare', 'spare-link'].map(
      (id) => failures.find(({ elementId }) => elementId === id).status,
    );
    expect(whole).toBe(link);
  });

  test.each([
    ['is deleted', { 'site-north': null }],
    ['holds nothing', { 'server-alice': { siteId: 'site-south' } }],
  ])('a view whose site %s is left out, and has no caption as a figure', async (_, changes) => {
    const plain = change(() => designOf('drbd-two-sites'), changes)();
    const view = {
      ...plain.view,
      name: 'Loss',
      caption: 'After the loss of a site.',
      scenario: [{ type: 'fail', elementId: 'site-north' }],
    };
    const design = withViews(plain, [viewsOf(plain)[0], view]);
    const document = await written(design, { sections: ['failures'] });
    expect(textOf(document)).not.toContain(view.caption);
    expect(document.warnings.join()).toContain('The view “Loss” is left out.');
    expect(figureOf(engine, design, view).view.caption).toBeUndefined();
  });

  test('a day that does not exist is refused', async () => {
    await expect(api.writeDocument(pair, { date: '2027-02-30' })).rejects.toThrow('expected a date');
  });
});

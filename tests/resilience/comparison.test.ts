import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareResilience } from '../../src/api/compareResilience.ts';
import * as api from '../../src/api/index.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { ComparedReport } from '../../src/core/resilience/report.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { engine } from '../../src/engine/engine.ts';
import { makeComparable } from '../../src/engine/resilience/makeComparable.ts';
import { printDocumentText } from '../../src/formats/printers/printText.ts';
import { comparisonSections } from '../../src/formats/resilience/comparisonSections.ts';
import { explainDifferences } from '../../src/formats/resilience/downtimeDifferences.ts';
import { Cluster, QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { Address, FailureDomain, Network, Site } from '../../src/kinds/common/index.ts';
import { change, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { sampleRuns } from '../support/full.ts';

const twoSites = designOf('drbd-two-sites');
const noSites = change(() => twoSites, { 'site-north': null, 'site-south': null, 'site-east': null })();

const downtimeOf = (report: ComparedReport): number =>
  Math.max(...mainSubjects(report).map(({ unavailability }) => unavailability ?? 1));
const named = (reports: readonly ComparedReport[]) => reports.map((report, at) => ({ name: 'AB'[at]!, report }));

const inOneRoom = change(
  extend(
    () => noSites,
    (build) => void build.add(Site, 'room', 'Room', { scale: 'room' }),
  ),
  Object.fromEntries(['alice', 'bob', 'witness'].map((name) => [`server-${name}`, { siteId: 'room' }])),
)();

test.each([
  ['the same servers without a location', noSites],
  ['the same servers in one room', inOneRoom],
  ['a plain pair', designOf('drbd-single-primary')],
])('two sites beat %s', (_name, other) => {
  const reports = compareResilience([twoSites, other], 2);
  expect(downtimeOf(reports[0]!)).toBeLessThan(downtimeOf(reports[1]!) / 2);
  const text = printDocumentText('Comparison', comparisonSections(named(reports)));
  expect(text).toContain('B: One implied site is counted for alice');
  expect(text).toMatch(/B has \d+ min more downtime per year than A. Largest causes: implied site/);
});

test('racks and power feeds are implied only if a design specifies them, once for each site', () => {
  const sortsOf = (designs: readonly Design[]): string[][] =>
    makeComparable(designs, (one) => engine.analyze(one).index).map(({ design, implied }) => {
      expect(engine.load(printDesign(design)).ok).toBe(true);
      return implied.map(({ sort }) => sort);
    });
  const powered = change(
    extend(
      () => noSites,
      (build) => void build.add(FailureDomain, 'feed', 'Feed', { sort: 'power-feed' }),
    ),
    { 'server-alice': { domainIds: ['feed'] } },
  )();
  expect(sortsOf([twoSites, noSites])).toEqual([[], ['site']]);
  expect(sortsOf([designOf('drbd-tie-breaker'), designOf('san')])).toEqual([['site'], ['site', 'rack']]);
  expect(sortsOf([twoSites, powered])).toEqual([
    ['power-feed', 'power-feed', 'power-feed'],
    ['site', 'power-feed'],
  ]);
});

test('all designs get the assumptions of the first', () => {
  const [first, second] = api.compare([{ ...noSites, assumptions: { serverMttrHours: 1 } } as Design, noSites], {
    order: 1,
  });
  expect(second).toMatchObject({
    assumptions: first!['assumptions'],
    services: first!.services,
    hadOtherAssumptions: true,
  });
});

/** Each adds redundant hardware, chosen by a number. Undefined if the design has no place for it. */
const ADDITIONS: Readonly<Record<string, (design: Design, pick: number) => Design | undefined>> = {
  switches: (design, pick) => {
    const networks = engine.analyze(design).index.all(Network);
    const action = engine.actions(design, networks[pick % networks.length]!.id).find(({ id }) => id === 'add-switches');
    let count = Object.keys(design.elements).length;
    return action?.edit(design, (type) => `${type}-n${(count += 1)}`);
  },
  bond: (design, pick) => {
    const links = engine.analyze(design).index.all(Address);
    return change(() => design, { [links[pick % links.length]!.id]: { linkType: 'bond' } })();
  },
  witness: (design) => {
    const { index } = engine.analyze(design);
    const [cluster] = index.all(Cluster);
    if (index.all(QuorumDevice).length > 0 || index.get('server-charlie')) return undefined;
    return extend(
      () => design,
      (build) => {
        const serverId = build.server('witness', { 'network-client': '192.0.2.99' });
        build.add(QuorumDevice, 'vote', 'witness vote', { clusterId: cluster!.id, serverId, algorithm: 'ffsplit' });
      },
    )();
  },
};

test('a redundant switch, bond or witness never raises the estimate, unless the comparison names why', async () => {
  const templates = ['postgresql-drbd', 'drbd-dual-primary', 'drbd-two-sites', 'drbd-tie-breaker', 'nas', 'san'];
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(ADDITIONS)), fc.nat()), {
    minLength: 1,
    maxLength: 3,
  });
  await fc.assert(
    fc.property(fc.constantFrom(...templates), steps, (template, additions) => {
      let design = designOf(template);
      for (const [name, pick] of additions) {
        const next = ADDITIONS[name]!(design, pick) ?? design;
        const [before, after] = compareResilience([design, next], 2);
        design = next;
        const hasRisen = downtimeOf(after!) > downtimeOf(before!) * (1 + 1e-9);
        // A witness ends two_node, so a single node needs its vote. Switches and bonds have no such cost.
        expect(hasRisen && name !== 'witness', name).toBe(false);
        if (hasRisen)
          expect(explainDifferences(named([before!, after!]))).toEqual([expect.stringMatching(/^B has .*witness/)]);
      }
    }),
    { seed: 20_261_227, numRuns: sampleRuns(60, 1) },
  );
});

test('a witness beside a fenced pair costs a little availability, and the comparison names it', () => {
  const pair = designOf('postgresql-drbd');
  expect(explainDifferences(named(compareResilience([pair, ADDITIONS['witness']!(pair, 0)!], 2)))).toEqual([
    expect.stringMatching(/^B has 1\.1 min more downtime per year than A\. Largest causes: .*witness/),
  ]);
});

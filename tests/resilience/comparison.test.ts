import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareResilience } from '../../src/api/compareResilience.ts';
import * as api from '../../src/api/index.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { ResilienceReport } from '../../src/core/resilience/report.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { engine } from '../../src/engine/engine.ts';
import { describeUnlike } from '../../src/formats/resilience/describeUnlike.ts';
import { formatDowntime } from '../../src/formats/resilience/figures.ts';
import { Cluster, QuorumDevice } from '../../src/kinds/cluster/index.ts';
import { Address, Network, Site } from '../../src/kinds/common/index.ts';
import { change, extend } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { comparisonOf, textOf } from '../support/documentOf.ts';
import { sampleRuns } from '../support/full.ts';

const twoSites = designOf('drbd-two-sites');
const noSites = change(() => twoSites, { 'site-north': null, 'site-south': null, 'site-east': null })();

const downtimeOf = (report: ResilienceReport): number =>
  Math.max(...mainSubjects(report).map(({ unavailability }) => unavailability ?? 1));
const named = (reports: readonly ResilienceReport[]) => reports.map((report, at) => ({ name: 'AB'[at]!, report }));
const compared = (designs, reports = compareResilience(designs, 2)) =>
  textOf({ sections: [{ title: '', blocks: comparisonOf(designs, reports) }] });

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
  const [first, second] = reports.map((report) => mainSubjects(report)[0]!.unavailabilityWithSiteLoss!);
  expect(first).toBeLessThan(second! / 2);
  const text = compared([twoSites, other], reports);
  expect(text).toMatch(/Downtime with site loss \| 72 min \| 2\d0 min/);
  expect(text).toMatch(/Costs:.* With site loss, its downtime is 2\d0 min per year, against 72 min/);
});

test('a comparison names the failure domains that only some of the designs specify', () => {
  const reports = compareResilience([designOf('drbd-tie-breaker'), designOf('san')], 1);
  expect(describeUnlike(named(reports))).toEqual(['Failures of racks are not counted for B, which specifies none.']);
});

test('each design keeps its assumptions, and a comparison says that they differ', () => {
  const designs = [{ ...noSites, assumptions: { serverMttrHours: 1 } } as Design, noSites];
  const reports = api.compare(designs, { order: 1 });
  expect(reports).toEqual(
    designs.map((one, at) => ({ ...api.analyze(one, { order: 1 }), hadOtherAssumptions: at === 1 })),
  );
  expect(describeUnlike(named(reports))).toEqual(['The assumptions differ between A and B.']);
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
        const designs = [design, next];
        design = next;
        const hasRisen = downtimeOf(after!) > downtimeOf(before!) * (1 + 1e-9);
        // A witness ends two_node, so a single node needs its vote. Switches and bonds have no such cost.
        expect(hasRisen && name !== 'witness', name).toBe(false);
        if (hasRisen && formatDowntime(downtimeOf(after!)) !== formatDowntime(downtimeOf(before!)))
          expect(compared(designs, [before, after])).toMatch(/Costs: Its downtime.* added by [^.]*witness/);
      }
    }),
    { seed: 20_261_227, numRuns: sampleRuns(60, 1) },
  );
});

test('a witness beside a fenced pair costs a little availability, and the comparison names it', () => {
  const pair = designOf('postgresql-drbd');
  expect(compared([pair, ADDITIONS['witness']!(pair, 0)!])).toMatch(
    /Costs: Its downtime is 67 min per year, against 65 min\. The most is added by .*witness/,
  );
});

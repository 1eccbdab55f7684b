import { describe, expect, test } from 'vitest';
import * as api from '../../src/api/index.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import type { Goal } from '../../src/core/model/goal.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { findShortfalls } from '../../src/core/resilience/shortfalls.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { remediesOf } from '../../src/improve/remediesOf.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { bundleText } from '../field/inspect.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { completed, importedCluster } from '../import/runningCluster.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { addsFeature, isFull, sample } from '../support/full.ts';
import { sideBySide } from '../support/sideBySide.ts';
import { smallerDesign } from '../support/smallerDesign.ts';

const ALL = [...engine.templates, ...productionExamples].map(({ id }) => id);

const reportOf = (design: Design) => analyzeResilience(engine.analyze(design));
const downtimeIn = (report: ReturnType<typeof reportOf>) =>
  Math.max(...mainSubjects(report).map(({ unavailability }) => unavailability! * 525_600));
const downtimeOf = (design: Design) => downtimeIn(reportOf(design));
const errorsOf = (design: Design) =>
  engine
    .analyze(design)
    .findings.filter(isBlocking)
    .map(({ message }) => message);

function improve(design: Design, goal: Goal) {
  const result = improveDesign(design, goal);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

const SAMPLE = ['nas'];

test.each(sample(ALL, (id) => SAMPLE.includes(id)))(
  '%s reaches half its downtime, without an error or a new waiver or assumption, and bundles',
  (id) => {
    const design = designOf(id);
    const goal = { maxDowntimeMinutes: downtimeOf(design) / 2 };
    const { isMet, isSmallest, steps, design: improved } = improve(design, goal);
    expect({ isMet, isSmallest }).toEqual({ isMet: true, isSmallest: true });
    const stored = engine.load(printDesign(improved));
    if (!stored.ok) throw new Error(JSON.stringify(stored.error));
    expect(downtimeOf(stored.value)).toBeCloseTo(steps.at(-1)!.after.downtimeMinutes!, 6);
    expect(downtimeOf(stored.value)).toBeLessThanOrEqual(goal.maxDowntimeMinutes);
    expect([stored.value.goal, improved.waivers, improved.assumptions]).toEqual([
      goal,
      design.waivers,
      design.assumptions,
    ]);
    expect(errorsOf(stored.value)).toEqual([]);
    expect(bundleText(stored.value, /^README/)).toContain(design.title.split(' ')[0]);
  },
);

test.each(
  sample(
    ALL,
    addsFeature((id) => remediesOf(designOf(id)).map((remedy) => remedy.id.split(' ')[0])),
  ),
)('each remedy leaves %s valid, and is not offered again', (id) => {
  const design = designOf(id);
  for (const remedy of remediesOf(design)) {
    const after = remedy.edit(design, sequentialIds(design.elements));
    expect(engine.load(printDesign(after)), remedy.label).toMatchObject({ ok: true });
    expect(errorsOf(after), remedy.label).toEqual([]);
    expect(remediesOf(after).map((one) => one.id)).not.toContain(remedy.id);
  }
});

const MOST_REMEDIES = isFull ? 3 : 1;

test(`the number of steps equals that of a search through all sets of up to ${MOST_REMEDIES} remedies`, () => {
  const start = change(() => designOf('postgresql-drbd'), {
    'network-ring': null,
    'disk-alice-os': null,
    'disk-bob-os': null,
  })();
  const levels = [[{ ids: [] as string[], design: start }]];
  for (let size = 1; size <= MOST_REMEDIES; size += 1) {
    const sets = levels
      .at(-1)!
      .flatMap(({ ids, design }) =>
        remediesOf(design).map((remedy) => ({ ids: [...ids, remedy.id].sort(), design, remedy })),
      );
    // Of the orders of one set, the last has the new servers first.
    const first = sets.toSorted((a, b) => Number(b.remedy.addsServer ?? 0) - Number(a.remedy.addsServer ?? 0));
    levels.push(
      [...new Map(first.map((one) => [one.ids.join(), one])).values()].map(({ ids, design, remedy }) => ({
        ids,
        design: remedy.edit(design, sequentialIds(design.elements)),
      })),
    );
  }
  const reports = levels.map((level) =>
    level.filter(({ design }) => errorsOf(design).length === 0).map(({ design }) => reportOf(design)),
  );
  const lowest = reports.map((level) => Math.min(...level.map(downtimeIn)));
  const goals: Goal[] = [
    // Goals that only the best set of each size meets.
    ...lowest.map((minutes) => ({ maxDowntimeMinutes: minutes * 1.01 })),
    ...(isFull ? [{ survives: ['server', 'switch'] }, { maxDowntimeMinutes: 12, maxRtoSeconds: 65 }] : []),
  ];
  const fewest = goals.map((goal) =>
    reports.findIndex((level) => level.some((report) => findShortfalls(goal, report).length === 0)),
  );
  expect(new Set(fewest)).toEqual(new Set(levels.keys()));
  expect(goals.map((goal) => improve(start, goal)).map(({ isMet, steps }) => (isMet ? steps.length : -1))).toEqual(
    fewest,
  );
});

describe('the steps', () => {
  test('name their gain and their hardware', () => {
    const { steps } = improve(designOf('postgresql-drbd'), { maxDowntimeMinutes: 5 });
    expect(steps).toMatchObject([
      {
        label: 'Add two redundant switches and bonds to the client network',
        hardware: ['2 × Network port', '2 × Switch'],
        savedMinutes: expect.closeTo(63.1, 0),
      },
    ]);
  });

  test('include a witness and SBD, which survive a site only together', () => {
    const sound = smallerDesign(designOf('drbd-two-sites'));
    const witness = elementsOf(sound, 'quorum-device')[0].serverId;
    const watchdog = elementsOf(sound, 'fence-device').find(({ agent }) => agent === 'fence_sbd');
    const design = engine.remove(sound, [witness, sound.elements[witness]['siteId'], watchdog.id]);
    const { isMet, steps } = improve(design, { survives: ['site'] });
    expect(isMet).toBe(true);
    expect(steps.map(({ label }) => label)).toEqual([
      expect.stringMatching(/quorum device|third node/),
      expect.stringContaining('SBD'),
    ]);
    expect(steps[0]!.hardware).toEqual(expect.arrayContaining(['1 × Site', '1 × Server']));
  });

  test('make replication synchronous for an RPO of 0', () => {
    const design = change('drbd-single-primary', { 'drbd-kolab': { protocol: 'A' } })();
    expect(improve(design, { maxRpoSeconds: 0 })).toMatchObject({
      isMet: true,
      steps: [{ label: expect.stringContaining('protocol C'), hardware: [] }],
    });
  });

  test('start with the fixes of the errors', () => {
    const design = change('drbd-single-primary', { 'drbd-kolab': { fencing: 'dont-care' } })();
    expect(errorsOf(design)).not.toEqual([]);
    const { isMet, steps, design: improved } = improve(design, { maxDowntimeMinutes: 30 });
    expect([isMet, errorsOf(improved), steps.length]).toEqual([true, [], 2]);
    expect(steps[0]!.label).toMatch(/^Fix the errors: Set the fencing policy/);
  });

  test('give a valid design if SBD is the only fence device', () => {
    const sound = designOf('postgresql-drbd');
    const design = engine.remove(
      sound,
      elementsOf(sound, 'fence-device').map(({ id }) => id),
    );
    const result = improve(design, { survives: ['server'] });
    expect(result.isMet).toBe(true);
    expect(engine.load(printDesign(result.design))).toMatchObject({ ok: true });
  });

  test('end a standby mode instead of adding a server', () => {
    const design = importedCluster({ 'crm.txt': [['node 2: elm', 'node 2: elm attributes standby=on']] });
    expect(improve(design, { survives: ['server'] }).steps).toMatchObject([
      { label: 'End the standby mode of elm', hardware: [] },
    ]);
  });

  test('give a new bond a name that its servers do not use', () => {
    let design = designOf('postgresql-drbd');
    for (const { id, networkId } of elementsOf(design, 'address'))
      design = patchElement(
        design,
        id,
        networkId === 'network-client' ? { interfaceName: 'eno1' } : { interfaceName: 'bond0', linkType: 'bond' },
      );
    const remedy = remediesOf(design).find(({ id }) => id === 'bond network-client')!;
    const links = elementsOf(remedy.edit(design, sequentialIds()), 'address').filter(
      ({ networkId }) => networkId === 'network-client',
    );
    expect([remedy.label, ...links.map(({ interfaceName }) => interfaceName)]).toEqual([
      expect.stringMatching(/as bond1$/),
      'bond1',
      'bond1',
    ]);
  });

  test('apply to an imported cluster', () => {
    const { isMet, design } = improve(completed(importedCluster()), { maxDowntimeMinutes: 5 });
    expect(isMet).toBe(true);
    expect(bundleText(design, /cib\.xml/)).toContain('id="g_db"');
  });
});

describe('a goal that is out of reach', () => {
  test('names the component that limits it', () => {
    const { isMet, isSmallest, limits } = improve(designOf('nas'), { maxDowntimeMinutes: 5 });
    expect([isMet, isSmallest]).toEqual([false, false]);
    expect(limits[1]).toMatch(/^Limited by NAS, with 26 min per year\. Replicate/);
  });

  test('includes the loss of a site if a node is in none', () => {
    const design = patchElement(designOf('drbd-two-sites'), 'server-bob', { siteId: undefined });
    expect(findShortfalls({ survives: ['site'] }, reportOf(design))).not.toEqual([]);
  });

  test('includes the loss of a switch if the import assumed the SAN', () => {
    const statements = [
      'node 1: oak',
      'node 2: elm',
      'primitive fence stonith:fence_virsh params ip=192.0.2.1 pcmk_host_list="oak elm"',
      'primitive fs Filesystem params device=/dev/sdb directory=/srv fstype=xfs',
    ];
    const design = importedCluster({ 'r0.res': null, 'crm.txt': statements.join('\n') });
    expect(improve(design, { survives: ['switch'] })).toMatchObject({
      isMet: false,
      limits: [expect.stringContaining('switches are unknown')],
    });
  });

  test('names the longest phase of the RTO, and adds no hardware that does not help', () => {
    const { steps, limits } = improve(
      change(() => designOf('postgresql-drbd'), { 'address-alice-client': { linkType: 'bond' } })(),
      { maxRtoSeconds: 5 },
    );
    expect(limits).toEqual([expect.stringContaining('The longest phase is')]);
    expect(steps.every(({ after }) => after.worstRtoSeconds! < 61)).toBe(true);
  });
});

test('an unknown worst RTO is explained', () => {
  expect(improve(designOf('groupware'), { maxDowntimeMinutes: 10_000 }).warnings).toContainEqual(
    expect.stringContaining('The worst RTO is unknown because /export/archive has no RTO.'),
  );
});

test('an empty or a very large design is refused', () => {
  const large = sideBySide(
    Array.from({ length: 12 }, () => designOf('drbd-single-primary')),
    false,
  );
  expect(improveDesign(large, { maxRtoSeconds: 1 })).toEqual({
    ok: false,
    error: expect.stringContaining('limited to 150'),
  });
  expect(improveDesign(engine.newDesign(''), { maxRtoSeconds: 1 })).toMatchObject({ ok: false });
});

test('the API uses the stored goal, and refuses an invalid one', () => {
  const design = api.load(printDesign({ ...designOf('postgresql-drbd'), goal: { maxDowntimeMinutes: 30 } }));
  const { isMet, design: improved } = api.improve(design);
  const warnings = (one: api.Design) => api.check(one).filter(({ ruleId }) => ruleId === 'common/goal-not-met');
  expect([isMet, warnings(design).length, warnings(improved).length]).toEqual([true, 1, 0]);
  for (const goal of [{}, { maxRtoSeconds: -1 }]) expect(() => api.improve(design, goal)).toThrow(/goal/);
});

import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { mainSubjects } from '../../src/core/resilience/reportRows.ts';
import { findShortfalls } from '../../src/core/resilience/shortfalls.ts';
import { diffFindings } from '../../src/core/rules/diffFindings.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { addedMaterials, billOfMaterials } from '../../src/engine/resilience/billOfMaterials.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { remediesOf } from '../../src/improve/remediesOf.ts';
import { FailureDomain, failedWith, Site } from '../../src/kinds/common/index.ts';
import { documentOf, textOf } from '../support/documentOf.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { change, extend, type Changes } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';

const [ALICE, BOB] = ['address-alice-client', 'address-bob-client'];
const SWITCHES = { 'network-client': { domainIds: ['a', 'b'] } };

/** A DRBD pair, with the switches a and b, a power feed and two sites that nothing uses yet. */
function pair(changes: Changes): Design {
  const base = extend(
    () => designOf('postgresql-drbd'),
    (build) => {
      for (const id of ['a', 'b']) build.add(FailureDomain, id, id, { sort: 'switch' });
      build.add(FailureDomain, 'feed', 'feed', { sort: 'power-feed' });
      for (const id of ['north', 'south']) build.add(Site, id, id, { scale: 'site' });
    },
  );
  return change(base, changes)();
}

const indexOf = (design: Design) => engine.analyze(design).index;
const reportOf = (design: Design) => analyzeResilience(engine.analyze(design));
const linksLostWith = (id: string, design: Design) =>
  [ALICE, BOB].filter((one) => failedWith(id, indexOf(design)).has(one));

function apply(design: Design, remedyId: string): Design {
  const remedy = remediesOf(design).find(({ id }) => id.startsWith(remedyId));
  return remedy!.edit(design, sequentialIds(design.elements));
}

describe('a single port', () => {
  test('fails with the first switch of its network, which is a single point of failure', () => {
    const design = pair(SWITCHES);
    const report = reportOf(design);
    expect([linksLostWith('a', design), linksLostWith('b', design)]).toEqual([[ALICE, BOB], []]);
    expect(report.services[0]!.singlePointsOfFailure).toContain('a');
    expect(findShortfalls({ survives: ['switch'] }, report)).not.toEqual([]);
    expect(report.components.find(({ id }) => id === 'network-client')!.remark).not.toContain('redundant');
    expect(engine.analyze(design).findings).toContainEqual(
      expect.objectContaining({ ruleId: 'common/single-point-of-failure', elementId: 'a' }),
    );
  });

  test('gains nothing from a second switch', () => {
    const [one, two] = [['a'], ['a', 'b']].map(
      (domainIds) => reportOf(pair({ 'network-client': { domainIds } })).services[0]!.unavailability!,
    );
    expect(two! / one!).toBeCloseTo(1, 2);
  });

  test('uses its own switch, and only the first of several', () => {
    const design = pair({ ...SWITCHES, [ALICE]: { domainIds: ['a', 'b'] }, [BOB]: { domainIds: ['b'] } });
    expect([linksLostWith('a', design), linksLostWith('b', design)]).toEqual([[ALICE], [BOB]]);
  });

  test('uses the switch at the site of its server', () => {
    const [north, south] = [{ siteId: 'north' }, { siteId: 'south' }];
    const design = pair({ ...SWITCHES, a: north, b: south, 'server-alice': north, 'server-bob': south });
    expect([linksLostWith('a', design), linksLostWith('b', design)]).toEqual([[ALICE], [BOB]]);
  });

  test('is not made redundant by a VLAN that is marked as a bond', () => {
    const design = pair({ ...SWITCHES, [ALICE]: { linkType: 'bond', sharesLinkWithId: 'address-alice-ring' } });
    expect(linksLostWith('a', design)).toContain(ALICE);
  });
});

describe('a remedy', () => {
  test('adds switches together with the ports that reach them', () => {
    const design = designOf('postgresql-drbd');
    const after = apply(design, 'switches network-client');
    expect(addedMaterials(indexOf(design), indexOf(after))).toEqual(['2 × Network port', '2 × Switch']);
    for (const { id } of elementsOf(after, 'failure-domain')) expect(linksLostWith(id, after)).toEqual([]);
  });

  test('cables the second port of a bond to the other switch', () => {
    const after = apply(pair({ ...SWITCHES, [BOB]: { domainIds: ['b'] } }), 'bond network-client');
    expect([linksLostWith('a', after), linksLostWith('b', after)]).toEqual([[], []]);
  });

  test('bonds the port below a VLAN', () => {
    const design = pair({ [ALICE]: { sharesLinkWithId: 'address-alice-ring' } });
    expect(addedMaterials(indexOf(design), indexOf(apply(design, 'bond network-client')))).toEqual([
      '2 × Network port',
    ]);
  });

  test('puts a second switch in the location of the first', () => {
    const after = apply(
      pair({ 'network-client': { domainIds: ['a'] }, a: { siteId: 'north' } }),
      'switches network-client',
    );
    expect(failedWith('north', indexOf(after))).toContain('network-client');
  });

  test.each(['witness', 'replica'])('gives its new server the power and the switch of the others: %s', (id) => {
    const [power, cable] = [{ domainIds: ['feed'] }, { domainIds: ['a'] }];
    const design = pair({ 'server-alice': power, 'server-bob': power, [ALICE]: cable, [BOB]: cable });
    const after = apply(design, id);
    const server = elementsOf(after, 'server').find((one) => !design.elements[one.id]);
    const link = elementsOf(after, 'address').find(
      (one) => one.serverId === server.id && one.networkId === 'network-client',
    );
    expect(failedWith('feed', indexOf(after))).toContain(server.id);
    expect(failedWith('a', indexOf(after))).toContain(link.id);
  });

  test('lists a feed for a server at a new site', () => {
    const design = pair({
      'server-alice': { siteId: 'north', domainIds: ['feed'] },
      'server-bob': { siteId: 'south' },
    });
    expect(addedMaterials(indexOf(design), indexOf(apply(design, 'witness')))).toContain('1 × Power feed');
  });

  test('adds power supplies with a second feed, but not to a server that one PDU fences', () => {
    const design = pair({ 'server-alice': { domainIds: ['feed'] } });
    expect(addedMaterials(indexOf(design), indexOf(apply(design, 'feed')))).toContain('1 × Redundant power supply');
    const fenced = change(() => design, { 'fence-alice': { agent: 'fence_apc_snmp' } })();
    expect(remediesOf(fenced).map(({ id }) => id)).not.toContain('feed feed');
  });
});

describe('the Kolab example, improved to 30 minutes a year', () => {
  const start = designOf('groupware');
  const result = improveDesign(start, { maxDowntimeMinutes: 30 });
  if (!result.ok) throw new Error(result.error);
  const { design, isMet } = result.value;
  const report = reportOf(design);

  test('has a bond for each link to a redundant pair of switches, and the ports for it', () => {
    const switched = elementsOf(design, 'network').filter(({ domainIds }) => domainIds?.length === 2);
    const links = elementsOf(design, 'address').filter(({ networkId }) => switched.some(({ id }) => id === networkId));
    const portsOf = (one: Design) =>
      billOfMaterials(indexOf(one)).find(({ item }) => item === 'Network port')!.quantity;
    expect([isMet, switched.length]).toEqual([true, 2]);
    expect(new Set(links.map(({ linkType }) => linkType))).toEqual(new Set(['bond']));
    expect(portsOf(design)).toBe(portsOf(start) + links.length);
    const classes = mainSubjects(report).flatMap(({ singlePointsOfFailure }) =>
      singlePointsOfFailure.map((id) => report.components.find((one) => one.id === id)!.class),
    );
    expect(classes.filter((one) => one === 'link' || one === 'switch')).toEqual([]);
  });

  test('has a document that states what the verdict leaves out, with the remark on redundant switches', async () => {
    const document = await documentOf(design, { report });
    const summary = textOf(document, 'Summary');
    expect(summary).toContain('The goal is met:');
    expect(summary).toMatch(
      /With the loss of a site, it is 170 min.*leaves out the clients.*Archive of \w+ with \d+ min/,
    );
    expect(summary).toContain('client network (only a fault of the whole network; its switches are redundant)');
    expect(textOf(document)).toMatch(/leave out planned maintenance.*whole bond or switched network/);
    expect(textOf(document)).toMatch(
      /Name \| client network \| replication network \| .*storage network.*\nalice \| 192.0.2.31† \| 10.1.1.31† \| .*10.9.1.31†/,
    );
  });
});

test.each([
  ['san/single-switch', { 'san-switch-b': null }],
  ['san/paths-share-component', { 'san-path-1-2': { switchId: 'san-switch-a' } }],
])('an edit that causes %s does not resolve the single point of failure of the array', (ruleId, changes) => {
  const [before, after] = [designOf('san'), change(() => designOf('san'), changes)()];
  const { gone, come } = diffFindings(engine.analyze(before).findings, engine.analyze(after).findings);
  expect(come.map((one) => one.ruleId)).toContain(ruleId);
  expect(gone.map(({ elementId }) => elementId)).not.toContain('san-array');
});

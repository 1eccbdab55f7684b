import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findShortfalls } from '../../src/core/resilience/shortfalls.ts';
import { eventOfComponent } from '../../src/core/simulation/isolations.ts';
import { engine } from '../../src/engine/engine.ts';
import { listConnections } from '../../src/engine/listConnections.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { improveDesign } from '../../src/improve/improveDesign.ts';
import { connectionRows } from '../../src/formats/connectionTable.ts';
import { documentOf, rowsOf } from '../support/documentOf.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { startEditor } from '../support/editor.ts';
import { failsWith, tierDesign, tierModels } from '../support/tierDesigns.ts';

const reportOf = (design, order = 1) => analyzeResilience(engine.analyze(design), order);
const rowOf = (report, id) => report.services.find((service) => service.id === id);
const effectOf = (row, id) => row.failures.find(({ elementId }) => elementId === id);

describe('the web application', () => {
  const design = designOf('web-application');
  const report = reportOf(design);
  const users = rowOf(report, 'box-users');

  test('serves its users without a web server or a database node, but not without the NAS', () => {
    expect(effectOf(users, 'server-web2')).toMatchObject({ status: 'degraded', interruptionSeconds: 3 });
    expect(effectOf(users, 'server-db1').interruptionSeconds).toBe(rowOf(report, 'service-postgresql').rtoSeconds);
    expect(effectOf(users, 'filer').status).toBe('unavailable');
    expect(users.singlePointsOfFailure.filter((id) => /^(server|disk|box)/.test(id))).toEqual(['box-firewall']);
  });

  test('meets a goal that its single members miss', () => {
    expect(rowOf(report, 'service-web1')).toMatchObject({ role: 'member' });
    expect(findShortfalls({ survives: ['server'] }, report)).toEqual([]);
  });

  test('counts a stated availability, and assumes one for a box without it', () => {
    const without = reportOf(
      change(() => designOf('web-application'), { 'box-firewall': { availabilityPercent: undefined } })(),
    );
    const added = rowOf(without, 'box-users').staticUnavailability - users.staticUnavailability;
    expect(added).toBeCloseTo(8 / 8_768 - 0.00005, 6);
    expect(without.warnings.join()).toContain('No availability is stated for Firewall');
    expect(report.warnings).toEqual([
      'Replication and load balancing within Load balancers and Web tier are assumed. Quorate does not configure them.',
    ]);
  });

  test('logs and marks the broken path', () => {
    const analysis = engine.analyze(design, [eventOfComponent('filer')]);
    expect(JSON.stringify(analysis.simulation)).toContain(
      'The broken path is Users → Firewall → Load balancers → Web tier.',
    );
    const { status } = engine.draw(analysis);
    const marked = [...status].flatMap(([id, { outage }]) => (outage && !id.startsWith('service') ? id : []));
    expect(marked.sort()).toEqual([
      'box-firewall',
      'box-users',
      ...[1, 2, 3].map((n) => `mount-web${n}-srv-files`),
      'tier-lb',
      'tier-web',
    ]);
  });

  test('lists its connections, and in the document the ports to open', async () => {
    expect(rowsOf(await documentOf(design, { report }), 'Ports')).toEqual(
      expect.arrayContaining([
        ['db1 and db2', '192.0.2.0/24†, web1, web2 and web3', 'TCP 5432 (PostgreSQL)'],
        ['db1 and db2', 'the same hosts', expect.stringMatching(/UDP 5405 \(Corosync.*TCP 7788 \(DRBD/)],
        ['10.9.1.41†', 'web1, web2 and web3', '2049 (/export/files on NAS)'],
      ]),
    );
    expect(connectionRows(listConnections(engine.kinds, engine.analyze(design).index))).toEqual(
      expect.arrayContaining([
        ['Load balancers', 'Web tier', '192.0.2.51, 192.0.2.52, 192.0.2.53', '80, 443'],
        ['Web tier', 'PostgreSQL', '192.0.2.10', '5432'],
        ['web1, web2, web3', '/export/files on NAS', '10.9.1.41', '2049'],
        ['Users', 'Firewall', 'not specified', 'not specified'],
      ]),
    );
    expect(listConnections(engine.kinds, engine.analyze(engine.newDesign('Empty')).index)).toEqual([]);
  });
});

test('users lose their mail with both disks of the mail store', () => {
  const { scenarios } = rowOf(reportOf(designOf('kolab-tiers'), 2), 'box-users');
  const disks = scenarios.find(({ elementIds }) => elementIds.every((id) => id.endsWith('-mail')));
  expect(disks).toMatchObject({ status: 'data-lost' });
});

test('mail is down without LDAP in a template', () => {
  const report = reportOf(designOf('drbd-cross-link'), 2);
  const keys = (id) => rowOf(report, id).cutSets.map((ids) => ids.join());
  expect(keys('service-ldap')).toContain('disk-alice-ldap,disk-bob-ldap');
  expect(keys('service-imap')).toContain('disk-alice-ldap,disk-bob-ldap');
});

test('a chain that goes on only as a plain arrow is named', () => {
  const editor = startEditor(designOf('web-application'));
  editor.act('Firewall', 'plain-needs-tier-lb');
  expect(reportOf(editor.design).warnings.join()).toContain(
    'The arrow from Firewall to Load balancers is not a dependency',
  );
});

test('improve adds a second web server for the users', () => {
  const editor = startEditor();
  editor.drop('service-nginx', editor.drop('server').name);
  editor.drop('box-users');
  editor.link('Users', 'nginx');
  const { steps } = improveDesign(editor.design, { survives: ['server'] }).value;
  expect(steps.map(({ label }) => label)).toEqual(['Add a second server like nginx, as a tier']);
});

test('tiers agree with a truth table of their servers and boxes', async () => {
  await fc.assert(
    fc.property(tierModels, (model) => {
      const { design, causes } = tierDesign(model);
      // The table has no implied networks and links.
      const report = reportOf({ ...design, assumptions: { networkMtbfHours: 0, linkMtbfHours: 0 } }, 3);
      const users = rowOf(report, 'box-users');
      const subsets = Array.from({ length: 2 ** causes.length }, (_, bits) =>
        causes.filter((_id, at) => bits & (1 << at)),
      );
      const fails = (ids) => failsWith(model, new Set(ids));
      const minimal = subsets.filter((ids) => fails(ids) && ids.every((id) => !fails(ids.filter((one) => one !== id))));
      const keys = (sets) => sets.map((ids) => ids.toSorted().join()).sort();
      const found = users.cutSets.filter((ids) => ids.every((id) => causes.includes(id)));
      expect(keys(found)).toEqual(keys(minimal.filter(({ length }) => length <= 3)));
      const down = (id) => report.components.find((one) => one.id === id)?.unavailability ?? 0.5;
      const exact = subsets
        .filter(fails)
        .reduce((sum, ids) => sum + causes.reduce((p, id) => p * (ids.includes(id) ? down(id) : 1 - down(id)), 1), 0);
      expect(Math.abs(exact - users.staticUnavailability)).toBeLessThanOrEqual(users.truncationBound + 1e-12);
    }),
    { numRuns: 25 },
  );
});

test('a single server on the way from the users is a finding', () => {
  const design = change(() => designOf('web-application'), { 'server-lb2': null })();
  const finding = engine.analyze(design).findings.find(({ elementId }) => elementId === 'server-lb1');
  expect(finding).toMatchObject({
    ruleId: 'common/single-point-of-failure',
    message: 'A failure of lb1 takes down Users.',
  });
});

describe('a cut between two sites', () => {
  /** Four database servers, two at each site, as a tier for the users. */
  function twoSites(needs) {
    const editor = startEditor();
    const sites = [editor.drop('site'), editor.drop('site')];
    editor.drop('tier');
    editor.drop('service-database', 'Tier');
    for (let count = 1; count < 4; count += 1) editor.drop('server', 'Database tier');
    editor.all('server').forEach(({ name }, at) => editor.move(name, sites[at % 2].name));
    editor.fill('Database tier', 'needs', needs);
    editor.drop('box-users');
    return { editor, cut: `isolate:${sites[0].id}:${sites[1].id}` };
  }
  const statusAfter = ({ editor, cut }) =>
    effectOf(
      reportOf(editor.design).services.find(({ role }) => role === 'users'),
      cut,
    ).status;

  test.each([
    ['majority', 'unavailable'],
    ['one', 'available'],
  ])('leaves a tier that needs %s %s', (needs, status) => {
    const sketch = twoSites(needs);
    sketch.editor.link('Users', 'Database tier');
    expect(statusAfter(sketch)).toBe(status);
  });

  test('breaks a dependency across it', () => {
    const sketch = twoSites('one');
    const { editor } = sketch;
    editor.drop('service-nginx', 'database1');
    editor.fill('nginx', 'callsIds', [editor.find('Database #2').id]);
    editor.link('Users', 'nginx');
    expect(statusAfter(sketch)).toBe('unavailable');
  });

  test('is survived with the member at a third site that improve adds', () => {
    const sketch = twoSites('majority');
    sketch.editor.link('Users', 'Database tier');
    const { steps, isMet, design } = improveDesign(sketch.editor.design, { survives: ['site'] }).value;
    expect([isMet, ...steps.map(({ label }) => label)]).toEqual([true, 'Add a server at a new site to Database tier']);
    expect(statusAfter({ ...sketch, editor: { design } })).not.toBe('unavailable');
  });
});

import { describe, expect, test } from 'vitest';
import { patchElement } from '../../src/core/edits/edit.ts';
import { markEntered } from '../../src/core/edits/valueOrigins.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { REMEDIES } from '../../src/core/resilience/risks.ts';
import { engine } from '../../src/engine/engine.ts';
import { analyzeResilience } from '../../src/engine/resilience/analyzeResilience.ts';
import { figuresOf } from '../../src/formats/printers/parts.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { change } from '../rules/designs.ts';
import { designOf } from '../support/designOf.ts';
import { documentOf, rowsOf, textOf } from '../support/documentOf.ts';

const PAIR = 'drbd-single-primary';
const FAILURES = 'Single failures';
const summaryOf = async (...args: Parameters<typeof documentOf>) => textOf(await documentOf(...args), 'Summary');

describe('the summary', () => {
  test('says what the design is, what it survives and what it does not', async () => {
    const document = await documentOf({ ...designOf('drbd-two-sites'), goal: { maxDowntimeMinutes: 30 } });
    const summary = textOf(document, 'Summary');
    expect(summary).toMatch(/^The design runs LDAP, Database, IMAP and SMTP on 3 servers.*North, South and East/);
    expect(summary).toMatch(/It survives the failure of any one server, server disk, site.*longest pause is 148 s/);
    expect(summary).toMatch(/It does not survive .*: client network; client link of alice\./);
    expect(summary).toMatch(/71 min per year.*99\.98\d%.*site, it is 72 min[^]*The goal is not met: at most 30 min/);
    expect(document.sections[0]!.blocks.filter(({ type }) => type === 'figure')).toHaveLength(1);
    expect(rowsOf(document, 'The largest causes')).toEqual([
      ['client network', '53 min', 'Connect the network through two switches, and each server to both with a bond.'],
      ['client link of alice', '11 min', 'Connect the server with a bond of two ports.'],
      ['alice', expect.any(String), expect.stringContaining('failover')],
    ]);
  });

  test('qualifies the verdict if pairs were not searched, and starts with an error', async () => {
    const design = { ...designOf('postgresql-drbd'), goal: { maxDowntimeMinutes: 100 } };
    expect(await summaryOf(design)).toContain('The goal is met:');
    const report = analyzeResilience(engine.simulate(design), 1);
    expect(await summaryOf(design, { report })).toContain('met for single failures');
    const broken = await documentOf(patchElement(design, elementsOf(design, 'cluster')[0].id, { fencing: 'off' }));
    expect(textOf(broken, 'Summary')).toMatch(/^This design has (an error|errors)\.[^]*not met/);
    expect(textOf(broken)).toContain('Fencing is off');
  });

  test('names an accepted error before the figures', async () => {
    const design = change(PAIR, { 'drbd-kolab': { resourceName: 'all' } })();
    const { ruleId, elementId } = engine.analyze(design).findings[0]!;
    const waivers = { [waiverKey(ruleId, elementId)]: { ruleId, elementId, reason: 'A test.' } };
    expect(await summaryOf({ ...design, waivers })).toMatch(/^Accepted errors: “.*may not hold/);
  });

  test('names a failure that stops only clients, and the benefit of a recovery site', async () => {
    expect(await summaryOf('ha-nfs')).toMatch(
      /A client of the storage \(Web\) .*\nIt does not survive .*client network/,
    );
    expect(await summaryOf('drbd-recovery-site')).toMatch(
      /Production, an operator can switch[^]*56 min \(59 min with site loss/,
    );
  });
});

describe('the failures', () => {
  test('share a row if their effects are the same', async () => {
    expect(rowsOf(await documentOf(PAIR), FAILURES).slice(0, 3)).toEqual([
      [
        'client network; client link of alice',
        'Outage of all services.',
        'until it is repaired (about 4\u00a0h)',
        'none',
      ],
      ['Data Disk of alice', 'Pause of all services.', '101 s', 'none'],
      ['alice; OS Disk of alice; isolation of alice', 'Pause of all services.', '83 s', 'none'],
    ]);
  });

  test.each([
    ['asynchronous replication', change(PAIR, { 'drbd-kolab': { protocol: 'A' } }), /^alice;/, /protocol A/],
    ['a standby', () => designOf('drbd-recovery-site'), /^Production/, /^if an operator switches, the last 5 s$/],
    [
      'a service on its OS disk',
      change(PAIR, { 'service-ldap': { dataPath: '/var/lib/x', standbyIds: [] } }),
      /^OS Disk of alice/,
      /^all since the last backup$/,
    ],
    ['a single array', () => designOf('san'), /^SAN Array/, /last backup, if its disks are destroyed/],
  ])('put data at risk with %s', async (_, design, failure, risk) => {
    expect(rowsOf(await documentOf(design()), FAILURES).find(([name]) => failure.test(name!))![3]).toMatch(risk);
  });

  test('offer no switch to a standby that clients cannot reach, and count the standby as redundancy', async () => {
    const design = designOf('drbd-recovery-site');
    const document = await documentOf({ ...design, views: [] });
    const effectOf = (name: RegExp) => rowsOf(document, FAILURES).find(([failure]) => name.test(failure!))![1];
    expect(effectOf(/^client network/)).toBe('Outage of PostgreSQL.');
    expect(effectOf(/; Recovery;/)).toBe('No interruption, but less redundancy.');
    expect(textOf(document)).toMatch(/Example: Production.*\n.*An operator promotes charlie/);
  });

  test('have an example, which a given scenario replaces', async () => {
    expect(textOf(await documentOf(PAIR))).toMatch(/Example: alice fails\n.*bob fences alice.*\n.*83 s.*stay on bob/);
    const document = await documentOf(PAIR, { events: [{ type: 'fail', elementId: 'server-bob' }] });
    expect(textOf(document)).toMatch(/Example: bob fails\n.*alice fences bob/);
    expect(figuresOf(document).at(-1)!.svg).toContain('Scenario: bob fails');
  });
});

test('services that run together keep their own dependencies', async () => {
  expect(textOf(await documentOf('drbd-dual-primary'))).toContain(
    'IMAP and SMTP depend on LDAP. Web depends on LDAP and Database.',
  );
});

test('the tables have the hosts with their sites, and the hardware', async () => {
  const document = await documentOf('drbd-two-sites');
  expect(rowsOf(document, 'Hosts').map((row) => row.slice(0, 3))).toEqual([
    ['alice', 'alice†', 'North'],
    ['bob', 'bob†', 'South'],
    ['witness', 'witness†', 'East'],
  ]);
  expect(rowsOf(document, 'What to buy')).toEqual(
    expect.arrayContaining([
      [
        'Server',
        '2',
        'alice (North); bob (South)',
        '1 data disk of 500 GiB†, 1 OS disk of 20 GiB†, 3 network ports, BMC with IPMI, hardware watchdog',
      ],
      ['Server', '1', 'witness (East)', '1 OS disk of 20 GiB†, 2 network ports'],
    ]),
  );
});

test('a value that the author has entered is not marked as an example', async () => {
  const design = designOf(PAIR);
  const { id } = elementsOf(design, 'address').find(({ ip }) => ip === '192.0.2.31');
  const document = await documentOf(
    markEntered(engine.analyze(design).index.catalog, design, [{ elementId: id, field: 'ip' }]),
  );
  expect(
    rowsOf(document, 'Addresses')
      .slice(0, 2)
      .map((row) => row[1]),
  ).toEqual(['192.0.2.31', '192.0.2.32†']);
});

test('each note appears once, with its element, and an accepted risk with its reason', async () => {
  const noted = change(PAIR, { 'drbd-kolab': { note: 'Bought in spring.' }, 'server-bob': { note: 'On loan.' } })();
  const { ruleId, elementId } = engine
    .analyze(noted)
    .findings.find((one) => one.ruleId === 'drbd/single-replication-path')!;
  const waivers = { [waiverKey(ruleId, elementId)]: { ruleId, elementId, reason: 'One cable is enough.' } };
  const document = await documentOf({ ...noted, note: 'For the head office.', waivers });
  const text = textOf(document);
  expect(text).toMatch(/DRBD resource kolab: .*\nNote: Bought in spring\./);
  expect(text).toMatch(/bob \(Server\): On loan\./);
  expect(text).toMatch(/Accepted risks\nSingle replication link\. .*Accepted because: One cable is enough\./);
  const all =
    text +
    figuresOf(document)
      .map(({ svg }) => svg)
      .join('');
  for (const words of ['in spring', 'On loan', 'head office']) expect(all.split(words)).toHaveLength(2);
  expect(all).not.toContain('[1]');
});

test('the design chooses the sections, and the appendix is off by default', async () => {
  const titlesOf = async (document: Design['document'] = {}) =>
    (await documentOf({ ...designOf(PAIR), document })).sections.map(({ title }) => title);
  expect(await titlesOf()).toHaveLength(5);
  expect(await titlesOf({ sections: ['appendix', 'summary'] })).toEqual(['Summary', 'Appendix: all failures']);
  const { sections } = await documentOf({ ...designOf(PAIR), document: { sections: ['design', 'appendix'] } });
  expect(sections[0]!.blocks[0]!.type).toBe('figure');
  expect(sections[1]).toMatchObject({
    startsPage: true,
    blocks: expect.arrayContaining([{ type: 'heading', text: 'Minimal cut sets' }]),
  });
});

test('what has changed follows the summary', async () => {
  const changes = { earlier: { design: designOf(PAIR), isConfig: false }, downtime: ['It rises.'] };
  const document = await documentOf(change(PAIR, { 'drbd-kolab': { protocol: 'A' } })(), { changes });
  expect(document.sections[1]!.title).toBe('What has changed');
  expect(textOf(document, 'What has changed')).toMatch(/Protocol[^]*It rises\.\nWhat is added, removed and changed/i);
});

test('no risk addresses the user of the editor', () => {
  const texts = [...engine.rules.flatMap(({ risk }) => risk ?? []), ...Object.values(REMEDIES)];
  expect(texts.length).toBeGreaterThan(50);
  expect(
    texts.filter((text) => /“|waive|palette|menu|\btab\b|click|inspector|import|finding|simulate/i.test(text)),
  ).toEqual([]);
});

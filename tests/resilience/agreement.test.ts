import { describe, expect, test } from 'vitest';
import { compareResilience } from '#api/compareResilience.ts';
import { simulateDesign } from '#api/simulateDesign.ts';
import { waiverKey } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { analyzeResilience } from '#engine/resilience/analyzeResilience.ts';
import { figureOf } from '#figures/figure.ts';
import { printDocumentText } from '#formats/printers/printText.ts';
import { improvementBlocks } from '#formats/resilience/improvementBlocks.ts';
import { improveDesign } from '#improve/improveDesign.ts';
import { change } from '../rules/designs.ts';
import { RECOVERY } from '../sites/designs.ts';
import { caseDesign } from '../support/caseDesigns.ts';
import { comparisonOf, documentOf, textOf as textIn } from '../support/documentOf.ts';

const FILESYSTEM = 'filesystem-drbd-data-volume-0';
const reportOf = (design) => analyzeResilience(engine.simulate(design), 1);
const textOf = (sections) => printDocumentText('', sections).replace(/\s+/g, ' ');
const minutes = (share) => Math.round(share * 525_600);

describe('XFS on dual-primary', () => {
  const design = change('drbd-dual-primary', { [FILESYSTEM]: { fsType: 'xfs' } })();
  const report = reportOf(design);

  test('has corrupted data in the simulation, and no figures', () => {
    expect(simulateDesign(design, {}).report).toMatch(
      /^Findings\n.*not a cluster filesystem[^]*IMAP, SMTP and Web are unusable on bob/,
    );
    for (const service of report.services)
      expect(service).toMatchObject({ status: 'data-lost', availability: null, rtoSeconds: null, rpoSeconds: null });
  });

  test('is named before the figures of a comparison, a review and an improvement', async () => {
    const compared = comparisonOf([design, design], compareResilience([design, design], 1));
    const improvement = improveDesign(design, { maxRpoSeconds: 0 }).value;
    for (const [text, figure] of [
      [textOf([{ title: '', blocks: compared }]), 'Downtime per year'],
      [textIn(await documentOf(design, { report }), 'Summary').replace(/\s+/g, ' '), 'Not working'],
      [textOf([{ title: '', blocks: improvementBlocks(improvement) }]), 'The goal is'],
    ])
      expect(text).toMatch(new RegExp(`not a cluster filesystem.*${figure}`));
  });

  test('is in the figure of a scenario', () => {
    const events = [{ type: 'fail', elementId: 'server-alice' }];
    const { warnings, diagram } = figureOf(engine, design, { ...design.view, hiddenLayers: [] }, { events });
    expect(warnings.join()).toContain('The data is corrupted');
    const words = diagram.cards.cards.flatMap(({ rows }) => rows).map(({ state }) => state.word);
    expect([words.includes('corrupted'), words.includes('running')]).toEqual([true, false]);
  });

  test('is the same once it is waived', () => {
    const waivers = report.defects.map(({ ruleId, elementId }) => [
      waiverKey(ruleId, elementId),
      { ruleId, elementId, reason: 'Test' },
    ]);
    const waived = reportOf({ ...design, waivers: Object.fromEntries(waivers) });
    expect([waived.services, waived.warnings]).toEqual([report.services, report.warnings]);
  });
});

test('a cluster without any fence device starts nothing, as with Pacemaker', () => {
  const fences = engine.analyze(change('drbd-single-primary', {})()).index.all({ type: 'fence-device' });
  const without = (some) =>
    reportOf(change('drbd-single-primary', Object.fromEntries(some.map(({ id }) => [id, null])))());
  expect(without(fences).services[0].status).toBe('unavailable');
  expect(without(fences.slice(0, 1)).services[0].status).toBe('available');
});

test('a value that is not entered yet is no defect', () => {
  const design = change('drbd-single-primary', { 'address-alice-replication': { ip: '' } })();
  expect(engine.analyze(design).findings.some(({ isMissingValue }) => isMissingValue)).toBe(true);
  expect(reportOf(design).defects).toEqual([]);
});

test('a takeover shortens an outage to its stated time, unless it fails', () => {
  const { services, assumptions } = reportOf(RECOVERY());
  const [own] = services;
  const covered = own.failures.filter(({ takeoverSeconds }) => takeoverSeconds === 1_800);
  expect(covered.map(({ elementId }) => elementId)).toEqual(['address-alice-client', 'site-production']);
  const gainOf = (name) => {
    const [mtbf, mttr] = [assumptions[`${name}MtbfHours`], assumptions[`${name}MttrHours`]];
    return (0.99 * (mttr - 0.5)) / (mtbf + mttr);
  };
  expect(minutes(own.unavailability - own.unavailabilityWithTakeover)).toBe(minutes(gainOf('link')));
  expect(minutes(own.unavailabilityWithSiteLoss - own.unavailabilityWithSiteLossAndTakeover)).toBe(
    minutes(gainOf('site') + gainOf('link')),
  );
});

describe('the cases of agreement', () => {
  test.each([
    ['log-without-copy', 'Production', 'stops', null, null, /also needs fs-wal, which has no standby/],
    ['standby-needs-production', 'production', 'stops', null, null, /cannot work without ldap/],
    ['slow-link', 'Production', 'takeover', 1_800, null, /provides only 100 Mbit/],
    ['small-copy', 'Production', 'stops', null, null, /smaller disk/],
    ['mutual-standby', 'production', 'takeover', 1_200, 60, /^$/],
    ['unfenced-site', 'North', 'stops', null, 0, /may still be running/],
    ['unfenced-site', 'South', 'continues', 102.5, 0, /^$/],
  ])('%s after the loss of %s', (name, siteName, outcome, rtoSeconds, rpoSeconds, why) => {
    const row = reportOf(caseDesign(`agreement/other-${name}`)).siteLosses.find((one) => one.siteName === siteName);
    expect(row).toMatchObject({ outcome, rtoSeconds, rpoSeconds });
    expect(Object.values(row.reasons).join(' ')).toMatch(why);
  });

  test('a recovery site adds no downtime, and the verdict gives its gain', async () => {
    const [plain, own] = compareResilience([caseDesign('trial/grommunio'), caseDesign('trial/recovery')], 1);
    expect(minutes(own.services[0].unavailability)).toBe(minutes(plain.services[0].unavailability));
    const document = await documentOf(caseDesign('trial/recovery'), { report: own });
    expect(textIn(document, 'Summary')).toMatch(
      /site, it is 200 min.*switches to the standby.* \(59 min with site loss\)/,
    );
    expect(textIn(document)).not.toContain('takes nodes in two');
  });
});

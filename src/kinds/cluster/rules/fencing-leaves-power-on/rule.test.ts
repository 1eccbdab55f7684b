import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { ipmiThenPduDesign, switchedPduDesign } from '#tests/support/fencingDesigns.ts';
import type { Design } from '#core/model/design.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { rule } from './rule.ts';

const reports = ['member-alice', 'member-bob'];
const onePdu = change(switchedPduDesign, { 'pdu-b': null });
const withoutLevels = change(switchedPduDesign, { 'pdu-a': { level: undefined }, 'pdu-b': { level: undefined } });
const afterIpmi = change(ipmiThenPduDesign, { 'pdu-b': { level: 3 } });
const twoOutlets = ['alice', 'bob'].map((name, at) => ({ targetId: `server-${name}`, plug: `${at + 1},${at + 5}` }));

ruleCases(rule, {
  bad: {
    'a PDU on one of two feeds': { design: onePdu, reports, message: /with pdu_a leaves it powered by Feed B\./ },
    'two PDUs without a level': { design: withoutLevels, reports },
    'two PDUs in two levels after IPMI': { design: afterIpmi, reports },
    'both PDUs on one feed': { design: change(switchedPduDesign, { 'pdu-b': { domainIds: ['feed-a'] } }), reports },
    'one outlet on an unspecified feed': { design: change(onePdu, { 'pdu-a': { domainIds: undefined } }), reports },
    'an agent by name': { design: change(onePdu, { 'pdu-a': { agent: 'other', agentName: 'fence_wti' } }), reports },
  },
  good: {
    'a PDU on each feed': switchedPduDesign,
    'two PDUs on unspecified feeds': change(switchedPduDesign, {
      'pdu-a': { domainIds: [] },
      'pdu-b': { domainIds: [] },
    }),
    'two outlets on unspecified feeds': change(onePdu, { 'pdu-a': { domainIds: undefined, plugs: twoOutlets } }),
    'a transfer switch on both feeds': change(onePdu, { 'pdu-a': { domainIds: ['feed-a', 'feed-b'] } }),
    'IPMI in the same level': change(ipmiThenPduDesign, { 'pdu-a': { level: 1 }, 'pdu-b': null }),
    'fencing is off': change(onePdu, { 'cluster-kolab': { fencing: 'off' } }),
  },
});

const findingsOf = (design: Design) => engine.analyze(design).findings.filter(({ ruleId }) => ruleId === rule.id);

test.each([
  [withoutLevels, 1],
  [afterIpmi, 2],
])('the alternative generates one level with both PDUs', (make, level) => {
  const fixed = findingsOf(make())[0]!.alternatives![0]!.edit(make(), () => 'unused');
  const cib = generator.configs(engine.analyze(fixed)).find(({ path }) => path.endsWith('cib.xml'))!;
  const levels = cib.lines.filter(({ text }) => text.includes('<fencing-level ') && text.includes('pdu'));
  expect(findingsOf(fixed)).toEqual([]);
  expect(levels).toHaveLength(2);
  for (const { text } of levels)
    expect(text).toMatch(new RegExp(`^(?=.*index="${level}").*devices="[^"]*pdu_a,[^"]*pdu_b"`));
});

test('the simulation fences with one PDU only after the other feed has failed', () => {
  const log = (...ids: string[]) =>
    engine
      .analyze(
        onePdu(),
        ids.map((elementId) => ({ type: 'fail', elementId })),
      )
      .simulation.steps.map(({ text }) => text);
  expect(log('server-alice')).toContain('alice cannot be fenced, so its resources do not fail over.');
  expect(log('feed-b', 'server-alice')).toContain('bob fences alice using pdu_a.');
});

test('the alternative needs a PDU on each feed, and a level of at most 9', () => {
  const labelsOf = (design: Design) => findingsOf(design)[0]!.alternatives!.map(({ label }) => label);
  const ipmiAt = (level: number) => change(afterIpmi, { 'fence-alice': { level }, 'fence-bob': { level } })();
  expect(labelsOf(onePdu())).toEqual([]);
  expect(labelsOf(ipmiAt(8))).toEqual(['Set the fencing level of pdu_a and pdu_b to 9']);
  expect(labelsOf(ipmiAt(9))).toEqual([]);
});

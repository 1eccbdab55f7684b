import { expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { patchElement } from '../../src/core/edits/edit.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { UNKNOWN_VALUE_RULE } from '../../src/core/model/unknownFields.ts';
import { defineRule } from '../../src/core/rules/rule.ts';
import { runSteps } from '../../src/core/steps.ts';
import { createChecker } from '../../src/engine/checkDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { Server } from '../../src/kinds/common/index.ts';
import { elementsOf, findingsOf } from '../import/findingsOf.ts';
import { importFiles } from '../import/runningCluster.ts';
import { designOf } from '../support/designOf.ts';

const mountFrom = (host: string): Design =>
  importFiles({ 'paste.txt': `${host}:/media /mnt/media glusterfs defaults,_netdev,x-systemd.automount 0 0\n` }).design;

test.each(['localhost', '127.0.0.1'])('a GlusterFS mount from %s makes the unnamed host of the file a peer', (host) => {
  const design = mountFrom(host);
  const [server, ...others] = elementsOf(design, 'server');
  expect([others, elementsOf(design, 'gluster-peer').map(({ serverId }) => serverId)]).toEqual([[], [server.id]]);
  expect(findingsOf(design).filter(({ severity }) => severity === 'error')).toEqual([]);
});

test('the simulation marks what it states about a volume that no file describes', () => {
  const lines = simulateDesign(mountFrom('localhost'), {}).report.split('\n');
  expect(lines.filter((line) => line.includes('one copy'))).toEqual([expect.stringMatching(/\(assumed\)$/)]);
  expect(lines).toContainEqual(expect.stringContaining('depend on placeholders'));
});

test('nothing is marked in a drawn design', () => {
  const { report, assumed } = simulateDesign(designOf('glusterfs'), {});
  expect([report.includes('(assumed)'), assumed]).toEqual([false, []]);
});

test('a new rule cannot judge a placeholder until the value is entered or accepted', () => {
  const rule = defineRule({
    id: 'common/host-name-short',
    title: 'Short hostname',
    severity: 'warning',
    remedy: 'Choose a longer name.',
    sources: [],
    appliesTo: [Server],
    check: ({ hostName }) => (hostName.length < 3 ? [{ message: 'The hostname is short.' }] : []),
  });
  const design = mountFrom('localhost');
  const [{ id }] = elementsOf(design, 'server');
  const waiver = { ruleId: UNKNOWN_VALUE_RULE, elementId: id, reason: 'Accepted.' };
  const designs = [
    design,
    patchElement(design, id, { hostName: 'a' }),
    { ...design, waivers: { [waiverKey(UNKNOWN_VALUE_RULE, id)]: waiver } },
  ];
  const reports = (one: Design) =>
    runSteps(createChecker([rule])(engine.analyze(one))).some(({ ruleId }) => ruleId === rule.id);
  expect(designs.map(reports)).toEqual([false, true, true]);
});

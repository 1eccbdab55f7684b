import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { patchElement } from '../../../src/core/edits/edit.ts';
import type { Design } from '../../../src/core/model/design.ts';
import { engine } from '../../../src/engine/engine.ts';
import { Cluster } from '../../../src/kinds/cluster/index.ts';
import { FloatingAddress, Service } from '../../../src/kinds/common/index.ts';
import { productionExamples } from '../../../src/templates/production/index.ts';
import { templateDesign } from '../../support/drbdVariants.ts';
import { everyNth, isFull, sample } from '../../support/full.ts';
import { removeFolder, writeConfigs } from '../bundleFolder.ts';
import { hasTools } from '../hasTools.ts';
import { appScores, nodeIds } from './appRoles.ts';
import { failuresOf, muchLater, runningAfter, runTimer, settle, type Outcome } from './failingCluster.ts';

/** Writes the bundle of a design. In its CIB, all nodes are online, the first is the DC, and nothing runs yet. */
function open(design: Design) {
  const analysis = engine.analyze(design);
  const folder = writeConfigs(design);
  onTestFinished(() => {
    removeFolder(folder);
  });
  const nodes = Object.entries(nodeIds(analysis));
  const states = nodes.map(([host, id]) => {
    const pairs = Object.entries(appScores(analysis)).flatMap(([name, { [host]: score }]) =>
      typeof score === 'number' ? `<nvpair id="status-${id}-${name}" name="${name}" value="${score}"/>` : [],
    );
    const attributes = `<instance_attributes id="status-${id}">${pairs.join('')}</instance_attributes>`;
    return `<node_state id="${id}" uname="${host}" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${id}">${attributes}</transient_attributes></node_state>`;
  });
  const [[dc, dcId]] = nodes;
  const cib = readFileSync(join(folder, 'cluster/cib.xml'), 'utf8')
    .replace('<status/>', `<status>${states.join('')}</status>`)
    // Other tests validate the CIB, which takes most of the time of each command.
    .replace(/validate-with="[^"]*"/, 'validate-with="none"')
    .replace('<cib ', `<cib have-quorum="1" dc-uuid="${dcId}" `);
  return { analysis, folder, dc, cib, start: (...broken: string[]) => settle(folder, { cib, broken }) };
}

const repaired = (outcome: Outcome): Outcome => ({ ...outcome, broken: [] });
const startsOf = ({ actions }: Outcome): string[] => [
  ...new Set(actions.flatMap((action) => (action.startsWith('start ') ? action.slice(6) : []))),
];

const designs = [...engine.templates, ...productionExamples]
  .map((template) => ({ id: template.id, design: engine.startFrom(template) }))
  .filter(({ design }) =>
    engine
      .analyze(design)
      .index.all(Cluster)
      .some(({ manager }) => manager !== 'drbd-reactor'),
  );

describe.skipIf(!hasTools('crm_simulate', 'cibadmin'))('the retry of failed starts', () => {
  // A start that Pacemaker never tries cannot fail, so each failure is one of the starts that the earlier ones lead to.
  test.for(sample(designs, everyNth(3)))(
    'moves no healthy service of $id and forgets no failure, after any two failed starts',
    { timeout: isFull ? 3_600_000 : 300_000 },
    async ({ design }, { annotate }) => {
      const { analysis, folder, dc, start } = open(design);
      const { index, managed } = analysis;
      /** A service is healthy if it runs, and so does the address of its group. */
      const healthy = (running: readonly string[]): string[] =>
        running.filter((place) => {
          const [id, host] = place.split('@');
          const resource = managed.find((one) => one.id === id);
          if (!resource || resource.isAuxiliary || resource.form.type === 'promotable') return false;
          const { form, elementIds } = resource;
          if (form.type !== 'member') return true;
          const group = managed.filter((one) => one.form.type === 'member' && one.form.group === form.group);
          const addresses = group.filter((one) => index.find(FloatingAddress, one.elementIds[0]));
          const isReachable = addresses.length === 0 || addresses.some((one) => running.includes(`${one.id}@${host}`));
          const hasService = group.some((one) => index.find(Service, one.elementIds[0]));
          return isReachable && (!hasService || index.find(Service, elementIds[0]) !== undefined);
        });
      const seen = new Set<string>();
      for (const first of sample(startsOf(await start()), everyNth(5, 3))) {
        const seconds = startsOf(await start(first)).filter((second) => second !== first);
        for (const second of sample(seconds, (_, at) => at === seconds.length - 1)) {
          const pair = [first, second].toSorted().join(' and ');
          if (seen.has(pair)) continue;
          seen.add(pair);
          const before = await start(first, second);
          const retried = await runTimer(folder, before, dc);
          const later = await muchLater(folder, retried);
          const stops = healthy(runningAfter(before)).filter((place) => retried.actions.includes(`stop ${place}`));
          expect.soft(stops, pair).toEqual([]);
          expect.soft(later.actions, pair).toEqual([]);
          expect.soft(failuresOf(later), pair).toEqual(expect.arrayContaining([...failuresOf(before)]));
        }
      }
      expect(seen.size).toBeGreaterThan(0);
      await annotate(`${seen.size} pairs`);
    },
  );

  test.each([
    ['nas', 'p_ldap'],
    ['nas', 'p_imap'],
    ['glusterfs', 'p_ldap'],
    ['san', 'p_fs_kolab'],
  ])('recovers %s and its redundancy when %s has failed on late storage', async (id, resource) => {
    const { folder, start } = open(templateDesign(id));
    const down = await start(`${resource}@kolab1`, `${resource}@kolab2`);
    const first = await runTimer(folder, repaired(down), 'kolab1', '+1 minute');
    const second = await runTimer(folder, first, 'kolab2', '+1 minute');
    const third = await runTimer(folder, second, 'kolab1', '+1 minute');
    const ids = (places: readonly string[]): string[] => places.map((place) => place.replace(/@.*/, ''));
    expect(ids(runningAfter(down, first, second, third))).toEqual(ids(runningAfter(await start())));
    expect([...second.actions, ...third.actions, ...failuresOf(third)]).toEqual([]);
  });

  test.each([
    ['was there long before', '-10 minutes', ['p_ldap@kolab1']],
    ['came just before the failure', '-30 seconds', ['p_ldap@kolab1']],
    ['is still missing', '', ['p_ldap@kolab1']],
    ['came after the failure', '+1 minute', []],
    ['came an hour after the failure', '+1 hour', []],
  ])('while the service runs elsewhere, on a node whose storage %s', async (_, arrival, failures) => {
    const { folder, start } = open(templateDesign('nas'));
    const after = await runTimer(folder, await start('p_ldap@kolab1'), 'kolab1', arrival);
    expect([after.actions, failuresOf(after)]).toEqual([[], failures]);
  });

  test('keeps a failure when the storage is mounted again', async () => {
    const { folder, start } = open(templateDesign('nas'));
    const seen = await runTimer(folder, await start('p_ldap@kolab1'), 'kolab1', '-10 minutes');
    const after = await runTimer(folder, seen, 'kolab1', '+1 minute');
    expect([after.actions, failuresOf(after)]).toEqual([[], ['p_ldap@kolab1']]);
  });

  test('does not take a mount that appears for a moment for the arrival of the storage', async () => {
    const { folder, start } = open(templateDesign('glusterfs'));
    const seen = await runTimer(folder, await start('p_ldap@kolab1'), 'kolab1', '-60 seconds', '-59 seconds');
    const after = await runTimer(folder, seen, 'kolab1', '+1 minute');
    expect([failuresOf(seen), after.actions, failuresOf(after)]).toEqual([['p_ldap@kolab1'], [], []]);
  });

  test('keeps a failure while the storage that came later is away again', async () => {
    const { folder, start } = open(templateDesign('nas'));
    await runTimer(folder, await start(), 'kolab1', '+1 minute');
    expect(failuresOf(await runTimer(folder, await start('p_ldap@kolab1'), 'kolab1'))).toEqual(['p_ldap@kolab1']);
  });

  test.each(['nas', 'san'])('keeps the failure of a resource of %s that does not need the late storage', async (id) => {
    const { folder, start } = open(templateDesign(id));
    const after = await runTimer(folder, await start('p_ip_kolab@kolab1'), 'kolab1', '+1 minute');
    expect([after.actions, failuresOf(after)]).toEqual([[], ['p_ip_kolab@kolab1']]);
  });

  test('causes no failback', async () => {
    const design = templateDesign('nas');
    const [{ id }] = engine.analyze(design).index.all(Cluster);
    const { folder, start } = open(patchElement(design, id, { stickiness: 0 }));
    const after = await runTimer(folder, repaired(await start('p_ldap@kolab1')), 'kolab1', '+1 minute');
    expect([after.actions, failuresOf(after)]).toEqual([[], ['p_ldap@kolab1']]);
  });

  test('starts a later service where its group runs, and keeps the failure of the other node', async () => {
    const { folder, dc, start } = open(templateDesign('drbd-single-primary'));
    const after = await runTimer(folder, repaired(await start('p_ldap@alice', 'p_web@bob')), dc);
    expect([after.actions, failuresOf(after)]).toEqual([['start p_web@bob'], ['p_ldap@alice']]);
  });

  test.each([
    ['drbd-single-primary', 'fence_bob@alice'],
    ['drbd-single-primary', 'p_drbd_kolab@bob'],
    ['drbd-dual-primary', 'p_dlm@bob'],
  ])('of %s starts %s', async (id, place) => {
    const { folder, dc, start } = open(templateDesign(id));
    const after = await runTimer(folder, repaired(await start(place)), dc);
    expect(after.actions).toContain(`start ${place}`);
    expect(failuresOf(after)).toEqual([]);
  });

  const setting = (tag: string, name: string, value: string, id = name): string =>
    `\n<${tag} id="test-${id}">\n<nvpair id="test-${id}-value" name="${name}" value="${value}"/>\n</${tag}>`;
  const meta = (name: string, value: string) => (cib: string) =>
    cib.replace(/<primitive id="p_ldap".*/, `$&${setting('meta_attributes', name, value)}`);
  const property = (name: string) => (cib: string) =>
    cib.replace('<crm_config>', `$&${setting('cluster_property_set', name, 'true')}`);

  test.each<[string, (cib: string) => string, string?]>([
    ['a stopped resource', meta('target-role', 'Stopped')],
    ['an unmanaged resource', meta('is-managed', 'false')],
    ['a resource with its own failure-timeout', meta('failure-timeout', '0')],
    ['maintenance mode', property('maintenance-mode')],
    ['a stopped cluster', property('stop-all-resources')],
    ['a cluster without quorum', (cib) => cib.replace('have-quorum="1"', 'have-quorum="0"')],
    [
      'nodes in standby',
      (cib) =>
        cib.replaceAll(
          /(<node id="(\d+)".*)\/>/g,
          (_, node, id) => `${node}>${setting('instance_attributes', 'standby', 'on', id)}</node>`,
        ),
    ],
    [
      'a ban',
      (cib) =>
        cib.replace(
          '<constraints>',
          `$&${['kolab1', 'kolab2'].map((host) => `<rsc_location id="cli-ban-${host}" rsc="p_ldap" node="${host}" score="-INFINITY"/>`).join('')}`,
        ),
    ],
    ['the starts to the DC', (cib) => cib, 'kolab2'],
  ])('leaves alone %s', async (_, edit, host = 'kolab1') => {
    const { folder, start } = open(templateDesign('nas'));
    const down = await start('p_ldap@kolab1', 'p_ldap@kolab2');
    const after = await runTimer(folder, await settle(folder, { cib: edit(down.cib), broken: [] }), host);
    expect([after.actions, failuresOf(after)]).toEqual([[], failuresOf(down)]);
  });
});

import { describe, expect, test } from 'vitest';
import { patchElement } from '#core/edits/edit.ts';
import { describeDifference, findDifferences } from '#engine/findDifferences.ts';
import { blockingFindings, bundleText } from '../field/inspect.ts';
import { commandsOf, planOf } from '../plan/planning.ts';
import { connections, PAIR, spreadFiles, TRIO } from './drbdSpreads.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { importFiles, tryImport } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

const remoteCopy = (options = '') =>
  importFiles(spreadFiles(TRIO, { links: connections('', `net { protocol A; ${options} }`) }));
const notesOf = ({ remarks }) => remarks.map(({ message }) => message).filter((text) => text.includes('a bundle'));
const leftOut = ({ lines }) => lines.flatMap(({ mark, text }) => (mark === 'left-out' ? text.trim() : []));
const differences = (a, b, isFirstConfig = true) =>
  findDifferences({ design: a.design, isConfig: isFirstConfig }, { design: b.design, isConfig: true }).map((one) =>
    describeDifference(one, ['A', 'B']),
  );

describe('the connections of a remote copy', () => {
  const AHEAD = 'sndbuf-size 10M; on-congestion pull-ahead;';

  test('an option that only the bundle sets is reported', () => {
    expect(notesOf(remoteCopy())).toEqual([
      'r0 has sndbuf-size 0 between alice and charlie and between bob and charlie, but a bundle sets sndbuf-size 10M.',
    ]);
    expect(notesOf(remoteCopy('sndbuf-size 10240k;'))).toEqual([]);
  });

  test.each([true, false])('the congestion policy is compared (with files: %s)', (isConfig) => {
    expect(differences(remoteCopy('sndbuf-size 10M;'), remoteCopy(AHEAD), isConfig)).toEqual(
      ['alice', 'bob'].map(
        (host) => `DRBD resource r0: on-congestion between ${host} and charlie is "block" in A and "pull-ahead" in B.`,
      ),
    );
  });

  test('a design differs from the files that it was imported from where its bundle does', () => {
    const imported = remoteCopy(AHEAD);
    expect(differences(imported, imported)).toEqual([]);
    expect(differences(imported, imported, false)).toHaveLength(2);
    expect(leftOut(imported)).toEqual([]);
  });
});

describe('a remote copy of a pair without a cluster manager', () => {
  test('has no error, also after it was saved', () => {
    expect(findingsOf(remoteCopy().design).filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  test('has a bundle that needs no Pacemaker, and switches over only within the pair', () => {
    const design = withValuesEntered(remoteCopy().design);
    expect(blockingFindings(design)).toEqual([]);
    expect(bundleText(design, /\.(?:res|md)$|runbook\/\d/)).not.toMatch(/crm_attribute|crm-fence-peer/);
    expect(bundleText(design, /93-site-takeover/)).toContain('drbdadm adjust r0 && drbdadm disconnect r0:charlie');
    expect(bundleText(design, /bob\/.*switchover-r0/)).toContain('drbdadm primary r0');
    expect(bundleText(design, /charlie\/.*switchover-r0/)).toBe('');
  });

  test('what Quorate cannot generate is reported as its limit', () => {
    const { design } = remoteCopy();
    const dual = patchElement(design, elementsOf(design, 'drbd-resource')[0].id, { mode: 'dual-primary' });
    expect(findingsOf(dual).find(({ ruleId }) => ruleId === 'drbd/remote-copy-unusable')?.message).toContain(
      'limit of Quorate',
    );
  });
});

test('an option of all connections becomes that of the resource, and the line that it overrides is left out', () => {
  const own = 'net { protocol B; }';
  const imported = importFiles(spreadFiles(TRIO, { resource: 'protocol A;', links: connections(own, own) }));
  expect(elementsOf(imported.design, 'drbd-resource')).toMatchObject([
    { protocol: 'B', imported: { nested: ['protocol'] } },
  ]);
  expect([notesOf(imported), leftOut(imported)]).toEqual([[], ['protocol A;']]);
});

test('the size of one volume is not applied to another', () => {
  const imported = importFiles(spreadFiles(PAIR, { volume: 'disk { size 1G; }' }));
  expect(elementsOf(imported.design, 'drbd-resource')[0].extraOptions).toBeUndefined();
  expect(leftOut(imported)).toEqual(['disk { size 1G; }']);
});

test('a template file applies only to its resource, instead of the common section', () => {
  const files = spreadFiles(PAIR, { common: 'net { timeout 50; }', template: 'net { ping-int 20; }' });
  const other = spreadFiles(PAIR, {})['r0.res']!.replace(/^[^]*resource r0/, 'resource r1');
  const resources = elementsOf(importFiles({ ...files, 'r1.res': other }).design, 'drbd-resource');
  expect(resources.map(({ timeout, pingInt }) => [timeout, pingInt])).toEqual([
    [undefined, 20],
    [50, undefined],
  ]);
  expect(leftOut(importFiles({ 'r0.res': files['r0.res']! }))).toEqual(
    expect.arrayContaining(['net { timeout 50; }', 'template-file "shared.conf";']),
  );
});

test('copies of a file that differ only in a connection are a mistake', () => {
  const copy = (options: string): string => spreadFiles(TRIO, { links: connections(options, '') })['r0.res']!;
  const { design } = importFiles({ 'hosts/alice/r0.res': copy(''), 'hosts/bob/r0.res': copy('net { ko-count 3; }') });
  expect(findingsOf(design).map(({ ruleId }) => ruleId)).toContain('common/copies-differ');
});

test('a plan does not set an option in the resource that its connection overrides', () => {
  const commandsFor = (parts): string => {
    const current = withValuesEntered(importFiles(spreadFiles(PAIR, parts)).design);
    return commandsOf(
      planOf(current, patchElement(current, elementsOf(current, 'drbd-resource')[0].id, { timeout: 40 })),
    );
  };
  expect(commandsFor({ resource: 'net { timeout 50; }' })).toContain('drbd_set r0 net timeout');
  expect(commandsFor({ links: 'connection { host alice; host bob; net { timeout 50; } }' })).not.toContain('drbd_set');
});

test('a short file with too many settings in effect is refused', () => {
  const numbered = (count: number, text: string): string[] =>
    Array.from({ length: count }, (_, at) => text.replaceAll('#', String(at)));
  const files = spreadFiles(numbered(64, 'host#'), { resource: `net { ${numbered(400, 'option# 1;').join('\n')} }` });
  expect(tryImport(files)).toMatchObject({
    error: [{ message: expect.stringContaining('limit of 2,000,000 settings') }],
  });
});

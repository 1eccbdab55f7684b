import { describe, expect, test } from 'vitest';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { sample } from '../support/full.ts';
import { COLLECTIONS } from './collections.ts';
import { editedFiles } from './editedFiles.ts';
import { elementsOf } from './findingsOf.ts';
import { FORMAT_SAMPLES } from './formatSamples.ts';
import { clusterWith, exportTo, HAND_MADE, type Files } from './handMadeClusters.ts';
import { importFiles } from './runningCluster.ts';
import { withValuesEntered } from './withValuesEntered.ts';

const errorsOf = (files: Files): string[] =>
  engine
    .analyze(importFiles(files).design)
    .findings.flatMap(({ severity, ruleId, message }) => (severity === 'error' ? `${ruleId}: ${message}` : []));
const reportOf = (files: Files): string =>
  importFiles(files)
    .remarks.map(({ message }) => message)
    .join('\n');

test.each(sample(COLLECTIONS, ([name]) => name === 'a cloned NFS daemon'))(
  '%s has no new error without one file, or without its copies on all hosts',
  (_, make) => {
    const files = make();
    const [own, paths] = [errorsOf(files), Object.keys(files)];
    const copiesOf = (path: string): string =>
      paths.filter((one) => one.split('/').at(-1) === path.split('/').at(-1)).join(' ');
    const added = [...new Set([...paths, ...paths.map(copiesOf)])].flatMap((omitted) =>
      errorsOf(
        Object.fromEntries(Object.entries(files).filter(([path]) => !omitted.split(' ').includes(path))),
      ).flatMap((error) => (own.includes(error) ? [] : `Without ${omitted}: ${error}`)),
    );
    expect(added).toEqual([]);
  },
);

test('a stacked resource without its lower one does not block the rest', () => {
  const upper = 'resource up { device /dev/drbd9; stacked-on-top-of low { address 10.5.0.1:7790; } }';
  expect(reportOf(editedFiles({ 'up.res': upper }))).toContain('"low" is not defined');
});

test.each([
  'net {\n  max-buffers 8000;\n}',
  'resource r1 {\n  ...\n}',
  'totem {\n  token: 3000',
  'multipaths {\n  multipath {\n    alias logs',
  '<resources>\n  <primitive id="ip" class="ocf" type="IPaddr2">',
  '{"blockdevices": [\n  {"name": "sda",',
  'Volume Name: mail\nType: Replicate\nNumber of Bricks: 1 x 3 = 3\nBricks:\nBrick1: oak:/b',
])('the excerpt %j is left out before and after a whole file', (excerpt) => {
  for (const parts of [
    [excerpt, FORMAT_SAMPLES.drbd],
    [FORMAT_SAMPLES.drbd, excerpt],
  ]) {
    const { design, lines } = importFiles({ paste: `Hello,\n${parts.join('\nAnd this is the other file:\n')}\n` });
    expect(elementsOf(design, 'drbd-resource').map(({ name }) => name)).toEqual(['r0']);
    expect(lines.find(({ text }) => text === excerpt.split('\n')[0])?.mark).toBe('left-out');
  }
});

describe('what a status shows as running exists', () => {
  const without = (files: Files, lines: RegExp): Files => ({
    ...files,
    'crm.txt': files['crm.txt']!.replace(lines, ''),
  });
  test.each([
    ['a fence device', without(editedFiles(), /^primitive fence.*/gm), '* power (stonith:fence_apc): Started oak'],
    ['a member of a group', without(editedFiles(), /^primitive vip.*/m), '* vip (ocf:heartbeat:IPaddr2): Started oak'],
    [
      'the lock manager',
      without(HAND_MADE['GFS2']!, /^.*dlm.*/gm),
      '* Clone Set: c_dlm [dlm]:\n    * Started: [ oak elm ]',
    ],
  ])('%s', (_, files, line) => {
    const all = { ...files, status: `Node List:\n  * Online: [ oak elm ]\n\nFull List of Resources:\n  ${line}\n` };
    expect(errorsOf(files)).not.toEqual([]);
    expect(errorsOf(all)).toEqual([]);
    expect(reportOf(all)).toContain('runs, but no given file defines it');
    expect(() => generator.configs(engine.analyze(withValuesEntered(importFiles(all).design)))).toThrow(
      /cibadmin|agentName/,
    );
  });
});

test.each([
  ['gluster peer probe b', 'a b'],
  ['gluster peer probe b\ngluster peer detach b', 'a'],
  ['gluster volume replace-brick mail a:/b c:/b commit force', 'c a'],
  ['gluster volume replace-brick mail a:/b c:/b commit force\ngluster peer detach a', 'c'],
  ['Number of Peers: 1\n\nHostname: b\nState: Peer in Cluster (Connected)', 'a b'],
])('after %j, the peers are %s', (text, peers) => {
  const { design } = importFiles({ paste: `gluster volume create mail a:/b\n${text}\n` });
  expect(
    elementsOf(design, 'gluster-peer')
      .map(({ name }) => name)
      .join(' '),
  ).toBe(peers);
});

test.each([
  exportTo('app', '192.0.2.31'),
  'app anything params binfile=/usr/bin/app cmdline_options="--data=/srv/db/app"',
])('the path in %s requires a colocation', (primitive) => {
  expect(errorsOf(clusterWith([primitive], 'fs vip')).join()).toContain('No colocation ties app to fs');
});

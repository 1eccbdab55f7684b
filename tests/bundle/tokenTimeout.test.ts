import { expect, test } from 'vitest';
import { TARGET_OS, type Design, type TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { Cluster } from '../../src/kinds/cluster/index.ts';
import { tokenTimeout } from '../../src/kinds/cluster/model/tokenTimeout.ts';
import { type FileEdits } from '../import/editedFiles.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { change, onTarget } from '../rules/designs.ts';

function writtenTokens(design: Design): readonly string[] {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith('corosync.conf'))!;
  return file.lines.flatMap(({ text }) => /token: (\d+)/.exec(text)?.[1] ?? []);
}

const analyzedToken = (design: Design): number => tokenTimeout(engine.analyze(design).index.all(Cluster)[0]!, 2);

test.each(Object.keys(TARGET_OS) as TargetOs[])('on %s, the default token timeout is 3000 ms', (targetOs) => {
  const design = onTarget(targetOs, 'san')();
  expect(writtenTokens(design)).toEqual(targetOs === 'sles-15' ? ['3000'] : []);
  expect(analyzedToken(design)).toBe(3_000);
});

test('a token timeout in the design replaces the one for Corosync 2', () => {
  expect(writtenTokens(onTarget('sles-15', change('san', { 'cluster-kolab': { token: 5_000 } }))())).toEqual(['5000']);
});

const release = (id: string, version: string): FileEdits => ({
  'os-release': `NAME="Linux"\nID="${id}"\nVERSION_ID="${version}"\n`,
});
const totem = (line: string): FileEdits => ({ 'corosync.conf': [['version: 2', `version: 2\n  ${line}`]] });

test.each<[string, FileEdits, number]>([
  ['SLES 15', release('sles', '15.6'), 1_000],
  ['SLES 15 with a token', { ...release('sles', '15.6'), ...totem('token: 5000') }, 5_000],
  ['Debian 12', release('debian', '12'), 3_000],
  ['an unknown system with rrp_mode', totem('rrp_mode: passive'), 1_000],
  ['an unknown system', {}, 3_000],
])('an import from %s has the token timeout that is in effect there', (_, edits, token) => {
  expect(analyzedToken(importedCluster(edits))).toBe(token);
});

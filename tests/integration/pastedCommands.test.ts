import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PacemakerConfig } from '../../src/formats/pacemaker/pacemakerConfig.ts';
import { readConfig } from '../../src/import/config/readConfig.ts';
import { pacemakerSettingsToCompare } from '../../src/kinds/cluster/import/config/mergePacemaker.ts';
import { hasTools } from './hasTools.ts';

const EMPTY = `<cib validate-with="pacemaker-3.7" crm_feature_set="3.10.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
<configuration><crm_config/><nodes><node id="1" uname="oak"/><node id="2" uname="elm"/><node id="3" uname="ash"/></nodes>
<resources/><constraints/></configuration><status/></cib>`;
const COMMANDS = [
  'property set stonith-enabled=false no-quorum-policy=ignore',
  'resource create data ocf:pacemaker:Stateful promotable promoted-max=1 notify=true',
  'resource create a ocf:pacemaker:Dummy fake=1 op monitor interval=5s meta priority=2 --group g',
  'resource create b ocf:pacemaker:Dummy --group g --before a',
  'resource create c ocf:pacemaker:Dummy',
  'resource create d ocf:pacemaker:Dummy clone',
  'resource update a fake=2',
  'constraint colocation add g with Promoted data-clone',
  'constraint order promote data-clone then g',
  'constraint order set c g setoptions kind=Optional',
  'constraint order d-clone then c',
  'constraint location g prefers oak=50',
  'constraint location c avoids elm=20',
  'resource delete d',
  'node standby ash',
];

function read(text: string): PacemakerConfig {
  const result = readConfig([{ name: 'input', text }]);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value.documents[0]!.content as PacemakerConfig;
}

const sorted = (texts: readonly string[]): string[] => texts.toSorted((a, b) => a.localeCompare(b));

describe.skipIf(!hasTools('pcs', 'crm_mon', 'crm_simulate'))('with the real tools', () => {
  let [folder, file] = ['', ''];
  const run = (program: string, ...words: string[]): string =>
    execFileSync(program, words, { encoding: 'utf8', stdio: 'pipe', env: { ...process.env, CIB_file: file } });
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    file = join(folder, 'cib.xml');
    writeFileSync(file, EMPTY);
    for (const command of COMMANDS) run('pcs', '-f', file, ...command.split(' '));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test('pcs commands give the configuration that pcs writes', () => {
    const factsOf = (config: PacemakerConfig): string[] =>
      sorted([
        ...pacemakerSettingsToCompare(config).facts.map(({ name, value }) => `${name}: ${value}`),
        ...[
          ...config.resources.map(({ id, meta }) => [id, meta] as const),
          ...config.nodes.map(({ name, attributes }) => [name, attributes] as const),
        ].flatMap(([id, settings]) => settings.map(({ name, value }) => `${name} of ${id}: ${value}`)),
      ]);
    expect(factsOf(read(COMMANDS.map((command) => `pcs ${command}`).join('\n')))).toEqual(
      factsOf(read(readFileSync(file, 'utf8'))),
    );
  });

  test('the text and the XML of crm_mon give the status of the CIB', () => {
    const started = join(folder, 'started.xml');
    run('crm_simulate', '-x', file, '-S', '-u', 'oak', '-u', 'ash', '-O', started);
    file = started;
    const runningIn = ({ status }: PacemakerConfig): string[] =>
      sorted(status!.running.map(({ id, node, isPromoted }) => `${id} ${node} ${isPromoted}`));
    const expected = runningIn(read(readFileSync(file, 'utf8')));
    expect(expected).toContain('c oak false');
    for (const options of ['--one-shot --inactive --show-node-attributes', '-1 -R', '-1 -n', '--output-as=xml']) {
      const config = read(run('crm_mon', ...options.split(' ')));
      expect(runningIn(config), options).toEqual(expected);
      expect(config.status, options).toMatchObject({
        offline: [{ name: 'elm' }],
        attributes: [{ node: 'ash', name: 'standby' }],
      });
    }
  });
});

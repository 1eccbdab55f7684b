import { describe, expect, test } from 'vitest';
import type { PacemakerConfig } from '../../src/formats/pacemaker/pacemakerConfig.ts';
import { readConfig } from '../../src/import/config/readConfig.ts';
import { pacemakerSettingsToCompare } from '../../src/kinds/cluster/import/config/mergePacemaker.ts';
import { elementsOf, findingsOf } from './findingsOf.ts';
import { FORMAT_SAMPLES } from './formatSamples.ts';
import { editedFiles } from './editedFiles.ts';
import { importedCluster, importFiles, tryImport } from './runningCluster.ts';
import { withoutHang } from '../support/withoutHang.ts';

function read(text: string): { readonly config: PacemakerConfig; readonly remarks: string[] } {
  const result = readConfig([{ name: 'paste', text }]);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  expect(result.value.documents).toHaveLength(1);
  const remarks = result.value.remarks.map(({ at, message }) => `${at.line}: ${message}`);
  return { config: result.value.documents[0]!.content as PacemakerConfig, remarks };
}

const factsIn = (text: string): string[] =>
  pacemakerSettingsToCompare(read(text).config).facts.map(({ name, value }) => `${name}: ${value}`);

describe('commands', () => {
  const COMMANDS = FORMAT_SAMPLES['pcs-commands'];

  test.each<[string, (command: string) => string]>([
    ['prompts and output', (command) => `[root@oak ~]# ${command}\nAdding a resource`],
    ['the prompt of a tutorial', (command) => `Then run this:\n\`\`\`\n# ${command}\n\`\`\``],
    ['the numbers of history', (command) => `  412  sudo ${command}\n  413  pcs status`],
    ['comments and redirections', (command) => `${command} >/dev/null # it's done\n# pcs resource delete fs`],
  ])('%s make no difference', (_, vary) => {
    const commands = COMMANDS.trim().split(/\n(?=pcs)/);
    expect(factsIn(commands.map(vary).join('\n'))).toEqual(factsIn(COMMANDS));
  });

  test('the commands of a tutorial give a cluster with its mount on DRBD', () => {
    const design = importedCluster({ 'crm.txt': COMMANDS.replace('pcs node standby elm\n', '') });
    expect(elementsOf(design, 'mount')).toMatchObject([{ path: '/srv/db', standbyIds: [expect.any(String)] }]);
    expect(findingsOf(design).filter(({ ruleId }) => /drbd-(?:clone|monitor)|constraint/.test(ruleId))).toEqual([]);
  });

  test('a command for one node does not make it the only node', () => {
    const design = importedCluster({ 'corosync.conf': null, 'crm.txt': COMMANDS.replace(/^pcs cluster setup.*/, '') });
    expect(elementsOf(design, 'member')).toHaveLength(2);
  });

  test('the syntax of pcs 0.9 is read', () => {
    const { config } = read(`pcs cluster setup --name forest oak,oak-alt elm,elm-alt
pcs resource create a ocf:linbit:drbd drbd_resource=r0
pcs resource master ms_a a master-max=1 notify=true
pcs resource create b Dummy --clone interleave=true
pcs constraint colocation add b-clone ms_a INFINITY with-rsc-role=Master
pcs cluster standby elm`);
    expect(config).toMatchObject({
      nodes: [{ name: 'oak' }, { name: 'elm', attributes: [{ name: 'standby', value: 'on' }] }],
      resources: [
        { id: 'a' },
        { id: 'ms_a', memberIds: ['a'], meta: [{ name: 'promotable' }, { name: 'master-max' }, { name: 'notify' }] },
        { id: 'b', parameters: [] },
        { id: 'b-clone', meta: [{ name: 'interleave' }] },
      ],
      constraints: [{ sets: [{ members: [{ id: 'b-clone' }] }, { members: [{ id: 'ms_a', qualifier: 'Master' }] }] }],
    });
  });

  test('a command that failed changes nothing, and one that is not supported is listed', () => {
    const { config, remarks } = read(
      '$ pcs resource create a Dummy\n$ pcs resource delete a\nError: no\n$ pcs resource move a elm\n$ pcs resource meta b x=1',
    );
    expect(config.resources).toHaveLength(1);
    expect(remarks).toContainEqual(expect.stringMatching(/^4: .*cibadmin --query/));
    expect(remarks).toContainEqual(expect.stringMatching(/^5: No earlier command creates "b"/));
  });

  test('a printed configuration is preferred to the commands that built it', () => {
    const { design, remarks } = importFiles(editedFiles({ history: COMMANDS }));
    expect(findingsOf(design)).toEqual(findingsOf(importedCluster()));
    expect(remarks).toContainEqual({ place: 'history:1', message: expect.stringContaining('were not imported') });
  });

  test('crm commands change what earlier ones defined', () => {
    expect(read(FORMAT_SAMPLES['crm-commands']).config).toMatchObject({
      resources: [{ id: 'web', operations: [{ name: 'monitor' }] }, { memberIds: ['web'] }],
      locations: [{ id: 'cli-prefer-g_web', node: 'oak' }],
      nodes: [{ name: 'elm', attributes: [{ value: 'on' }] }, { name: 'oak' }],
    });
    const session = ['primitive a Dummy', 'location l a 5: oak', 'delete a', 'primitive a Delay', 'commit'];
    expect(factsIn(session.map((line) => `crm(live)configure# ${line}\n`).join(''))).toEqual([
      'the resource a: ocf:heartbeat:Delay',
    ]);
  });

  test('a password is removed', () => {
    expect(JSON.stringify(read('pcs stonith create f fence_ipmilan \\\n password="tiger lily"'))).not.toContain(
      'tiger',
    );
  });

  test('a script is read if it is given, and skipped in a folder', () => {
    const text = `#!/bin/sh\n${COMMANDS}`;
    expect(factsIn(text)).toEqual(factsIn(COMMANDS));
    expect(readConfig([{ name: 'setup.sh', text, isFound: true }])).toMatchObject({
      value: { skipped: [{ name: 'setup.sh', reason: expect.stringContaining('separately') }] },
    });
  });

  test('a long history does not hang the import', () => {
    const round = (at: number): string =>
      `pcs resource create r${at} Dummy --group g${at % 100}\npcs constraint order r0 then r${at}\npcs resource delete r${at - 1}\n`;
    const history = Array.from({ length: 30_000 }, (_, at) => round(at + 1)).join('');
    expect(withoutHang(() => read(history)).config.resources).toHaveLength(2);
  });
});

describe('status', () => {
  const OLD = `Stack: corosync
Current DC: oak (version 1.1.23) - partition with quorum

Node oak: standby
Online: [ elm ]

Full list of resources:

 Master/Slave Set: ms_data [data]
     Masters: [ elm ]
     Stopped: [ oak ]
 Resource Group: g_db
     fs\t(ocf::heartbeat:Filesystem):\tStarted elm

Node Attributes:
* Node elm:
    + master-data    \t: 10000
`;

  test.each([FORMAT_SAMPLES['crm-mon'], FORMAT_SAMPLES['crm-mon-xml'], OLD])('gives what runs where (%#)', (text) => {
    const { config, remarks } = read(text);
    expect(remarks).toEqual([]);
    expect(config).toMatchObject({ nodes: [{ name: 'oak' }, { name: 'elm' }], resources: [] });
    expect(config.status).toMatchObject({
      running: [
        { id: 'data', node: 'elm', isPromoted: true },
        { id: 'fs', node: 'elm', isPromoted: false },
      ],
      attributes: [
        { node: 'oak', name: 'standby' },
        { node: 'elm', name: 'master-data', value: '10000' },
      ],
      offline: [],
    });
  });

  test('of two in one paste, the later is imported', () => {
    const { remarks } = importFiles(editedFiles({ status: `${OLD}$ pcs status\n${OLD}` }));
    expect(remarks.filter(({ place }) => place.startsWith('status'))).toEqual([
      { place: 'status:1', message: expect.stringContaining('a later or more complete one') },
    ]);
  });

  test('alone, it names a DRBD agent without a promotable clone and asks for the configuration', () => {
    const paste = 'Cluster name: forest\nFull List of Resources:\n  * data\t(ocf:linbit:drbd):\t Stopped\n';
    const problems = [
      { place: 'paste:1', message: expect.stringContaining('pcs config') },
      { place: 'paste:3', message: expect.stringContaining('not in a promotable clone') },
    ];
    expect(importFiles({ paste }).remarks).toEqual(expect.arrayContaining(problems));
    expect(tryImport({ paste: paste.replace('Stopped', 'Started oak') })).toMatchObject({
      error: [...problems, { place: '', message: 'Nothing was imported.' }],
    });
  });
});

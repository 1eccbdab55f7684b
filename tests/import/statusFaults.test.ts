import { describe, expect, test } from 'vitest';
import { simulateDesign } from '../../src/api/simulateDesign.ts';
import { compareMistakes } from '../../src/compare/compareMistakes.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { findingsAsText } from '../../src/formats/findings/printFindings.ts';
import { reportOf } from '../laws/reportOf.ts';
import { findingsOf } from './findingsOf.ts';
import { FORMAT_SAMPLES } from './formatSamples.ts';
import { importedCluster, importFiles, tryImport } from './runningCluster.ts';
import { RemoteCopy, Replica, type Resource } from '../../src/kinds/drbd/index.ts';
import type { Server } from '../../src/kinds/common/index.ts';
import { allOf } from '../laws/designFacts.ts';
import { importOf } from '../laws/importOf.ts';
import { caseDesign } from '../support/caseDesigns.ts';

const observed = (design: Design): string[] =>
  findingsOf(design).flatMap(({ isObserved, message }) => (isObserved ? message : []));
const faultsIn = (paste: string): string[] => observed(importFiles({ paste }).design);
const repaired = (design: Design): Design =>
  findingsOf(design)
    .find(({ isObserved }) => isObserved)!
    .suggestions![0]!.edit(design, sequentialIds());
const serversOf = (design: Design, name: string, fail: string[] = []): string[] =>
  simulateDesign(design, { fail })
    .placements.find((one) => one.name === name)!
    .serverIds.map((id) => design.elements[id]!.name);

describe('Pacemaker', () => {
  const FAILED = 'Online: [ oak elm ]\nFailed Resource Actions:\n';
  const REASON = "The tool isn't there";
  const cibWith = (history: string, state = 'in_ccm="true" crmd="online"'): string =>
    FORMAT_SAMPLES.cib.replace(
      /<status[^]*<\/cib>|<\/cib>/,
      () =>
        `<status><node_state uname="oak" in_ccm="true" crmd="online"><lrm><lrm_resources><lrm_resource id="db">${history}</lrm_resource></lrm_resources></lrm></node_state><node_state uname="elm" ${state}/></status></cib>`,
    );
  const operation = (name: string, expected: number, code: number, more = ''): string =>
    `<lrm_rsc_op operation="${name}" interval="0" call-id="4" transition-key="1:2:${expected}:a" rc-code="${code}" op-status="0" ${more}/>`;

  test.each([
    `* db_start_0 on oak 'not installed' (5): call=4, status=complete, exitreason='${REASON}',\n    last-rc-change='Mon Jan  5 10:00:00 2026', queued=0ms, exec=9ms`,
    `db_start_0 on oak 'not installed' (5): call=4, status='complete',\nexitreason='${REASON}', last-rc-change='2026-01-05 10:00:00Z'`,
    `  * db start on oak returned 'not installed' (${REASON}) at Mon Jan  5 10:00:00 2026 after 9ms`,
    `  * db start on oak could not be executed (Not installed: ${REASON}) at Mon Jan  5 10:00:00 2026`,
    `<crm_mon version="2.0.3"><failures><failure op_key="db_start_0" node="oak" exitcode="5" exitreason="${REASON}" status="complete"/></failures></crm_mon>`,
    cibWith(operation('start', 0, 5, `exit-reason="${REASON}"`)),
  ])('a failed action is explained in each layout (%#)', (paste) => {
    expect(faultsIn(paste)[0]).toBe(
      `The start action of db on oak failed with "not installed" (exit code 5). The exit reason is "${REASON}". The agent, or a program or file that it needs, is missing on this node. Pacemaker keeps db off this node until the failure is cleaned up.`,
    );
  });

  test.each([
    [
      '    my_db:1_monitor_0 (node=elm, call=2, rc=6, status=complete): not configured',
      /probe action of my_db on elm.*on no node/,
    ],
    [
      "* db_stop_0 on oak 'unknown error' (1): call=8, status=Timed Out, exitreason=''",
      /timed out\. After a failed stop/,
    ],
    [
      "* db 10s-interval monitor on oak returned 'not running' at Mon Jan  5 10:00:00 2026",
      /monitor action.*was not running/,
    ],
    [' * Clone Set: ms_data [data]:\n   * Stopped (not installed): [ oak ]', /probe action of data on oak.*missing/],
  ])('explains %s', (line, message) => {
    expect(faultsIn(`${FAILED}${line}\n`)[0]).toMatch(message);
  });

  test('a missing agent comes before the advice on fencing, and the simulation agrees', () => {
    const paste = `root@elm:~# pcs resource create web ocf:site:web --force
root@elm:~# pcs status
Online: [ oak (1) elm (2) ]
Full list of resources:
 web\t(ocf::site:web):\tStopped
Failed Resource Actions:
* web_monitor_0 on oak 'not installed' (5): call=3, status=Not installed, exitreason=''
* web_monitor_0 on elm 'not installed' (5): call=3, status=Not installed, exitreason=''
`;
    const { design } = importFiles({ paste });
    const text = findingsAsText(findingsOf(design), { fileName: 'paste' });
    expect(text.match(/^\w+ +cluster\/\S+/gm)?.slice(0, 4)).toEqual([
      'warning  cluster/action-failed',
      'warning  cluster/action-failed',
      'warning  cluster/resource-not-running',
      'error    cluster/member-without-fence-device',
    ]);
    expect(serversOf(design, 'web')).toEqual([]);
    expect(simulateDesign(design, {}).caveats).toEqual([]);
  });

  test.each([
    ["start on oak returned 'error'", ['elm']],
    ["start on oak returned 'not configured'", []],
    ["5s-interval monitor on oak returned 'error'", ['oak']],
  ])('after "%s", the simulation uses %j', (failure, servers) => {
    expect(serversOf(importedCluster({ status: `${FAILED}* fs ${failure}\n` }), '/srv/db')).toEqual(servers);
  });

  test('a resource that is stopped for no visible reason stays stopped', () => {
    const design = importedCluster({ status: 'Online: [ oak elm ]\n db (systemd:mariadb): Stopped\n' });
    expect([serversOf(design, 'db'), serversOf(design, '/srv/db')]).toEqual([[], ['oak']]);
    expect(serversOf(repaired(design), 'db')).toEqual(['oak']);
  });

  test('a repair clears the ban of a failed start', () => {
    const design = importedCluster({ status: `${FAILED}* fs start on oak returned 'not configured'\n` });
    expect(serversOf(repaired(design), '/srv/db')).toEqual(['oak']);
  });

  test('an offline node takes over only after it has recovered', () => {
    const design = importedCluster({ status: 'Online: [ oak ]\nOFFLINE: [ elm ]\n' });
    expect([serversOf(design, 'db'), serversOf(design, 'db', ['oak'])]).toEqual([['oak'], []]);
    const idOf = (name: string): string =>
      Object.values(design.elements).find((one) => one.type === 'server' && one.name === name)!.id;
    const { simulation } = engine.simulate(design, [
      { type: 'recover', elementId: idOf('elm') },
      { type: 'fail', elementId: idOf('oak') },
    ]);
    expect([...simulation.failed]).not.toContain(idOf('elm'));
    expect(simulation.steps.map(({ text }) => text)).toContainEqual(expect.stringContaining('elm fences oak'));
  });

  test.each([
    ['', []],
    [' (a later attempt from elm succeeded)', ['elm']],
  ])('failed fencing prevents a failover, unless it worked later (%#)', (more, servers) => {
    const status = `Online: [ oak elm ]\nFailed Fencing Actions:\n  * reboot of oak failed: delegate=elm${more}\n`;
    expect(serversOf(importedCluster({ status }), 'db', ['oak'])).toEqual(servers);
  });

  test('a CIB shows stopped resources and unclean nodes, and a probe of a stopped resource is no failure', () => {
    expect(faultsIn(cibWith(operation('monitor', 7, 7), 'in_ccm="false" expected="member"'))).toEqual([
      expect.stringContaining('elm is unclean'),
      'db runs on no node.',
    ]);
  });

  test('a fault of an earlier status is marked', () => {
    const status = `root@oak:~# pcs status\nOnline: [ oak ]\nOFFLINE: [ elm ]\nroot@oak:~# pcs status\nOnline: [ oak elm ]\n`;
    expect(observed(importedCluster({ status }))).toEqual(['elm is offline. A later status does not show this.']);
  });

  test('both sides of a split cluster count', () => {
    const status = `root@oak:~# pcs status\nOnline: [ oak ]\nOFFLINE: [ elm ]\nroot@elm:~# pcs status\nOnline: [ elm ]\nOFFLINE: [ oak ]\n`;
    expect(observed(importedCluster({ status }))).toEqual(['elm is offline.', 'oak is offline.']);
  });

  test('a status alone gives its faults and no invented configuration', () => {
    const { design, remarks } = importFiles({ paste: 'Online: [ oak ]\nOFFLINE: [ elm ]\n' });
    expect(Object.values(design.elements).map(({ type }) => type)).toEqual(['server', 'server']);
    expect(findingsOf(design).map(({ message }) => message)).toEqual(['elm is offline.']);
    expect(remarks).toMatchObject([{ message: expect.stringContaining('pcs config') }]);
  });

  test('a fault is no difference between configurations', () => {
    const faulty = importedCluster({ status: 'Online: [ oak ]\nOFFLINE: [ elm ]\n' });
    expect(compareMistakes(importedCluster(), faulty)).toEqual([]);
  });
});

describe('DRBD', () => {
  const alone = (host: string, peer: string): string =>
    `root@${host}:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  ${peer} connection:StandAlone\n`;

  test('two disconnected primaries are a split brain, with or without the configuration', () => {
    const status = alone('oak', 'elm') + alone('elm', 'oak');
    for (const faults of [faultsIn(status), observed(importedCluster({ status }))])
      expect(faults).toContainEqual(expect.stringContaining('r0 is primary on both oak and elm'));
  });

  const INCONSISTENT =
    'root@oak:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  elm role:Secondary\n    peer-disk:Inconsistent\n';

  test('the simulation starts with the split brain', () => {
    const design = importedCluster({ status: alone('oak', 'elm') + alone('elm', 'oak') });
    expect(reportOf(design).services).toMatchObject([{ status: 'split-brain' }]);
  });

  test.each([
    INCONSISTENT,
    ' 0: cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----\n',
    alone('oak', 'elm'),
  ])('a replica without the data takes over only when it is repaired (%#)', (status) => {
    const design = importedCluster({ status });
    expect(reportOf(design).services).toMatchObject([{ status: 'degraded', rtoSeconds: null, rpoSeconds: null }]);
    expect([design, repaired(design)].map((one) => serversOf(one, '/srv/db', ['oak']))).toEqual([[], ['elm']]);
    expect(observed(repaired(design))).toEqual([]);
    expect(engine.load(printDesign(design))).toEqual({ ok: true, value: design });
  });

  test('neither a waiver nor a safe fix repairs a fault', () => {
    const design = importedCluster({ status: INCONSISTENT });
    const { ruleId, elementId } = findingsOf(design)[0]!;
    const waived = { ...design, waivers: { [waiverKey(ruleId, elementId)]: { ruleId, elementId, reason: 'Known.' } } };
    for (const one of [waived, engine.applySafeFixes(design, { newId: sequentialIds() }).design])
      expect(serversOf(one, '/srv/db', ['oak'])).toEqual([]);
  });

  test('a fault that was stored without its effect prevents a failover', () => {
    const stored = JSON.stringify(importedCluster({ status: INCONSISTENT }), (key, value) =>
      key === 'effect' ? undefined : value,
    );
    const design = JSON.parse(stored) as Design;
    expect([serversOf(design, '/srv/db'), serversOf(design, '/srv/db', ['oak'])]).toEqual([['oak'], []]);
  });

  test.each([
    ['role:Secondary\n    peer-disk:Inconsistent', 'prevents-start'],
    ['connection:Connecting', 'risks-data'],
  ])('a fault of a remote copy affects only that copy (%#)', (peer, type) => {
    const drawn = caseDesign('trial/recovery');
    const [copy, primary] = [
      allOf(drawn, RemoteCopy)[0]!,
      allOf(drawn, Replica).find(({ role }) => role === 'primary')!,
    ];
    const [there, here] = [copy, primary].map(({ serverId }) => (drawn.elements[serverId] as Server).hostName);
    const { resourceName } = drawn.elements[copy.resourceId] as Resource;
    const design = importOf(
      drawn,
      `root@${here}:~# drbdadm status\n${resourceName} role:Primary\n  disk:UpToDate\n  ${there} ${peer}\n`,
    )!;
    expect(simulateDesign(design, {}).defects.flatMap(({ effect }) => effect ?? [])).toEqual([
      { type, elementIds: [allOf(design, RemoteCopy)[0]!.id] },
    ]);
  });

  test('each volume counts, and a running resynchronization is mentioned', () => {
    const paste = `root@oak:~# drbdadm status\nr0 role:Primary\n  volume:0 disk:UpToDate\n  volume:1 disk:UpToDate\n  elm role:Secondary\n    volume:0 replication:SyncSource peer-disk:Inconsistent done:4.20\n    volume:1 peer-disk:UpToDate\n`;
    expect(faultsIn(paste)).toEqual([expect.stringMatching(/^r0 is Inconsistent on elm.*One is in progress/)]);
  });
});

describe('GlusterFS', () => {
  const INFO =
    'Volume Name: docs\nType: Replicate\nStatus: Started\nNumber of Bricks: 1 x 2 = 2\nBricks:\nBrick1: oak:/b/docs\nBrick2: elm:/b/docs\n';
  const TABLE = `Status of volume: docs\nGluster process      TCP Port  RDMA Port  Online  Pid\n${'-'.repeat(78)}\n`;
  const HEALTHY = `${TABLE}Brick oak:/b/docs  49152  0  Y  71\nBrick elm:/b/docs  49152  0  Y  72\n\nTask Status of Volume docs\nThere are no active volume tasks\n`;

  test('a healthy status adds nothing to a volume, and alone asks for it', () => {
    const { design, remarks } = importFiles({ paste: INFO + HEALTHY });
    expect([observed(design), remarks]).toEqual([[], importFiles({ paste: INFO }).remarks]);
    expect(JSON.stringify(tryImport({ paste: HEALTHY }))).toContain('Add the output of gluster volume info');
  });

  test('a brick that has entries to heal is the only source', () => {
    const { design } = importFiles({ paste: `${INFO}Brick oak:/b/docs\nStatus: Connected\nNumber of entries: 3\n` });
    expect(simulateDesign(design, {}).defects).toContainEqual(
      expect.objectContaining({ effect: expect.objectContaining({ type: 'starts-outdated' }) }),
    );
    expect(reportOf(design).services).toMatchObject([{ status: 'degraded', rpoSeconds: null }]);
  });

  test('a wrapped name is joined', () => {
    const name = `elm.example.org:/${'long/'.repeat(16)}brick`;
    const row = `Brick ${name}`.match(/.{1,43}/g)!.join('\n');
    expect(faultsIn(`${TABLE}${row}   N/A  N/A  N  N/A\n`)).toEqual([`The brick ${name} of docs is offline.`]);
  });

  test('a brick that a complete table omits is offline, and one that was cut off is not', () => {
    const table = `${INFO}${TABLE}Brick oak:/b/docs  49152  0  Y  71\n`;
    expect(faultsIn(table)).toEqual([]);
    expect(faultsIn(`${table}Self-heal Daemon on localhost  N/A  N/A  Y  80\n`)).toEqual([
      expect.stringContaining('does not list the brick elm:/b/docs'),
    ]);
  });

  test.each([
    [
      'Status of volume: docs\nBrick      : Brick elm:/b/docs\nTCP Port   : N/A\nOnline     : N\n',
      'The brick elm:/b/docs of docs is offline.',
    ],
    [
      'UUID\t\tHostname\tState\n00000000-0000-4000-8000-000000000001\telm\tDisconnected\n',
      'The peer elm is disconnected.',
    ],
    [
      'Brick oak:/b/docs\nStatus: Connected\nTotal Number of entries: 3\nNumber of entries in heal pending: 3\nNumber of entries in split-brain: 0\n',
      'The brick oak:/b/docs has 3 entries to heal.',
    ],
  ])('reads another layout (%#)', (paste, message) => {
    expect(faultsIn(paste)).toEqual([message]);
  });
});

describe('multipath', () => {
  const map = (second: string): string =>
    `root@oak:~# multipath -ll\nlogs (3600140500000000000000000000000a1) dm-2 LIO-ORG,logs\nsize=100G\n|- 3:0:0:4 sdd 8:48 active ready running\n|- ${second}\n`;

  test('a removed path has failed', () => {
    expect(faultsIn(map('#:#:#:# - #:# failed faulty running'))).toEqual([
      expect.stringContaining('1 of 2 paths works'),
    ]);
  });

  test('a mount of one path is an error, and the simulation uses only that path', () => {
    const paste = `${map('4:0:0:4 sde 8:64 active ready running')}root@oak:~# cat /etc/fstab\n/dev/sde /srv/logs xfs defaults 0 0\n`;
    const { design } = importFiles({ paste });
    expect(findingsOf(design)[0]).toMatchObject({ ruleId: 'san/multipath-bypassed', origin: { line: 7 } });
    expect(Object.values(design.elements).filter(({ type }) => type === 'disk')).toEqual([]);
    expect(
      reportOf(design)
        .services[0]!.failures.filter(({ elementId }) => elementId.startsWith('san-path'))
        .map(({ status }) => status === 'unavailable'),
    ).toEqual([false, true]);
  });
});

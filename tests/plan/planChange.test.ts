import { describe, expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../src/core/edits/edit.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { engine } from '../../src/engine/engine.ts';
import { importConfig } from '../../src/engine/importConfig.ts';
import { planChange } from '../../src/plan/planChange.ts';
import { alignDesigns } from '../../src/plan/alignDesigns.ts';
import { simulateSteps } from '../../src/plan/simulateSteps.ts';
import { translateIds } from '../../src/plan/translateIds.ts';
import { productionExamples } from '../../src/templates/production/index.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { withSecondResource } from './withSecondResource.ts';
import { designOf } from '../support/designOf.ts';
import { generator } from '../../src/engine/generator.ts';
import { textOf } from '../../src/bundle/files/configFragment.ts';

const pair = designOf('drbd-single-primary');
const GIB = 1024 ** 3;

function planOf(current, target) {
  const result = planChange({ design: current, isConfig: false }, target);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const refusalOf = (current, target) => planChange({ design: current, isConfig: false }, target).error;
const outline = ({ steps }) => steps.map(({ impact, title }) => `${impact}: ${title}`);
const commandsOf = ({ steps }) => steps.flatMap(({ commands }) => commands).join('\n');
const manualCommandsOf = ({ steps }) => steps.flatMap(({ manualCommands = [] }) => manualCommands).join('\n');
const firstWithImpact = ({ steps }) => steps.find(({ impact }) => impact !== 'none');
const patched = (design, changes) =>
  Object.entries(changes).reduce((one, [id, fields]) => patchElement(one, id, fields), design);
const without = (design, ...ids) => removeElements(engine.analyze(design).index.catalog, design, ids);
const first = (design, type) => elementsOf(design, type)[0];

function fixed(design, ruleId) {
  const finding = engine.analyze(design).findings.find((one) => one.ruleId === ruleId);
  return (finding.fix ?? finding.alternatives[0]).edit(design, sequentialIds(design.elements));
}

/** What the collection script finds on hosts that the design's bundle has set up. */
function collected(design) {
  const files = generator
    .configs(engine.analyze(design))
    .filter(({ path }) => /^hosts\/\w+\/etc\/(?:hosts|corosync|drbd)|cib\.xml$/.test(path));
  const texts = files.map(({ path, lines }) => ({ name: path, text: textOf(lines), isFound: true }));
  return importConfig(texts, { newId: sequentialIds(), targetOs: design.targetOs }).value.design;
}

const NO_FENCING = {
  'r0.res': [
    ['    fencing resource-and-stonith;\n', ''],
    ['    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";\n', ''],
    ['    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";\n', ''],
  ],
};

describe('equal inputs', () => {
  test.each([...engine.templates, ...productionExamples].map(({ id }) => id))(
    '%s has no steps, also with other element ids',
    (id) => {
      const design = designOf(id);
      expect(planOf(design, design)).toMatchObject({ steps: [], files: [] });
      expect(
        outline(
          planOf(
            design,
            translateIds(design, (one) => `x${one}`),
          ),
        ),
      ).toEqual([]);
    },
  );

  test('an import equals itself under other ids', () => {
    const design = importedCluster();
    expect(
      outline(
        planOf(
          design,
          translateIds(design, (one) => (design.elements[one] ? `x${one}` : one)),
        ),
      ),
    ).toEqual([]);
  });

  test('the collected files of a deployment equal its design', () => {
    expect(outline(planOf(collected(pair), pair))).toEqual([]);
  });

  test('notes, display names and entered values are no changes', () => {
    expect(outline(planOf(pair, patched(pair, { 'server-alice': { name: 'Left', note: 'old' } })))).toEqual([]);
    const design = importedCluster();
    const entered = patched(design, { [first(design, 'service').id]: { dataPath: '/srv/db/mysql' } });
    expect(outline(planOf(design, entered))).toEqual([]);
  });
});

describe('an imported cluster', () => {
  test('gets DRBD fencing in one step without impact, although values are unknown', () => {
    const current = importedCluster(NO_FENCING);
    const plan = planOf(current, fixed(current, 'drbd/no-fencing-no-quorum'));
    expect(plan.steps).toMatchObject([{ impact: 'none', hosts: ['oak', 'elm'], restarts: [] }]);
    expect(plan.steps[0].commands).toEqual([
      "drbd_set r0 net fencing 'fencing resource-and-stonith;'",
      `drbd_set r0 handlers fence-peer 'fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";'`,
      `drbd_set r0 handlers unfence-peer 'unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";'`,
      'drbd_adjust r0',
    ]);
    expect(plan.changes.changedIds).toEqual([first(current, 'drbd-resource').id]);
  });

  test('need not have connected DRBD while a node is in standby', () => {
    const healthOf = (edits) => {
      const current = importedCluster({ ...NO_FENCING, ...edits });
      const { files } = planOf(current, fixed(current, 'drbd/no-fencing-no-quorum'));
      return files.find(({ path }) => path === 'steps/run.sh').content;
    };
    expect(healthOf({})).toContain('r0 is connected and up to date');
    expect(healthOf({ 'crm.txt': [['node 2: elm', 'node 2: elm attributes standby=on']] })).not.toContain(
      'r0 is connected',
    );
  });

  test('needs connected DRBD to grow a volume, also while a node is in standby', () => {
    const standby = importedCluster({ 'crm.txt': [['node 2: elm', 'node 2: elm attributes standby=on']] });
    const sized = (size) =>
      elementsOf(standby, 'disk').reduce((one, { id }) => patchElement(one, id, { size }), standby);
    const { files } = planOf(sized(GIB), sized(2 * GIB));
    expect(files.find(({ path }) => path === 'steps/run.sh').content).toContain('r0 is connected and up to date');
  });

  test('loses a constraint of the DRBD fence handler only if DRBD is up to date', () => {
    const constraint = 'location drbd-fence-by-handler-r0-ms_data ms_data rule $role=Master -inf: #uname ne oak\n';
    const current = importedCluster({ 'crm.txt': [['colocation on_primary', `${constraint}colocation on_primary`]] });
    const { files } = planOf(current, fixed(current, 'cluster/leftover-constraint'));
    expect(files.find(({ path }) => path === 'steps/run.sh').content).toContain('DRBD is up to date on all nodes');
  });

  test('gets a missing fence handler, which no field holds', () => {
    const current = importedCluster({ 'r0.res': NO_FENCING['r0.res'].slice(1) });
    expect(commandsOf(planOf(current, fixed(current, 'drbd/fence-handler-missing')))).toContain(
      'drbd_set r0 handlers fence-peer',
    );
  });

  test.each([
    [
      'cluster/colocation-missing',
      [['colocation on_primary inf: g_db ms_data:Master\n', '']],
      'rsc="g_db" with-rsc="ms_data" score="INFINITY" with-rsc-role="Promoted"',
    ],
    [
      'cluster/order-missing',
      [['Mandatory:', 'Optional:']],
      'id="after_promotion" first="ms_data" first-action="promote" then="g_db" then-action="start"/>',
    ],
    [
      'cluster/order-missing',
      [['fs vip db', 'fs vip\ncolocation c inf: db g_db']],
      'first="g_db" first-action="start" then="db"',
    ],
    [
      'cluster/colocation-missing',
      [
        ['fs vip db', 'fs vip\norder o Mandatory: g_db db'],
        ['systemd:mariadb', 'mysql params datadir=/srv/db/mysql'],
      ],
      'rsc="db" with-rsc="g_db" score="INFINITY"',
    ],
  ])('gets the constraint that the fix of %s adds', (ruleId, edits, constraint) => {
    const current = importedCluster({ 'crm.txt': edits });
    const target = fixed(current, ruleId);
    const plan = planOf(current, target);
    expect(engine.analyze(target).findings.map((one) => one.ruleId)).not.toContain(ruleId);
    expect(plan.steps).toMatchObject([{ title: 'Change the Pacemaker configuration of forest' }]);
    expect(commandsOf(plan)).toContain(constraint);
  });

  test('keeps the id and the password of an edited fence device', () => {
    const current = importedCluster();
    const plan = planOf(current, patched(current, { [first(current, 'fence-device').id]: { delay: 15 } }));
    expect(plan.steps).toMatchObject([{ impact: 'none', explanation: 'This step sets pcmk_delay_base of fence_oak.' }]);
    expect(plan.files.map(({ content }) => content).join('')).not.toMatch(/hunter2|open sesame|tiger lily/);
  });

  test('gets the change of a drawn target, and nothing else', () => {
    const plan = planOf(collected(pair), patched(pair, { 'cluster-kolab': { stickiness: 500 } }));
    expect(plan.steps).toMatchObject([{ explanation: 'This step sets resource-stickiness of the resource defaults.' }]);
  });

  test('a new address needs the real subnet', () => {
    const current = collected(pair);
    const address = {
      ...first(current, 'floating-address'),
      id: 'second',
      imported: undefined,
      ip: '192.0.2.11',
      name: 'second',
    };
    const network = elementsOf(current, 'network').find(({ name }) => name === 'replication');
    const target = putElements(current, [{ ...address, networkId: network.id, ip: '10.1.1.99' }]);
    expect(refusalOf(current, target)).toMatchObject({
      reason: 'cannot-generate',
      problems: [{ place: 'replication' }],
    });
  });
});

describe('impact', () => {
  test('a new port is opened to its peers and closed to all others in one step', () => {
    const { steps } = planOf(pair, patched(pair, { 'drbd-kolab': { port: 7790 } }));
    const opening = steps.filter(({ title }) => title.startsWith('Open the ports'));
    expect(opening.map(({ commands }) => commands.slice(2))).toEqual(
      ['10.1.1.32', '10.1.1.31'].map((ip) => [
        'restrict_ports 7790/tcp',
        `open_port tcp 7790 ${ip} 'Change plan'`,
        'load_filter',
      ]),
    );
  });

  test('a changed address interrupts the services after it', () => {
    const [probe, step] = planOf(pair, patched(pair, { 'floating-address-192-0-2-10': { ip: '192.0.2.11' } })).steps;
    expect(probe.commands).toEqual(['need_free_address 192.0.2.11 alice bob']);
    expect(step).toMatchObject({ impact: 'interrupts', outage: { seconds: expect.any(Number) } });
    expect(step.restarts).toContain('p_imap');
    expect(step.restarts).not.toContain('p_fs_kolab');
  });

  test('a service and its bind mounts are stopped before they are deleted', () => {
    const { steps } = planOf(pair, without(pair, 'service-web'));
    expect(steps).toMatchObject([
      { impact: 'interrupts', restarts: ['p_dir_var_www', 'p_web'] },
      { impact: 'none', explanation: expect.stringContaining('removes p_web') },
    ]);
    expect(steps[0].outage.seconds).toBeUndefined();
  });

  test('the data of a new service is copied before the cluster learns of it', () => {
    const titles = outline(planOf(without(pair, 'service-web'), pair));
    expect(titles.slice(-3, -1)).toEqual([
      'none: Copy the data of apache2 to /srv/kolab/www',
      'none: Change the Pacemaker configuration of kolab',
    ]);
    expect(titles.filter((title) => !title.startsWith('none'))).toEqual([]);
  });

  test('the attribute of a link monitor is set before its rule exists', () => {
    const target = patched(pair, { 'floating-address-192-0-2-10': { monitor: 'ping', pingHosts: ['192.0.2.1'] } });
    expect(planOf(pair, target).steps.slice(-2)).toMatchObject([
      { impact: 'none', commands: [expect.stringContaining('ping -c 3'), expect.stringContaining('attrd_updater')] },
      { impact: 'none', restarts: [] },
    ]);
  });

  test('growing a volume goes from the disks to the filesystem', () => {
    const size = { size: 600 * GIB };
    expect(outline(planOf(pair, patched(pair, { 'disk-alice-kolab': size, 'disk-bob-kolab': size })))).toEqual([
      'none: Grow /dev/vg0/kolab to 600 GiB',
      'degraded: Grow /dev/drbd0 of kolab to the size of its backing devices',
      'none: Grow the xfs filesystem on /dev/drbd0',
    ]);
  });
});

describe('safety', () => {
  const DESTRUCTIVE = /mkfs|wipefs|create-md|lvreduce|lvremove|primary --force/;

  test.each([
    ['shrinking', { 'disk-alice-kolab': { size: 100 * GIB }, 'disk-bob-kolab': { size: 100 * GIB } }],
    ['another filesystem type', { 'filesystem-drbd-kolab-volume-0': { fsType: 'ext4' } }],
    [
      'another backing device on every host',
      { 'disk-alice-kolab': { device: '/dev/vg1/kolab' }, 'disk-bob-kolab': { device: '/dev/vg1/kolab' } },
    ],
    ['another resource name', { 'drbd-kolab': { resourceName: 'mail', name: 'mail' } }],
  ])('%s is refused', (_, changes) => {
    expect(refusalOf(pair, patched(pair, changes))).toMatchObject({
      reason: 'cannot-generate',
      problems: [{ message: expect.stringMatching(/on new storage|collect the configuration again/) }],
    });
  });

  test.each([
    ['another port', { 'drbd-kolab': { port: 7790 } }],
    ['another cluster name', { 'cluster-kolab': { clusterName: 'mail' } }],
  ])('%s starts with a manual step, and destroys nothing', (_, changes) => {
    const plan = planOf(pair, patched(pair, changes));
    // The packages and ports that the manual step needs come before it.
    expect(plan.steps.find(({ title }) => !/^(?:Install|Open the ports) /.test(title))).toMatchObject({
      impact: 'manual',
      commands: [],
      explanation: expect.stringContaining('does not cover'),
    });
    expect(commandsOf(plan)).not.toMatch(DESTRUCTIVE);
  });

  test('a new DRBD resource and its mount take over no disk, file or directory that is in use', () => {
    const plan = planOf(pair, withSecondResource(pair, '/srv/more'));
    expect(plan.steps.filter(({ impact }) => impact !== 'none')).toEqual([]);
    const checks = plan.steps.slice(0, 3);
    expect(outline({ steps: checks }).toSorted((a, b) => a.localeCompare(b))).toEqual([
      'none: Check that /dev/vg0/more exists and is empty',
      'none: Check that no existing DRBD resource conflicts with more',
      'none: Check that the mount point /srv/more holds no files',
    ]);
    expect(checks.filter(({ check }) => check?.includes('is_ours'))).toEqual([]);
    expect(commandsOf(plan)).toMatch(
      /need_new_file \/etc\/drbd.d\/more.res[^]*need_empty \/dev\/vg0\/more\ndrbdadm create-md/,
    );
  });

  test('a service does not lose the mount of its data without a manual step', () => {
    const { name, dataPath } = pair.elements['service-database'];
    const titles = outline(planOf(withSecondResource(pair, dataPath), pair));
    expect(titles.filter((title) => /Stop res|Move the data|Change the Pacemaker/.test(title))).toEqual([
      'manual: By hand: Stop resources of kolab for the next steps',
      `manual: Move the data of ${name} by hand`,
      'manual: By hand: Change the Pacemaker configuration of kolab',
    ]);
  });

  test('a size that the current side lacks grows nothing', () => {
    const sized = (size) => patched(pair, { 'disk-alice-kolab': { size }, 'disk-bob-kolab': { size } });
    expect(outline(planOf(sized(undefined), sized(600 * GIB)))).toEqual([
      'manual: Check that /dev/vg0/kolab has 600 GiB',
    ]);
  });

  test('the links under DLM change only while the cluster is stopped', () => {
    const two = designOf('drbd-dual-primary');
    const { id, name, ringNetworkIds } = first(two, 'cluster');
    const one = patched(two, { [id]: { ringNetworkIds: ringNetworkIds.slice(0, 1) } });
    for (const plan of [planOf(one, two), planOf(two, one)]) {
      expect(firstWithImpact(plan)).toMatchObject({
        impact: 'manual',
        title: `Stop the cluster ${name} on all nodes to change its links`,
        diff: expect.stringContaining('ring1_addr'),
      });
      expect(commandsOf(plan)).not.toContain('corosync-cfgtool -R');
    }
    expect(firstWithImpact(planOf(one, two)).explanation).toContain('module sctp');
  });

  test('the links that stay are checked before a Corosync link is removed, and a new one afterward', () => {
    const { id, ringNetworkIds } = first(pair, 'cluster');
    const single = patched(pair, { [id]: { ringNetworkIds: ringNetworkIds.slice(0, 1) } });
    expect(outline(planOf(pair, single))[0]).toBe('none: Check that the remaining Corosync link 0 is connected');
    const added = planOf(single, pair);
    expect(outline(added).at(-1)).toBe('none: Check that the new Corosync link 1 is connected');
    // The zones of firewalld are selected by these addresses.
    expect(added.files.map(({ path }) => path)).toContain('hosts/alice/addresses');
  });

  test('removed storage is left to the administrator, after the cluster has stopped it', () => {
    const services = elementsOf(pair, 'service').map(({ id }) => id);
    const plan = planOf(
      pair,
      without(pair, ...services, 'floating-address-192-0-2-10', 'mount-alice-srv-kolab', 'drbd-kolab'),
    );
    expect(firstWithImpact(plan).impact).toBe('interrupts');
    expect(outline(plan)).toContain('manual: Remove by hand: DRBD resource “kolab”');
    expect(commandsOf(plan)).not.toMatch(DESTRUCTIVE);
  });

  test('a change without effect on the configuration is listed', () => {
    const { steps } = planOf(pair, patched(pair, { 'disk-bob-kolab': { media: 'ssd' } }));
    expect(steps).toMatchObject([
      { impact: 'manual', hosts: ['bob'], explanation: expect.stringContaining('Data Disk') },
    ]);
  });

  test('a new error of the target is refused, and one that the cluster has already is not', () => {
    const broken = patched(pair, { 'drbd-kolab': { fencing: 'dont-care' } });
    expect(refusalOf(pair, broken)).toMatchObject({
      reason: 'design-has-errors',
      problems: [{ place: 'drbd/no-fencing-no-quorum' }],
    });
    expect(planOf(broken, patched(broken, { 'cluster-kolab': { stickiness: 500 } })).steps).toHaveLength(1);
  });

  test('a step that loses the last replica is refused, and one that loses one replica is not', () => {
    const losing = (...ids) => [
      {
        title: 'Swap disks',
        impact: 'none',
        elementIds: [],
        events: ids.map((elementId) => ({ type: 'fail', elementId })),
      },
    ];
    const aligned = alignDesigns(pair, pair);
    expect(simulateSteps(losing('disk-bob-kolab'), aligned).ok).toBe(true);
    expect(simulateSteps(losing('disk-bob-kolab', 'disk-alice-kolab'), aligned).error).toMatchObject({
      place: 'Swap disks',
      message: expect.stringContaining('last good replica'),
    });
  });
});

describe('services on NFS', () => {
  const nas = designOf('nas');
  const explanationOf = ({ steps }, title) => steps.find((step) => title.test(step.title)).explanation;

  test('another NFS version asks for a new mount on the clients', () => {
    const plan = planOf(nas, patched(nas, { 'export-kolab': { version: '4.1' } }));
    expect(manualCommandsOf(plan)).toMatch(/umount \/srv\/kolab[^]*vers=4\.1[^]* mount \/srv\/kolab/);
  });

  test('another lease replaces the lock check as a whole', () => {
    const plan = planOf(nas, patched(nas, { 'filer-nas1': { leaseSeconds: 30 } }));
    expect(manualCommandsOf(plan)).toContain('put_file /etc/systemd/system/mariadb.service.d/quorate-locks.sh');
  });

  test('a script that is no longer needed is deleted as a whole', () => {
    const plan = planOf({ ...nas, targetOs: 'debian-12' }, { ...nas, targetOs: 'debian-13' });
    expect(manualCommandsOf(plan)).toContain('rm -f /etc/systemd/system/postfix@-.service.d/quorate-locks.sh');
  });

  test('a longer lease raises the start timeout of systemd too', () => {
    const plan = planOf(nas, patched(nas, { 'filer-nas1': { leaseSeconds: 120 } }));
    expect(manualCommandsOf(plan)).toContain('put_file /etc/systemd/system/mariadb.service.d/quorate-timeout.conf');
    expect(plan.files.find(({ path }) => path.endsWith('mariadb.service.d/quorate-timeout.conf')).content).toContain(
      '=540\n',
    );
  });

  test('an added database gets its lock check', () => {
    const { id } = elementsOf(nas, 'service').find(({ role }) => role === 'database');
    const commands = commandsOf(planOf(without(nas, id), nas));
    for (const suffix of ['conf', 'sh'])
      expect(commands).toContain(`put_file /etc/systemd/system/mariadb.service.d/quorate-locks.${suffix}`);
  });

  test('naming the unit that a service has anyway needs no step', () => {
    const design = { ...nas, targetOs: 'debian-13' };
    expect(planOf(patched(design, { 'service-smtp': { unit: 'postfix' } }), design).steps).toEqual([]);
  });

  test('an upgrade of the system refers to its runbook', () => {
    expect(explanationOf(planOf({ ...nas, targetOs: 'debian-12' }, nas), /Upgrade/)).toContain('its own runbook');
  });

  test('an upgrade of the system asks for downtime, and names a unit that changes', () => {
    expect(explanationOf(planOf({ ...nas, targetOs: 'debian-12' }, nas), /Upgrade/)).toMatch(
      /plan for downtime.*SMTP cannot start on an upgraded host until its unit is changed from postfix@- to postfix\./,
    );
  });
});

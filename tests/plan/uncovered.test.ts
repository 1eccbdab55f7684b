// Changes that the planners cover only in part.
import { describe, expect, test } from 'vitest';
import { printPlanText } from '../../src/bundle/plan/printPlanText.ts';
import { readDesignOrConfig } from '../../src/cli/io/givenFiles.ts';
import { describeShared } from '../support/describeShared.ts';
import { sharedPath } from '../support/shared.ts';
import { AIMED } from './aimedChanges.ts';
import { collected, replacing } from './glusterHosts.ts';
import { commandsOf, patched, refusalOf } from './planning.ts';
import { inOrder, planOf } from './repairs.ts';

const fileOf = ({ files }, name) => files.find(({ path }) => path === name).content;

/** Expects a plan that changes nothing that runs, says so first, and has these steps in this order. */
function handedOver(sides, titles) {
  const plan = planOf(...sides);
  expect(printPlanText(plan)).toMatch(/^The plan does not cover .* At worst, /);
  expect(plan.steps.filter(({ impact }) => !/none|manual/.test(impact))).toEqual([]);
  expect(commandsOf(plan)).not.toMatch(/cib.push|umount /);
  return inOrder(plan, titles);
}

const [STOP, COPY, SWITCH, START] = ['Stop resources', 'Copy the data', 'Change the Pacemaker', 'Complete the change'];

describe('data that gets other storage', () => {
  test.each([
    ['a filesystem on another LUN', AIMED.otherLun, ['Add by hand: LUN', STOP, COPY, SWITCH, START]],
    ['a filesystem on another DRBD volume', AIMED.otherVolume, [/^Create xfs/, STOP, COPY, SWITCH, START]],
    [
      'an export on another filer',
      AIMED.otherFiler,
      ['Add by hand', STOP, 'Unmount', COPY, 'Mount /', START, 'Change the exports'],
    ],
    [
      'an iSCSI LUN on another volume',
      AIMED.iscsiVolume,
      [/initiators .* out/, STOP, COPY, SWITCH, START, /initiators .* in/],
    ],
  ])('%s is copied while its writers are stopped', (_, change, titles) => {
    expect(handedOver(change(), titles)).toHaveLength(titles.length);
  });

  test('the copy names the device and the commands, and is tested', () => {
    const [copy, release] = handedOver(AIMED.otherFilesystem(), [COPY, 'Unmount the copy']);
    expect(copy.explanation).toMatch(/drbdadm primary pgdata9.*mount -t xfs \/dev\/drbd20.*rsync/);
    expect(copy.check).toContain('has_copy');
    expect(release.explanation).toContain('drbdadm secondary pgdata9');
  });
});

test('a SAN node leaves its cluster before it loses its LUN', () => {
  const [leave] = handedOver(AIMED.sanNode(), ['Remove kvm3 from the cluster', 'Change by hand: LUN', SWITCH]);
  expect(leave.check).toContain('corosync_need_absent 3');
});

test.each([
  ['another resource name', AIMED.resourceName, /take it down on all hosts/],
  ['two new disks at once', AIMED.bothDisks, /one disk or server per plan/],
])('%s is refused with the way around it', (_, change, message) => {
  expect(refusalOf(...change())).toMatch(message);
});

test('the clients unmount for another fsid', () => {
  const [, , push] = handedOver(AIMED.fsid(), ['Stop Web', 'Unmount', SWITCH, 'Mount /srv/files', 'Start Web']);
  expect(push.diff).toMatch(/^-.*name="fsid" value="1".*\n\+.*name="fsid" value="7"/m);
});

test('new replication addresses get their ports first, and a procedure', () => {
  const [, step] = handedOver(AIMED.renumber(), ['Open the ports', 'Change by hand']);
  expect(step.explanation).toMatch(/Corosync link.*interrupts all services.*fence handler.*drbdadm adjust/);
  expect(step.check).toContain('need_addresses 10.9.9.2');
});

describe('files for a manual step', () => {
  test('are whole, and a third replica gets its metadata', () => {
    const plan = planOf(...AIMED.thirdReplica());
    const [step] = inOrder(plan, ['Add by hand', 'Start carol as a node']);
    expect(step.explanation).toContain('drbdadm create-md --max-peers=2 kolab');
    expect(step.diff).toMatch(/^\+ +on carol \{\n(?:\+.*\n)*\+ +disk +\/dev\/vg0\/kolab;/m);
    expect(fileOf(plan, 'manual/alice/etc/drbd.d/kolab.res')).toMatch(/on alice[^]*on carol/);
  });

  test('add a node with DLM after its fence device', () => {
    const [, join] = handedOver(AIMED.dlmNode(), [SWITCH, 'Add carol to the cluster']);
    expect(join.diff).toMatch(/^\+\s*node \{/m);
  });

  test('move the quorum device with its commands', () => {
    const [step] = handedOver(AIMED.quorumDevice(), ['Change by hand']);
    expect(step.explanation).toMatch(/stop corosync-qdevice.*corosync-cfgtool -R/);
    expect(step.diff).toMatch(/^\+\s*host: /m);
  });
});

test('growth by hand lists each layer', () => {
  expect(planOf(...AIMED.growLun()).steps[0].explanation).toMatch(
    /rescan.*multipathd resize.*pvresize.*lvextend.*xfs_growfs/,
  );
  const [, grow] = inOrder(planOf(...AIMED.growAndReplace()), [/^Synchronize/, 'Grow /dev/drbd0']);
  expect(grow.manualCommands.join()).toMatch(/lvextend.*drbdadm resize.*grow_filesystem/);
});

test('a client is tested for mounts that the import lacks, before anything stops', () => {
  const [check] = inOrder(planOf(...AIMED.nfsAddress()), ['/srv/files has no other mounts', 'Unmount']);
  expect(check.commands).toEqual(['need_no_other_mounts /srv/files']);
});

test('imported GlusterFS peers open their own range of brick ports', () => {
  const current = collected('/bricks/mail/data', '/dev/vdb /bricks/mail xfs defaults 0 0');
  const [open] = inOrder(planOf(current, replacing(current, 'ash', 'elm', '10.5.0.9')), [
    'brick ports',
    'Add elm to the trusted pool',
  ]);
  expect(open.commands).toContain(`open_port tcp "$(gluster_brick_ports)" 10.5.0.9 'Change plan'`);
});

test('an imported NFS client keeps the options of its mount', () => {
  expect(commandsOf(planOf(...AIMED.nfsAddress())).match(/^set_.*\/srv\/files.*/gm)).toEqual([
    'set_source /srv/files nfs1:/srv/nfs/files',
  ]);
});

test('a copy under root_squash asks for root access', () => {
  const sides = AIMED.otherFiler().map((one) => patched(one, { 'export-kolab': { rootSquash: 'root_squash' } }));
  expect(handedOver(sides, [COPY])[0].explanation).toContain('no_root_squash');
});

test('another preferred node says how to move there', () => {
  expect(planOf(...AIMED.preferredNode()).caveats).toEqual([
    expect.stringContaining('--resource p_fs_pgdata --node bob'),
  ]);
});

describeShared('the cases', ['cases/change'], () => {
  const sidesOf = (name, current = 'current.quorate.json', target = 'target.quorate.json') =>
    Promise.all(
      [current, target].map(
        async (file) => (await readDesignOrConfig(sharedPath('cases/change', `plan-${name}`, file))).design,
      ),
    );

  test('an NFS pair exports no empty volume', async () => {
    const titles = [
      'Create xfs',
      'Stop Web',
      'Unmount /srv/files',
      STOP,
      COPY,
      SWITCH,
      START,
      'Mount /srv/files',
      'Remove by hand',
    ];
    expect(handedOver(await sidesOf('exports-empty-volume'), titles)[2].hosts).toEqual(['web1']);
  });

  test('a LUN is prepared and tested before its resources', async () => {
    const [add] = handedOver(await sidesOf('starts-lun-before-it-exists'), ['Add by hand', SWITCH]);
    expect(add.explanation).toMatch(/multipath\.conf.*vg_archive.*xfs/);
    expect(add.check).toMatch(/has_edits \/etc\/multipath\.conf.*blkid/);
  });

  test('an imported database gets no bind mount', async () => {
    const plan = planOf(...(await sidesOf('binds-missing-directory', 'collected')));
    expect(plan.steps.filter(({ impact }) => impact === 'manual')).toEqual([]);
    expect(commandsOf(plan)).toContain('pgdata=/srv/pg/data');
    expect(commandsOf(plan)).not.toContain('/srv/pg/data/var');
  });

  test('the script asks the leaving node what it runs', async () => {
    const script = fileOf(planOf(...(await sidesOf('stops-active-node-unasked', 'collected'))), 'steps/run.sh');
    expect(script).toMatch(/_preview\(\) \{\ncib_predict_leaving (?!.*db-server)/);
  });

  test('a wider dispersed set is refused', async () => {
    expect(refusalOf(...(await sidesOf('widens-dispersed-set', 'now.txt', 'target.txt')))).toMatch(
      /cannot change the bricks per set.*new volume/,
    );
  });
});

// Changes that reach beyond the edited element: to the units of a service, to other hosts and to clients.
import { describe, expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { elementsOf } from '../import/findingsOf.ts';
import { importedCluster } from '../import/runningCluster.ts';
import { designOf } from '../support/designOf.ts';
import { variants } from '../variants/index.ts';
import { adding, patched, planOf, refusalOf, without } from './planning.ts';
import { inOrder } from './repairs.ts';
import { SWEPT_DESIGNS } from './schemaEdits.ts';
import { withSecondResource } from './withSecondResource.ts';

const [pair, postgres, nfs, iscsi] = ['drbd-single-primary', 'postgresql-drbd', 'ha-nfs', 'drbd-iscsi'].map(designOf);
const first = (design, type) => elementsOf(design, type)[0];
const outline = ({ steps }) => steps.map(({ impact, title, hosts }) => `${impact}: ${title} (${hosts.join(' ')})`);
const expectedCib = ({ files }, state) =>
  files.find(({ path }) => RegExp(`^expected/pacemaker.*\\.${state}$`).test(path)).content;

/** Each pattern matches a step, and its first match comes after that of the pattern before it. */
function expectInOrder(plan, ...patterns) {
  const withContent = (command, path) => `${command} ${plan.files.find((file) => file.path.endsWith(path)).content}`;
  const texts = plan.steps.map((step, at) =>
    `${outline(plan)[at]}\n${step.commands.join('\n')}`.replace(/put_file (\S+-mounts\.conf)/, withContent),
  );
  const positions = patterns.map((pattern) => texts.findIndex((text) => pattern.test(text)));
  expect(positions, outline(plan).join('\n')).toEqual(
    [...new Set(positions)].filter((at) => at >= 0).toSorted((a, b) => a - b),
  );
}

describe('a new mount point', () => {
  const moved = (design) =>
    patched(design, {
      [first(design, 'mount').id]: { path: '/data' },
      [first(design, 'service').id]: { dataPath: '/data/postgresql' },
    });

  test.each([
    ['drawn', () => postgres, 17],
    ['imported', SWEPT_DESIGNS['collected postgresql-drbd'], 15],
  ])('of a %s cluster rewrites the unit and the record of binds while the service is stopped', (_, make, version) => {
    const plan = planOf(make(), moved(make()));
    expectInOrder(
      plan,
      /^interrupts: Stop resources/,
      /\(alice bob\)\nset_line "\$STATE\/\$DESIGN\/binds" .* \/data\/postgresql\/var\/lib/,
      /\(alice bob\)[^]*ConditionPathIsMountPoint=\/data\n/,
      /directory=\/data/,
      /Complete the change/,
    );
    expect(plan.steps.filter(({ impact }) => impact === 'manual')).toEqual([]);
    expect(expectedCib(plan, 'after')).toContain(`value="/data/postgresql/var/lib/postgresql/${version}/main"`);
  });

  test('takes a data directory along that the import had to assume, and asks for the configuration of its service', () => {
    const current = importedCluster();
    const plan = planOf(current, patched(current, { [first(current, 'mount').id]: { path: '/data' } }));
    expectInOrder(plan, /Stop resources/, /^manual: Point db to its new data directory/, /Complete the change/);
    expect(outline(plan).join()).not.toContain('Move the data');
  });

  test('is refused while a parameter still names the old one', () => {
    const current = importedCluster({ 'crm.txt': [['systemd:mariadb', 'mysql params config=/srv/db/my.cnf']] });
    expect(refusalOf(current, patched(current, { [first(current, 'mount').id]: { path: '/data' } }))).toMatch(
      /config of db is \/srv\/db\/my.cnf/,
    );
  });

  test('in /etc/fstab stops the imported services whose data may be on it', () => {
    const current = SWEPT_DESIGNS['collected nas']();
    const paths = Object.fromEntries(elementsOf(current, 'mount').map(({ id }) => [id, { path: '/data' }]));
    expectInOrder(
      planOf(current, patched(current, paths)),
      /Stop resources/,
      /^manual: Check by hand/,
      /umount \/srv\/kolab/,
      /mount \/data$/m,
      /Complete/,
    );
  });
});

describe('data that moves to another filesystem', () => {
  const two = withSecondResource(pair, '/srv/more');
  const target = patched(two, { 'service-database': { dataPath: '/srv/more/mysql' } });

  test('is copied while the plan keeps the service stopped, which a second run does not take for drift', () => {
    const plan = planOf(two, target);
    expectInOrder(
      plan,
      /Stop resources/,
      /PathIsMountPoint=\/srv\/more\n/,
      /^manual: Move the data/,
      /Complete the change/,
    );
    expect(expectedCib(plan, 'between')).toMatch(/id="p_database-meta_attributes-target-role"[^>]*"Stopped"/);
    expect(expectedCib(plan, 'after')).not.toContain('Stopped');
  });

  test('is copied after a new filesystem is mounted', () => {
    expectInOrder(
      planOf(pair, target),
      /mkfs/,
      /Stop resources/,
      /Change the Pacemaker/,
      /^manual: Move the data/,
      /Complete the change/,
    );
  });
});

describe('NFS clients', () => {
  const client = 'server-web3';

  test('a service is stopped only on the host that loses it', () => {
    const { steps } = planOf(nfs, without(nfs, 'service-web-3'));
    expect(steps.filter(({ commands }) => /systemctl disable/.test(commands.join()))).toMatchObject([
      { hosts: ['web3'] },
    ]);
  });

  test('a removed client stops its service and unmounts before it loses its export and its name', () => {
    expectInOrder(
      planOf(nfs, without(nfs, client)),
      /\(web3\)\nsystemctl disable/,
      /\(web3\)[^]*umount \/srv\/files/,
      /p_export_files_web3/,
      /Remove the names/,
    );
  });

  test('a new client gets all its files, and mounts after it has its export', () => {
    expectInOrder(
      planOf(without(nfs, client), nfs),
      /\(web3\)\ninstall_packages/,
      /put_file \/etc\/idmapd.conf/,
      /p_export_files_web3/,
      /^mount \/srv\/files/m,
      /systemctl enable --now apache2/,
    );
  });

  test('unmount before the address of their server changes, and mount from the new one', () => {
    const target = patched(nfs, { [first(nfs, 'floating-address').id]: { ip: '10.20.1.99' } });
    expectInOrder(
      planOf(nfs, target),
      /\(web1 web2 web3\)\nsystemctl stop apache2/,
      /\(web1 web2 web3\)[^]*umount \/srv\/files/,
      /ip=10.20.1.99/,
      /Mount \/srv\/files again \(web1 web2 web3\)/,
      /systemctl start apache2/,
    );
  });

  test('find their files under the new path of an export', () => {
    const plan = planOf(nfs, patched(nfs, { 'export-files': { path: '/srv/nfs/web' } }));
    expectInOrder(
      plan,
      /umount \/srv\/files/,
      /Stop resources/,
      /^manual: Move the files/,
      /directory=\/srv\/nfs\/web/,
      /Complete the change/,
      /Mount \/srv\/files again/,
    );
  });

  test('wait for the lease time when the exports restart', () => {
    const secondsWith = (leaseSeconds) => {
      const current = patched(nfs, { 'nfs-server': { leaseSeconds } });
      return planOf(current, patched(current, { 'export-files': { rootSquash: 'no_root_squash' } })).steps[0].outage
        .seconds;
    };
    expect([secondsWith(20), secondsWith(45)]).toEqual([13 + 22, 13 + 47]);
  });
});

test('iSCSI initiators log out before the address changes, and in afterward', () => {
  const plan = planOf(iscsi, patched(iscsi, { [first(iscsi, 'floating-address').id]: { ip: '192.0.2.99' } }));
  expectInOrder(plan, /^manual: Log .* out of 192.0.2.10/, /ip=192.0.2.99/, /^manual: Log .* in at 192.0.2.99/);
});

test('a removed LUN stops before its DRBD resource is demoted', () => {
  const copy = (id, fields) => ({ ...iscsi.elements[id], id: `${id}-1`, ...fields });
  const volumeId = 'drbd-lun0-volume-0-1';
  const more = adding(
    iscsi,
    copy('drbd-lun0', { name: 'lun1', resourceName: 'lun1', port: 7799 }),
    copy('drbd-lun0-volume-0', { resourceId: 'drbd-lun0-1', minor: 1 }),
    ...['alice', 'bob'].flatMap((host) => [
      copy(`disk-${host}-lun0`, { device: '/dev/vg0/lun1' }),
      copy(`drbd-lun0-${host}`, { resourceId: 'drbd-lun0-1', disks: [{ volumeId, backingId: `disk-${host}-lun0-1` }] }),
    ]),
  );
  const { rawVolumes } = iscsi.elements['service-iscsi'];
  const plan = planOf(
    patched(more, { 'service-iscsi': { rawVolumes: [...rawVolumes, { storageId: volumeId, lun: 1 }] } }),
    iscsi,
  );
  expect(expectedCib(plan, 'between')).toMatch(
    /<rsc_order [^>]*first="p_drbd_lun1-clone" first-action="promote" then="p_iscsi_target_lun1"/,
  );
  expect(expectedCib(plan, 'after')).not.toContain('lun1');
});

test('a changed device that unfences restarts the resources that depend on it', () => {
  const current = variants.find(({ id }) => id === 'fence-scsi').design();
  const [step] = planOf(current, patched(current, { [first(current, 'fence-device').id]: { randomDelay: 9 } })).steps;
  expect(step).toMatchObject({
    impact: 'interrupts',
    restarts: expect.arrayContaining(['p_lvm_vg_kolab', 'p_fs_kolab', 'p_imap']),
  });
});

test('the logical volume of a new guest is asked for before the guest starts', () => {
  const guests = designOf('san-guests');
  expectInOrder(
    planOf(without(guests, 'guest-erp'), guests),
    /^manual: Create the logical volume vg_guests\/erp/,
    /p_guest_erp/,
  );
});

test('a further host for guests gets the shutdown order of libvirt', () => {
  const guests = designOf('san-guests');
  const fewer = patched(
    guests,
    Object.fromEntries(
      elementsOf(guests, 'service').map(({ id }) => [id, { serverId: 'server-kvm1', standbyIds: ['server-kvm2'] }]),
    ),
  );
  const { steps } = planOf(fewer, guests);
  expect(steps.filter(({ commands }) => commands.join().includes('quorate-libvirt.conf'))).toMatchObject([
    { hosts: ['kvm3'] },
  ]);
});

test('after a new hostname, the manual edits are only the lines that change', () => {
  const { steps } = planOf(pair, patched(pair, { 'server-bob': { hostName: 'carol' } }));
  const { diff } = steps.find(({ title }) => title.startsWith('Change by hand'));
  expect(diff.match(/^[-+]\s.*/gm).map((line) => line.replace(/\s+/, ''))).toEqual([
    '-name: bob',
    '+name: carol',
    '-on bob {',
    '+on carol {',
  ]);
});

test('a runbook step that is written for new hosts becomes a manual step on a running one', () => {
  const current = patched(nfs, { 'service-web-3': { dataPath: '/var/local/web' } });
  expect(outline(planOf(current, nfs))).toContain(
    'manual: By hand: Prepare the data directories of apache2 as mount points for /srv/files/kolab (web3)',
  );
});

test('another preferred server does not ask to copy the data again', () => {
  const current = designOf('glusterfs');
  const { serverId, standbyIds } = current.elements['service-smtp'];
  const target = patched(current, { 'service-smtp': { serverId: standbyIds[0], standbyIds: [serverId] } });
  expect(outline(planOf(current, target))).toEqual([expect.stringContaining('Change the Pacemaker configuration')]);
});

test('a mount point with another last component does not ask to create its filesystem again', () => {
  const target = patched(postgres, {
    'mount-alice-srv-pgdata': { path: '/data/pg' },
    'service-postgresql': { dataPath: '/data/pg/postgresql' },
  });
  expect(planOf(postgres, target).steps.filter(({ impact }) => impact === 'manual')).toEqual([]);
});

test('the step that lifts the access list of a GlusterFS volume says so', () => {
  const current = designOf('groupware');
  const { id } = first(current, 'gluster-volume');
  const restricted = patched(current, { [id]: { allow: ['10.9.*'] } });
  expect(planOf(restricted, patched(current, { [id]: { allow: ['*'] } })).steps[0].explanation).toContain(
    'Any host can then mount',
  );
});

test('removing the service that an address follows needs no manual step', () => {
  const plan = planOf(postgres, engine.remove(postgres, [first(postgres, 'service').id]));
  expect(outline(plan).filter((line) => line.startsWith('manual'))).toEqual([]);
  expect(expectedCib(plan, 'before')).toContain('IPaddr2');
  expect(expectedCib(plan, 'after')).not.toContain('IPaddr2');
});

test('a removed service is stopped with the instance that runs its daemon', () => {
  const design = { ...designOf('kolab-tiers'), targetOs: 'debian-12' };
  const [stop] = inOrder(planOf(design, without(design, 'service-mx1')), ['Stop and disable']);
  expect(stop.commands).toEqual(['systemctl disable --now postfix', 'systemctl stop postfix@-']);
  expect(stop.check).toBe('! systemctl is-active --quiet postfix@-');
});

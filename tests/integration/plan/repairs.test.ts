// The scripts that repair a cluster, with the real tools of Pacemaker, Corosync and DRBD on their files.
import { describe, expect, test } from 'vitest';
import { patchElement, putElements, removeElements } from '../../../src/core/edits/edit.ts';
import { engine } from '../../../src/engine/engine.ts';
import { PLAN_LAB_TOOLS } from '../../hosts/planLab.ts';
import { collectedFrom, pair as withService, planOf, withCarolFor, withThirdNode } from '../../plan/repairs.ts';
import { hasTools } from '../hasTools.ts';
import { CIB, deployedFiles, SECRET } from './deployedFiles.ts';
import { withRunningHosts } from './runningHosts.ts';
import { isFull } from '../../support/full.ts';

const pair = removeElements(engine.catalog, withService, ['service-web']);
const DISK = '/dev/vg0/kolab';
const RESOURCE = 'etc/drbd.d/kolab.res';
const COROSYNC = 'etc/corosync/corosync.conf';

/** A file stands in for the disk. */
const newDisk = (device) => `mkdir -p "$(dirname ${device})" && truncate -s 8M ${device}`;
const simulate = (options) => `crm_simulate -x "$CIB_file" ${options} --simulate --save-output "$CIB_file"`;
const FENCED = `cibadmin --create --scope constraints --xml-text '<rsc_location rsc="p_drbd_kolab-clone" id="drbd-fence-by-handler-kolab-p_drbd_kolab-clone"><rule role="Master" score="-INFINITY" id="fenced-rule"><expression attribute="#uname" operation="ne" value="alice" id="fenced-test"/></rule></rsc_location>'`;

/** Runs `use` with the hosts of the pair and those that only the target has. */
function withHosts(target, use, files = deployedFiles(pair)) {
  const added = Object.values(target.elements).filter(
    ({ id, type }) => !pair.elements[id] && /^(server|address)$/.test(type),
  );
  return withRunningHosts(putElements(pair, added), files, use);
}

async function expectApplied(hosts, variables) {
  const { code, output } = await hosts.apply(['--yes'], '', variables);
  expect(code, output).toBe(0);
  return output;
}

describe.concurrent.skipIf(!hasTools(...PLAN_LAB_TOOLS))('apply.sh', () => {
  test('sets up a blank server from the survivor, and starts Pacemaker only when Corosync has found it', () => {
    const files = Object.fromEntries(Object.entries(deployedFiles(pair)).filter(([path]) => !path.startsWith('bob/')));
    for (const path of [RESOURCE, COROSYNC]) files[`alice/${path}`] += '# only on the host\n';
    const use = async (hosts) => {
      await hosts.run('alice', `${simulate('--node-down bob')} && ${FENCED} && echo UpToDate/Outdated >/run/dstate`);
      await hosts.run('alice', `install -D -m 600 /etc/corosync/authkey /etc/quorate/secrets/drbd_secret`);
      await hosts.run('bob', `${newDisk(DISK)} && : >/run/dstate && : >/etc/hosts && echo 1 >/run/nodes`);
      const current = collectedFrom(pair, 'alice', hosts.files());
      hosts.load(planOf(current, current, 'bob'));
      // The stand-in cannot see the peer connect.
      await hosts.run('alice', 'rm /run/dstate');
      await hosts.run(
        'bob',
        `sed -i 's/wait_for 60 "corosync-quorumtool/wait_for 0 "corosync-quorumtool/' /shared/plan/steps/lib.sh`,
      );
      hosts.takeLog();
      expect(await hosts.apply(['--yes'])).toMatchObject({
        code: 1,
        output: expect.stringMatching(/no firewall is active, so every host could reach .*7788\/tcp/),
      });
      expect(await hosts.apply(['--yes'], '', ['CONFIRM=open-ports'])).toMatchObject({
        code: 1,
        output: expect.stringContaining('bob does not reach all other nodes'),
      });
      await hosts.run('bob', '! systemctl is-active pacemaker && ! systemctl is-active corosync && rm /run/nodes');
      const output = await expectApplied(hosts);
      const log = hosts.takeLog();
      expect(log.match(/.* drbdadm create-md .*/g)).toEqual(['bob drbdadm create-md --force kolab/0']);
      expect(log).not.toMatch(/action (Stop|Move|Demote|Restart) +p_/);
      expect(output + log).not.toContain(SECRET);
      const after = hosts.files();
      for (const path of [RESOURCE, COROSYNC, 'etc/drbd.d/global_common.conf'])
        expect(after[`bob/${path}`]).toBe(files[`alice/${path}`]);
      expect(await hosts.run('bob', 'cat /etc/corosync/authkey /etc/quorate/secrets/drbd_secret')).toBe(
        SECRET.repeat(44),
      );
      expect(after[CIB]).not.toContain('drbd-fence-by');
    };
    return withHosts(pair, use, files);
  });

  test('sees that a node which it replaces has become the active one', () =>
    withHosts(pair, async (hosts) => {
      const plan = planOf(pair, withCarolFor(pair, 'bob'));
      hosts.load({ ...plan, steps: [] });
      const number = plan.steps.findIndex(({ title }) => title === 'Stop the cluster on bob') + 1;
      const preview = () => hosts.run('bob', `bash /shared/plan/steps/run.sh preview ${number}; echo "status $?"`);
      expect(await preview()).toContain('status 0');
      await hosts.run(
        'alice',
        'for value in on off; do crm_attribute --node alice --name standby --update $value && crm_resource --wait; done',
      );
      expect(await preview()).toMatch(/p_fs_kolab[^]*status 3/);
    }));

  if (isFull)
    test('skips a dead server that it replaces', () => {
      const target = withCarolFor(pair, 'bob');
      return withHosts(target, async (hosts) => {
        await hosts.run('alice', `${simulate('--node-down bob')} && : >/shared/dead-bob`);
        await hosts.run('carol', `${newDisk(DISK)} && : >/run/dstate && : >/etc/hosts`);
        const plan = planOf(pair, target);
        hosts.load(plan);
        // The file that stands in for the disk is no block device.
        const disk = plan.steps.findIndex(({ title }) => title.includes('exists and is empty')) + 1;
        await hosts.run('carol', `sed -i 's/^step_${disk}_run() {/& return/' /shared/plan/steps/run.sh`);
        expect(await expectApplied(hosts, ['QUORATE_WAIT=1'])).toContain('bob cannot be reached');
        const [files, wanted] = [hosts.files(), deployedFiles(target)];
        const words = (text) => text.split(/\s+/).join(' ');
        for (const path of [`alice/${RESOURCE}`, `carol/${RESOURCE}`, `alice/${COROSYNC}`, `carol/${COROSYNC}`])
          expect(words(files[path])).toBe(words(wanted[path]));
        expect(files[CIB]).not.toMatch(/uname="bob"|primitive [^>]*"fence_bob"/);
      });
    });

  if (isFull)
    test('adds a node without a replica, and nothing moves', () => {
      const target = withThirdNode(pair);
      return withHosts(target, async (hosts) => {
        await hosts.run('carol', ': >/etc/hosts');
        hosts.load(planOf(pair, target));
        await expectApplied(hosts);
        expect(hosts.takeLog()).not.toMatch(/action \w+ +p_/);
        expect(hosts.files()[`carol/${COROSYNC}`]).not.toContain('two_node');
        expect(await hosts.apply(['--undo', '--yes'])).toMatchObject({ code: 0 });
        expect(hosts.files()[`alice/${COROSYNC}`]).toContain('two_node');
        expect(hosts.files()[CIB]).not.toContain('uname="carol"');
      });
    });

  test('overwrites a disk with data only if confirmed, never the last copy, and again after a second failure', () =>
    withHosts(pair, async (hosts) => {
      hosts.load(planOf(pair, pair, `bob:${DISK}`));
      await hosts.run('bob', `${newDisk(DISK)} && mkswap ${DISK} && echo UpToDate/DUnknown >/run/dstate`);
      expect((await hosts.apply()).output).toContain(`CONFIRM=bob:${DISK} bash apply.sh`);
      expect((await hosts.apply([], '', [`CONFIRM=bob:${DISK}`])).output).toContain('may have the only copy');
      await hosts.run('bob', `blkid -p ${DISK} && echo Diskless/UpToDate >/run/dstate`);
      await hosts.run('alice', 'echo Inconsistent/Diskless >/run/dstate');
      expect((await hosts.apply([], '', [`CONFIRM=bob:${DISK}`])).output).toContain('not true on alice');
      expect(hosts.takeLog()).not.toContain('create-md');
      await hosts.run('alice', 'rm /run/dstate');
      await expectApplied(hosts, [`CONFIRM=bob:${DISK}`]);
      await hosts.run('bob', ': >/run/dstate && : >/shared/interrupt-metadata');
      expect((await hosts.apply()).code).not.toBe(0);
      await expectApplied(hosts);
      expect(hosts.takeLog().match(/bob drbdadm create-md/g)).toHaveLength(3);
    }));

  test('corrects a fence device that has failed, but stops at any other failure', () =>
    withHosts(pair, async (hosts) => {
      await hosts.run(
        'alice',
        `crm_simulate -x "$CIB_file" --op-inject fence_bob_monitor_60000@alice=1 --save-input "$CIB_file"`,
      );
      hosts.load(planOf(pair, patchElement(pair, 'fence-alice', { delay: 9 })));
      expect((await hosts.apply()).output).toContain('fence_bob_monitor_60000 has failed on alice');
      hosts.load(planOf(pair, patchElement(pair, 'fence-bob', { ip: '10.3.1.99' })));
      await expectApplied(hosts);
      expect(hosts.files()[CIB]).toContain('10.3.1.99');
    }));

  test('installs no file that its program rejects', () =>
    withHosts(pair, async (hosts) => {
      hosts.load(planOf(pair, patchElement(pair, 'cluster-kolab', { token: 5000 })));
      await hosts.run('alice', "echo '/dev/sda1 / ext4 defaults 0 1' >/etc/fstab");
      const before = hosts.files();
      const edit = (command) =>
        hosts.run(
          'alice',
          `bash -o pipefail -c '. /shared/plan/steps/lib.sh; WORK=$(mktemp -d); (eval "$1"; install_staged) 2>&1; true' bash "${command}"`,
        );
      expect(await edit("corosync_edit totem transport 'transport: udpu'")).toContain('corosync.conf is not valid');
      expect(await edit("drbd_set kolab net protocols 'protocols A;'")).toContain('kolab.res is not valid');
      expect(await edit("set_line /etc/fstab 2 /srv/a '/dev/sdb /srv/a b xfs defaults 0 0'")).toContain(
        'fstab is not valid',
      );
      expect(hosts.files()).toEqual(before);
      expect(await edit("set_line /etc/fstab 2 /srv/a '/dev/sdb /srv/a xfs defaults 0 0'")).toBe('');
      expect(hosts.files()['alice/etc/fstab']).toContain('/srv/a xfs');
    }));

  test('replaces a host in a resource file that has one implicit volume and shared statements', () => {
    const text = `resource kolab {
  device /dev/drbd0; disk ${DISK}; meta-disk internal;
  disk { on-io-error detach; }
  on alice { address 10.1.1.31:7788; } # bob is the peer
  on "bob" { address 10.1.1.32:7788; }
}
`;
    const use = async (hosts) => {
      hosts.load(planOf(pair, pair, `bob:${DISK}`));
      const edits = `drbd_rename kolab bob carol; drbd_rename kolab 10.1.1.32:7788 10.1.1.33:7788; drbd_set_host kolab carol 0 disk "disk /dev/sdx;"`;
      const dump = await hosts.run(
        'alice',
        `bash -o pipefail -c '. /shared/plan/steps/lib.sh; WORK=$(mktemp -d); ${edits}; install_staged; drbdadm dump all | drbd_facts kolab'`,
      );
      expect(dump).toContain(`disk of volume 0 on alice = ${DISK}\n`);
      expect(dump).toContain('disk of volume 0 on carol = /dev/sdx\n');
      expect(dump).toContain('address 10.1.1.33:7788 = in use');
      expect(hosts.files()[`alice/${RESOURCE}`].match(/.*bob.*/g)).toEqual([text.split('\n')[3]]);
    };
    return withHosts(pair, use, { ...deployedFiles(pair), [`alice/${RESOURCE}`]: text });
  });

  if (isFull)
    test('continues after it was killed in a step and in a check', () => {
      const target = patchElement(patchElement(pair, 'cluster-kolab', { token: 5000, stickiness: 500 }), 'drbd-kolab', {
        protocol: 'B',
      });
      return withHosts(pair, async (hosts) => {
        hosts.load(planOf(pair, target));
        for (const program of ['corosync-cfgtool', 'crm_resource']) {
          await hosts.run('alice', `: >/shared/kill-${program}`);
          const { code, output } = await hosts.apply();
          expect(code).not.toBe(0);
          expect(output).not.toContain('apply.sh:');
        }
        await expectApplied(hosts);
        expect(hosts.files()[`bob/${RESOURCE}`]).toContain('protocol B');
        expect(hosts.files()[`bob/${COROSYNC}`]).toContain('token: 5000');
      });
    });
});

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { patchElement, removeElements } from '../../src/core/edits/edit.ts';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { onThisSystem } from '../hosts/onThisSystem.ts';
import { openLab, until, type Lab } from '../hosts/lab.ts';
import { addRunbookHost, runScript } from '../hosts/runbookHost.ts';
import { drbd9Design } from '../support/drbdVariants.ts';
import { removeFolder, writeConfigs } from './bundleFolder.ts';
import { hasTools } from './hasTools.ts';

const HOSTS = ['alice', 'bob'] as const;
const ADDRESSES = { alice: ['10.1.1.31', '10.2.1.31'], bob: ['10.1.1.32', '10.2.1.32'] };
const BEFORE = [
  '00-preflight',
  '05-secrets',
  '10-packages',
  '15-files',
  '20-network-firewall',
  '30-storage',
  '35-shared-storage',
];

/** Output that looks like a fault on a healthy cluster. */
const MISLEADING = /Stack: unknown|Multiple attributes match/;

const labFile = (name: string): string =>
  readFileSync(fileURLToPath(new URL(`../hosts/${name}`, import.meta.url)), 'utf8');

/** Agents of the lab keep a state in a file where the real ones want a device. */
const PREPARE = [
  'mv /usr/local/sbin/systemctl /usr/local/sbin/systemctl.units',
  'mv /usr/local/sbin/clusterUnits.sh /usr/local/sbin/systemctl',
  'mv /usr/sbin/fence_ipmilan /usr/sbin/fence_ipmilan.real',
  'mv /usr/local/sbin/fenceAgent.sh /usr/sbin/fence_ipmilan',
  'cp --remove-destination /usr/lib/ocf/resource.d/pacemaker/Stateful /usr/lib/ocf/resource.d/linbit/drbd',
  'mv /usr/lib/ocf/resource.d/heartbeat/Filesystem /usr/lib/ocf/resource.d/heartbeat/Filesystem.real',
  'mv /usr/local/sbin/filesystemAgent.sh /usr/lib/ocf/resource.d/heartbeat/Filesystem',
  'rm -rf /var/lib/pacemaker/cib/* /var/lib/pacemaker/pengine/* /etc/corosync/corosync.conf /etc/corosync/authkey',
  'mkdir -p /var/log/corosync /var/log/cluster /etc/quorate/secrets',
  'for ip in 10_3_1_31 10_3_1_32; do echo "a&b<c" >/etc/quorate/secrets/fence_$ip; done',
  'head -c 256 /dev/zero >/etc/quorate/secrets/corosync_authkey',
  'head -c 256 /dev/zero >/etc/quorate/secrets/pacemaker_authkey',
  'echo word >/etc/quorate/secrets/drbd_secret',
  // What the package of Cyrus would have made, and a mail from before there was a cluster.
  "printf '%s\\n' 'configdirectory: /var/lib/cyrus' 'partition-default: /var/spool/cyrus/mail' >/etc/imapd.conf",
  'mkdir -p /var/lib/cyrus /var/spool/cyrus/mail /var/spool/cyrus/news /var/spool/sieve && hostname >/var/spool/cyrus/mail/1.',
  // What was done before is the business of another judge.
  `mkdir -p /var/lib/quorate/drbd-single-primary && cd /opt/bundle && sha256sum MANIFEST.sha256 | (cd /var/lib/quorate/drbd-single-primary && tee ${BEFORE.map((phase) => `${phase}.sh`).join(' ')})`,
];

/** DRBD as it tells of itself in good health. */
const DRBD = `#!/bin/sh
case $1 in
  --version) echo "DRBD_KERNEL_VERSION=9.2.14"; /usr/sbin/drbdadm --version | grep ^DRBDADM_ ;;
  dump) DRBD_DRIVER_VERSION_OVERRIDE=9.2.14 exec /usr/sbin/drbdadm "$@" ;;
  *) echo "kolab role:Primary\n  disk:UpToDate\n  bob role:Secondary\n    peer-disk:UpToDate" ;;
esac
`;

/** The pair with one service. */
function design(): Design {
  const pair = onThisSystem(drbd9Design('drbd-single-primary'));
  const others = Object.values(pair.elements).flatMap(({ type, id }) =>
    type === 'service' && id !== 'service-imap' ? [id] : [],
  );
  return patchElement(removeElements(engine.catalog, pair, others), 'cluster-kolab', { token: 1000 });
}

/** There is no systemd in the lab: what it would start keeps a state in a file. */
function writeBundle(): string {
  const folder = writeConfigs(design());
  const file = join(folder, 'cluster/cib.xml');
  const text = readFileSync(file, 'utf8');
  const changed = text.replace('class="systemd" type="cyrus-imapd"', 'class="ocf" provider="pacemaker" type="Dummy"');
  if (changed === text) throw new Error('the configuration has no service to take the place of');
  writeFileSync(file, changed);
  return folder;
}

describe.skipIf(!hasTools('unshare', 'nsenter', 'corosync', 'pacemakerd', 'fence_ipmilan'))(
  'the runbook of a cluster of two servers',
  () => {
    let lab: Lab;
    let bundle: string;

    const ask = async (host: string, command: string): Promise<string> => (await lab.run(host, command)).output.trim();
    const faults = async (hosts: readonly string[], script: string, confirm = ''): Promise<string> => {
      const outcomes: string[] = [];
      for (const host of hosts) {
        const { code, output } = await runScript(lab, host, script, confirm);
        if (code !== 0 || MISLEADING.test(output)) outcomes.push(`${script} on ${host}: ${output}`);
      }
      return outcomes.join('');
    };

    /** Does to a server what its power switch would, as soon as the other one asks for it, and lets it boot again. */
    const power = async (by: string, target: string): Promise<string> => {
      const wanted = await lab.run(
        by,
        'for _ in $(seq 1 300); do [ -s /run/fence-wanted ] && cat /run/fence-wanted && break; sleep 0.2; done',
      );
      await ask(target, 'pkill -9 pacemaker; pkill -9 -x corosync; rm -rf /dev/shm/qb-* /run/crm');
      await ask(by, 'rm /run/fence-wanted; : >/run/fence-done');
      // The target boots only after the survivor has recorded the fencing and the loss of the member.
      await until(async () =>
        (await ask(by, `stonith_admin --history ${target} --output-as xml`)).includes('status="success"'),
      );
      await until(async () => (await ask(by, 'crm_node --list')).includes(`${target} lost`));
      await ask(target, 'systemctl start corosync');
      await until(async () => (await lab.run(target, 'corosync-cmapctl -g totem.cluster_name')).code === 0);
      await ask(target, 'systemctl start pacemaker');
      return wanted.output.trim();
    };

    beforeAll(async () => {
      bundle = writeBundle();
      lab = await openLab();
      for (const host of HOSTS) {
        await addRunbookHost(lab, host, bundle);
        for (const address of ADDRESSES[host]) await lab.run(host, `ip addr add ${address}/24 dev eth0`);
        for (const name of ['clusterUnits.sh', 'fenceAgent.sh', 'filesystemAgent.sh']) {
          await lab.put(host, `/usr/local/sbin/${name}`, labFile(name));
          await lab.run(host, `chmod 755 /usr/local/sbin/${name}`);
        }
        for (const name of ['drbdadm', 'drbdsetup']) await lab.put(host, `/usr/local/sbin/${name}`, DRBD);
        await lab.run(host, 'chmod 755 /usr/local/sbin/drbd*');
        const { code, output } = await lab.run(host, `set -e\n${PREPARE.join('\n')}`);
        if (code !== 0) throw new Error(output);
        const fault =
          (await faults([host], '15-files.sh', 'cyrus-imapd')) + (await faults([host], '20-network-firewall.sh'));
        if (fault !== '') throw new Error(fault);
      }
    });
    afterAll(async () => {
      for (const host of HOSTS) await lab.run(host, 'pkill -9 -x pacemakerd; pkill -9 corosync; pkill -9 pacemaker-');
      await lab.close();
      removeFolder(bundle);
    });

    test('no member joins before the example address is confirmed', async () => {
      for (const host of HOSTS) {
        expect(await faults([host], '40-cluster.sh')).toContain('CONFIRM=192.0.2.10');
        // The key is the next step, and without it the script ends there.
        await ask(host, 'mv /etc/quorate/secrets/corosync_authkey /run/');
        expect(await faults([host], '40-cluster.sh', '192.0.2.10')).toContain('corosync_authkey');
        await ask(host, 'mv /run/corosync_authkey /etc/quorate/secrets/');
      }
    });

    test('no member joins while a service would use directories of its own host', async () => {
      await ask('alice', 'cd /var/spool/cyrus && rmdir mail && mv mail.before-quorate mail');
      await ask('alice', 'sed -i /cyrus.mail/d /var/lib/quorate/*/binds');
      expect(await faults(['alice'], '40-cluster.sh')).toContain(
        '/var/spool/cyrus/mail does not resolve to a path under /srv/kolab',
      );
      expect(await faults(['alice'], '15-files.sh')).toContain('CONFIRM=cyrus-imapd');
      expect(await ask('alice', 'cat /var/spool/cyrus/mail/1.; pgrep corosync')).toBe('alice');
      expect(await faults(['alice'], '15-files.sh', 'cyrus-imapd')).toBe('');
      expect(await ask('alice', 'ls -A /var/spool/cyrus/mail')).toBe('');
      expect(await ask('alice', 'cat /etc/systemd/system/cyrus-imapd.service.d/quorate-mounts.conf')).toContain(
        'ConditionPathIsMountPoint=/var/spool/cyrus/mail',
      );
    });

    test('members find each other, and the configuration is there with nothing started', async () => {
      expect(await faults(HOSTS, '40-cluster.sh')).toBe('');
      expect(await ask('alice', 'crm_node --list')).toMatch(/1 alice member\n2 bob member/);
      expect(await ask('alice', 'crm_attribute --type crm_config --name maintenance-mode --query --quiet')).toBe(
        'true',
      );
      expect(await ask('alice', 'crm_resource --resource p_ip_kolab --locate 2>&1')).toContain('NOT running');
      expect(await ask('alice', 'crm_mon -1')).toContain('Stack: corosync');
      expect(await faults(HOSTS, '40-cluster.sh')).toBe('');
    });

    test('no node is fenced without confirmation', async () => {
      expect(await faults(['alice'], '50-fencing-test.sh', 'alice')).toContain('CONFIRM=bob');
      expect(await faults(['bob'], '50-fencing-test.sh', 'alice')).toContain('fence bob from alice first');
      expect(await ask('alice', 'ls /run/fence-wanted 2>&1')).toContain('No such file');
    });

    test('each member is fenced by the other, comes back, and is not fenced again', async () => {
      const [first, bob] = await Promise.all([faults(['alice'], '50-fencing-test.sh', 'bob'), power('alice', 'bob')]);
      expect([first, bob]).toEqual(['', 'bob']);
      expect(await faults(['alice'], '60-resources.sh')).toContain('run 50-fencing-test.sh on bob first');
      const [second, alice] = await Promise.all([
        faults(['bob'], '50-fencing-test.sh', 'alice'),
        power('bob', 'alice'),
      ]);
      expect([second, alice]).toEqual(['', 'alice']);
      expect(await faults(HOSTS, '50-fencing-test.sh')).toBe('');
    });

    test('the cluster starts everything where the design has it, once, even if the other node is ready first', async () => {
      // Like DRBD that has not connected yet, the agent on alice starts without a promotion score.
      const agent = '/usr/lib/ocf/resource.d/linbit/drbd';
      await ask('alice', `sed -i '/^stateful_start/,/^}/ { /set_promotion_score/d }' ${agent}`);
      const connect = async () => {
        await until(async () => (await ask('bob', 'ip -o address show to 192.0.2.10')) !== '');
        await ask('alice', 'crm_attribute --node alice --lifetime reboot --name master-p_drbd_kolab --update 5');
      };
      const [first] = await Promise.all([runScript(lab, 'alice', '60-resources.sh', ''), connect()]);
      expect([first.code, first.output]).toEqual([
        0,
        expect.stringContaining('promoted on bob, which was ready first'),
      ]);
      expect(first.output).not.toMatch(MISLEADING);
      expect(first.output).not.toContain('warning:');
      expect(await ask('alice', 'cibadmin --query --scope constraints')).not.toContain('cli-');
      expect(await ask('alice', 'ip -o address show to 192.0.2.10')).toContain('192.0.2.10/24');
      expect(await faults(['alice'], '60-resources.sh')).toBe('');
    });

    test('a service waits until its data is on the volume on every member', async () => {
      expect(await ask('alice', 'crm_resource --resource p_imap --locate 2>&1')).toContain('NOT running');
      expect(await faults(['alice'], '80-verify.sh')).toContain('run 70-clients.sh on alice first');
      // A host that was not asked yet, and one that numbers the owner of the files otherwise.
      await ask('alice', 'echo "cyrus:x:901:8::/var/lib/cyrus:/bin/sh" >>/etc/passwd');
      await ask('alice', 'chown -R cyrus /var/spool/cyrus/mail.before-quorate');
      await ask('bob', 'echo "cyrus:x:902:8::/var/lib/cyrus:/bin/sh" >>/etc/passwd');
      expect(await faults(['bob'], '70-clients.sh')).toContain('run 70-clients.sh on alice first');
      expect(await faults(['alice'], '70-clients.sh')).toBe('');
      expect(await faults(['bob'], '70-clients.sh')).toContain('the ID 901 on alice but 902 on this host');
      expect(await ask('alice', 'crm_resource --resource p_imap --locate 2>&1')).toContain('NOT running');
    });

    test('it starts when every member finds the data on the volume, and no earlier data is lost', async () => {
      await ask('bob', 'sed -i s/:902:/:901:/ /etc/passwd');
      expect(await faults(['bob'], '70-clients.sh')).toBe('');
      expect(await ask('alice', 'crm_resource --resource p_imap --locate 2>&1')).toContain('running on: alice');
      const mail = '/srv/kolab/imap/var/spool/cyrus/mail';
      expect(await ask('alice', `cat ${mail}/1. /var/spool/cyrus/mail/1. && stat -c %U ${mail}/1.`)).toBe(
        'alice\nalice\ncyrus',
      );
      expect(await ask('bob', 'ls -A /var/spool/cyrus/mail; cat /var/spool/cyrus/mail.before-quorate/1.')).toBe('bob');
      expect(await faults(HOSTS, '70-clients.sh')).toBe('');
    });

    test('a directory that no longer resolves to the volume is detected', async () => {
      await ask('bob', 'echo "metapartition-default: /var/lib/meta" >>/etc/imapd.conf; mkdir /var/lib/meta');
      for (const script of ['40-cluster.sh', '70-clients.sh', '80-verify.sh']) {
        const fault = await faults(['bob'], script);
        expect(fault).toContain('/var/lib/meta does not resolve to a path under /srv/kolab');
        expect(fault).toContain('CONFIRM=cyrus-imapd runbook/15-files.sh');
      }
      await ask('bob', 'sed -i /^metapartition/d /etc/imapd.conf');
    });

    test('the configuration can be reloaded without stopping resources', async () => {
      await ask('bob', 'sed -i "s/ value=\\"200\\"/ value=\\"300\\"/" /opt/bundle/cluster/cib.xml');
      // What somebody has told the cluster by hand is not lost without a word.
      await ask('bob', 'crm_resource --resource p_ip_kolab --ban --node bob');
      await ask(
        'bob',
        'crm_resource --resource p_ip_kolab --meta --set-parameter target-role --parameter-value Started',
      );
      const asked = await faults(['bob'], '40-cluster.sh');
      expect(asked).toMatch(/CONFIRM=cib /);
      expect(asked).toContain(
        'Removes cli-ban-p_ip_kolab-on-bob, p_ip_kolab-meta_attributes-target-role from the running configuration',
      );
      expect(asked).toMatch(/< .*name="resource-stickiness" value="200"[^]*> .*name="resource-stickiness" value="300"/);
      expect(await faults(['bob'], '40-cluster.sh', 'cib')).toBe('');
      expect(await faults(['alice'], '60-resources.sh')).toBe('');
      expect(await ask('alice', 'crm_resource --resource p_imap --locate 2>&1')).toContain('running on: alice');
      expect(await ask('alice', 'crm_attribute --type rsc_defaults --name resource-stickiness --query --quiet')).toBe(
        '300',
      );
      expect(await faults(HOSTS, '70-clients.sh')).toBe('');
    });

    test('a resource on its other member after a failover is reported, and is not an error', async () => {
      const settle = 'crm_resource --wait --timeout=60s';
      await ask('alice', `crm_resource --resource g_kolab --move --node bob && ${settle}`);
      const words = 'p_drbd_kolab is promoted on bob, but the design places it on alice. To move it back';
      const moved = await runScript(lab, 'alice', '60-resources.sh', '');
      expect([moved.code, moved.output]).toEqual([0, expect.stringContaining(words)]);
      // Back by the command that was told.
      await ask('alice', `crm_resource --resource g_kolab --move --node alice && ${settle}`);
      await ask('alice', `crm_resource --resource g_kolab --clear && ${settle}`);
      const back = await runScript(lab, 'alice', '60-resources.sh', '');
      expect([back.code, back.output]).toEqual([0, expect.not.stringContaining('warning:')]);
    });

    test('the verification passes on a healthy cluster, and reports what is missing', async () => {
      expect(await faults(HOSTS, '80-verify.sh')).toBe('');
      await ask('bob', 'pkill -9 pacemaker; pkill -9 -x corosync');
      await ask('alice', 'for _ in $(seq 1 50); do crm_node --list | grep " bob lost" && break; sleep 0.2; done');
      expect(await faults(['alice'], '80-verify.sh')).toContain('has quorum with all 2 votes');
    });
  },
);

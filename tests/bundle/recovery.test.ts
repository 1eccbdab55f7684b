import { describe, expect, test } from 'vitest';
import { textOf } from '#bundle/files/configFragment.ts';
import { engine } from '#engine/engine.ts';
import { generator } from '#engine/generator.ts';
import { productionExamples } from '#templates/production/index.ts';
import { stubbedRun } from '../support/stubbedRun.ts';

const TEMPLATES = [...engine.templates, ...productionExamples];
const designOf = (id) => engine.startFrom(TEMPLATES.find((one) => one.id === id));
const filesOf = (design) =>
  new Map(generator.configs(engine.analyze(design)).map(({ path, lines }) => [path, textOf(lines)]));
const known = new Map();
const bundleOf = (id) => known.get(id) ?? known.set(id, filesOf(designOf(id))).get(id);

/** The units that the drop-ins of a host add to the boot. */
const wantedOn = (id, host) =>
  [...bundleOf(id)]
    .filter(([path]) => path.startsWith(`hosts/${host}/etc/systemd/system/multi-user.target.d/`))
    .flatMap(([, text]) =>
      [...text.matchAll(/^Wants=(.*)/gm)].map(([, unit]) => unit.replace(/^quorate-|\.service$/g, '')),
    );

describe('at boot', () => {
  test.each([
    ['glusterfs', 'kolab1', ['retry@pacemaker.service', 'retry@srv-kolab.mount', 'starts.timer']],
    ['glusterfs', 'gluster1', []],
    ['nas', 'kolab2', ['retry@pacemaker.service', 'retry@srv-kolab.mount', 'starts.timer']],
    ['ha-nfs', 'web1', ['retry@srv-files.mount', 'retry@apache2.service']],
    ['drbd-single-primary', 'bob', ['retry@pacemaker.service', 'filesystems.timer', 'starts.timer']],
    [
      'san',
      'kolab1',
      [
        'retry@pacemaker.service',
        'filesystems.timer',
        'iscsi@10.10.1.41:3260',
        'iscsi@10.10.2.41:3260',
        'starts.timer',
      ],
    ],
  ])('%s repeats on %s what needs late storage', (id, host, units) => {
    expect(wantedOn(id, host)).toEqual(units);
  });

  test.each([
    ['fails with the start', 'multi-user.target', 'start', 1, ['start']],
    [
      'fails if the unit is gone soon after its start',
      'multi-user.target',
      'is-active',
      1,
      ['start', '10', 'is-active'],
    ],
    ['ends once the unit stays active', 'multi-user.target', 'nothing', 0, ['start', '10', 'is-active']],
    ['leaves a disabled unit alone', 'a.mount', 'nothing', 0, []],
  ])('the retry %s', (_, wantedBy, failing, status, actions) => {
    const unit = bundleOf('nas').get('hosts/kolab1/etc/systemd/system/quorate-retry@.service');
    const command = /^ExecStart=(.*)/m.exec(unit)[1].replaceAll('$$', '$').replace('%i', 'a.mount');
    const run = stubbedRun('retry', `#!/bin/sh\n${command}`, {
      stubs: { systemctl: `[ $1 != ${failing} ] && echo ${wantedBy}`, sleep: '' },
    });
    expect([run.status, run.calls.slice(1).map((call) => call.split(' ')[1])]).toEqual([status, actions]);
  });

  test('stopping a unit also stops its retry', () => {
    expect(bundleOf('nas').get('hosts/kolab1/etc/systemd/system/quorate-retry@.service')).toMatch(
      /^PartOf=%i$[^]*^\[Service]/m,
    );
    expect(bundleOf('nas').get('runbook/94-power-loss.md')).toContain("systemctl stop 'quorate-retry@*'");
  });

  test.each(TEMPLATES.map(({ id }) => id))('no data disk of %s can end in emergency mode', (id) => {
    const lines = [...bundleOf(id)].flatMap(([path, text]) =>
      path.endsWith('/etc/fstab') ? text.trim().split('\n') : [],
    );
    expect(lines.filter((line) => !/[ ,](?:nofail|noauto|_netdev)[ ,]/.test(line))).toEqual([]);
  });

  test('only DRBD 8.4 may bind to an address that is missing', () => {
    const path = 'hosts/alice/etc/sysctl.d/quorate-drbd.conf';
    expect(bundleOf('drbd-single-primary').get(path)).toMatch(/^net\.ipv4\.ip_nonlocal_bind = 1$/m);
    expect(bundleOf('drbd-single-primary').get('runbook/30-storage.sh')).toContain(
      'sysctl -q -p /etc/sysctl.d/quorate-drbd.conf',
    );
    expect(bundleOf('drbd-tie-breaker').has(path)).toBe(false);
  });
});

// tests/integration/pacemaker/retries.test.ts runs the script with Pacemaker's scheduler.
describe('the timer that repeats failed starts', () => {
  const listOf = (id, host, name) =>
    new RegExp(`^(?:declare -A )?${name}=\\(([^)]*)`, 'm')
      .exec(bundleOf(id).get(`hosts/${host}/etc/systemd/system/quorate-starts.sh`))[1]
      .match(/\S+/g) ?? [];

  test.each(TEMPLATES.map(({ id }) => id))('replaces every failure-timeout of %s', (id) => {
    const files = [...bundleOf(id)].filter(([path]) => path.startsWith('cluster/'));
    expect(files.filter(([, text]) => text.includes('failure-timeout'))).toEqual([]);
  });

  test.each([
    ['nas', 'kolab1', ['p_ip_kolab']],
    ['drbd-single-primary', 'alice', ['p_drbd_kolab', 'p_fs_kolab', 'p_ip_kolab']],
    ['drbd-dual-primary', 'alice', ['p_drbd_data', 'p_ip_ldap', 'p_ip_imap']],
  ])('may move in %s only what comes before the first service', (id, host, ids) => {
    expect(listOf(id, host, 'MOVABLE').filter((one) => /^p_(?!dir_)/.test(one))).toEqual(ids);
  });

  test('may move exports that have no address yet', () => {
    expect(listOf('ha-nfs', 'alice', 'MOVABLE')).toContain('p_export_files_web3');
    expect(listOf('ha-nfs', 'alice', 'MOVABLE')).not.toContain('p_ip_nfs');
  });

  test.each([
    ['nas', 'kolab2', 'p_imap', 'srv-kolab.mount'],
    ['glusterfs', 'kolab1', 'p_imap', 'srv-kolab.mount'],
    ['san', 'kolab1', 'p_fs_kolab', 'dev-mapper-kolab.device'],
    ['san', 'kolab1', 'p_imap', 'dev-mapper-kolab.device'],
  ])('knows the remote storage of %s on %s that %s needs', (id, host, resource, unit) => {
    const entries = listOf(id, host, 'STORAGE');
    expect(entries).toContain(`[${resource}]=${unit}`);
    expect(entries.filter((entry) => /^\[(p_ip|fence)_/.test(entry))).toEqual([]);
  });

  test('knows no remote storage of DRBD on local disks', () => {
    expect(listOf('drbd-single-primary', 'alice', 'STORAGE')).toEqual([]);
  });
});

describe('the page on power loss', () => {
  test('forces no promotion of DRBD 8.4, after which the returning host would report a split brain', () => {
    const commandsOf = (id) => sectionOf(id, 'DRBD').match(/(?<=^ {7}).*/gm);
    expect(commandsOf('drbd-single-primary')).toEqual([
      expect.stringMatching(/^DRBD_RESOURCE=kolab \/etc\/drbd\.d\/fence-peer\.sh --unreachable-peer-is-outdated/),
      'drbdadm primary kolab',
      'drbdadm secondary kolab',
    ]);
    expect(commandsOf('drbd-tie-breaker')[0]).toBe('drbdadm primary --force mail');
  });

  const sectionOf = (id, title) =>
    bundleOf(id).get('runbook/94-power-loss.md').split(`## ${title}`)[1].split('\n## ')[0];

  test.each([
    ['glusterfs', 'kolab1', 'gluster1'],
    ['ha-nfs', 'web1', 'alice'],
    ['nas', 'kolab1', 'filer'],
    ['san', 'kolab1', 'array'],
  ])('of %s stops %s before %s, and starts them the other way around', (id, client, storage) => {
    expect(sectionOf(id, 'Shutting')).toMatch(new RegExp(`${client}[^]*${storage}`));
    expect(sectionOf(id, 'Starting')).toMatch(new RegExp(`${storage}[^]*${client}`));
  });

  test.each(TEMPLATES.map(({ id }) => id))('of %s shuts down every host, and has the steps for a survivor', (id) => {
    const hosts = engine.analyze(designOf(id)).index.elements.filter(({ type }) => type === 'server');
    for (const { hostName } of hosts) expect(sectionOf(id, 'Shutting')).toContain(`\`${hostName}\``);
    expect(bundleOf(id).get('runbook/94-power-loss.md')).toMatch(/^## .*: only one \w+ survives$/m);
  });
});

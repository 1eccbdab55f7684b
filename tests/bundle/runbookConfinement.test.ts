import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import apparmor from '../../src/bundle/runbook/library/apparmor.sh?raw';
import type { Design, TargetOs } from '../../src/core/model/design.ts';
import { change, onTarget } from '../rules/designs.ts';
import { scratchHost, type ScratchHost } from '../support/scratchHost.ts';
import { presetsDesign } from '../variants/workloadVariants.ts';

const read = ({ root }: ScratchHost, path: string): string =>
  existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '';

/** A template whose services all have one role. */
function withRole(templateId: string, role: string, targetOs: TargetOs = 'el-9'): Design {
  const design = onTarget(targetOs, templateId)();
  const ids = Object.values(design.elements).flatMap(({ id, type }) => (type === 'service' ? [id] : []));
  return change(() => design, Object.fromEntries(ids.map((id) => [id, { role }])))();
}

const filesScript = (design: Design): string => scratchHost(design, '', '').script('15-files.sh');
const booleansOf = (design: Design): readonly string[] =>
  [...filesScript(design).matchAll(/ setsebool -P (\w+) on/g)].map(([, name]) => name!);

describe('SELinux', () => {
  /** `policy` and `label` hold the type of the data directory in the policy and on disk. Changes are logged in `calls`. */
  const MOCKS = `STATE=state DESIGN=design
selinuxenabled() { [ ! -e disabled ]; }
mountpoint() { [ ! -e standby ]; }
matchpathcon() { echo "u:r:$(cat policy):s0"; }
semanage() { echo "semanage $*" >>calls && echo "$4" >policy; }
restorecon() { echo "restorecon $*" >>calls && cp policy label; }
chcon() { echo "chcon $*" >>calls; }
stat() { if [ "$3" = /srv/pgdata ]; then echo u:r:unlabeled_t:s0; else echo "u:r:$(cat label):s0"; fi; }`;

  function hostWith(policy: string, design = onTarget('el-9', presetsDesign)()): ScratchHost {
    const host = scratchHost(design, 'alice', MOCKS);
    host.put('policy', policy);
    host.put('label', 'unlabeled_t');
    return host;
  }
  const deploy = (host: ScratchHost, name: string): number | null =>
    host.run(
      `${host.steps('15-files.sh', new RegExp(`SELinux type .*/${name}`))}\n${host.steps('70-clients.sh', new RegExp(`Label .*/${name}`))}`,
    ).status;
  const verify = (host: ScratchHost, name: string) =>
    host.run(host.steps('80-verify.sh', new RegExp(`/${name} has the SELinux`)));

  test.each([
    ['dovecot', 'mail_spool_t'],
    ['samba', 'samba_share_t'],
    ['nginx', 'httpd_sys_content_t'],
    ['guest', 'virt_image_t'],
  ])('the data directory of %s gets the type %s, once', (role, type) => {
    const host = hostWith('var_t');
    expect(verify(host, role).status).toBe(1);
    expect([deploy(host, role), deploy(host, role)]).toEqual([0, 0]);
    expect(read(host, 'calls').trim().split('\n')).toEqual([
      `semanage fcontext -a -t ${type} /srv/pgdata/${role}(/.*)?`,
      `restorecon -R /srv/pgdata/${role}`,
      'chcon --reference=/var/lib /srv/pgdata',
    ]);
    expect(verify(host, role)).toEqual({ status: 0, output: expect.not.stringContaining('warning') as string });
  });

  test('a specific type of the policy is kept, with a warning', () => {
    const host = hostWith('home_root_t');
    expect(deploy(host, 'dovecot')).toBe(0);
    expect(read(host, 'calls')).not.toContain('semanage');
    expect(verify(host, 'dovecot')).toEqual({
      status: 0,
      output: expect.stringContaining('assign mail_spool_t') as string,
    });
  });

  test('a standby host does not check the label, and a host without SELinux changes nothing', () => {
    const host = hostWith('mail_spool_t');
    host.put('standby', '');
    expect(verify(host, 'dovecot').status).toBe(0);
    const disabled = hostWith('var_t');
    disabled.put('disabled', '');
    expect([deploy(disabled, 'dovecot'), verify(disabled, 'dovecot').status, read(disabled, 'calls')]).toEqual([
      0,
      0,
      '',
    ]);
  });

  test('the path is not read as a regular expression', () => {
    const design = change(onTarget('el-9', presetsDesign), {
      'service-nginx': { dataPath: '/srv/pgdata/nginx.c++' },
    })();
    const host = hostWith('var_t', design);
    deploy(host, 'nginx');
    expect(read(host, 'calls')).toContain(String.raw`/srv/pgdata/nginx\.c\+\+(/.*)?`);
  });

  test('the shares of Samba are labeled after its databases are copied', () => {
    expect(hostWith('var_t').script('70-clients.sh')).toMatch(/Copy the data of smb[^]*Label \/srv\/pgdata\/samba/);
  });

  test.each([
    ['nas', 'dovecot', ['use_nfs_home_dirs']],
    ['nas', 'samba', ['mount_anyfile', 'samba_share_nfs']],
    ['nas', 'nginx', ['httpd_use_nfs']],
    ['glusterfs', 'guest', ['virt_use_fusefs']],
    ['san', 'haproxy', ['haproxy_connect_any']],
  ])('on %s, %s gets the booleans %j and no label', (templateId, role, booleans) => {
    const design = withRole(templateId, role);
    expect(booleansOf(design)).toEqual(booleans);
    expect(filesScript(design)).not.toContain('fcontext -a -t');
  });

  test('HAProxy gets its boolean without a data directory, and only on targets with SELinux', () => {
    expect(booleansOf(onTarget('sles-16', presetsDesign)())).toContain('haproxy_connect_any');
    expect(booleansOf(presetsDesign())).toEqual([]);
  });

  test('the runbook asks for the label of a service whose type it cannot determine', () => {
    const design = change(onTarget('el-9', presetsDesign), { 'service-custom': { directories: [] } })();
    expect(scratchHost(design, '', '').script('README.md')).toContain('label its data directory');
  });
});

describe('AppArmor', () => {
  const MOCKS = `STATE=state DESIGN=design
${apparmor.replaceAll('/etc/apparmor.d', 'profiles')}
aa-enabled() { :; }
apparmor_parser() { echo "$*" >>calls; }`;
  const slesHost = (): ScratchHost => scratchHost(onTarget('sles-15', presetsDesign)(), 'bob', MOCKS);
  const allow = (host: ScratchHost) => host.run(host.steps('15-files.sh', /AppArmor/));

  test('each profile with the mail store gets the data directory once, and keeps its local rules', () => {
    const host = slesHost();
    for (const name of ['imap', 'lmtp']) host.put(`profiles/dovecot.${name}`, '@{DOVECOT_MAILSTORE}/ rw,\n');
    host.put('profiles/dovecot.auth', '/etc/passwd r,\n');
    host.put('profiles/local/dovecot.imap', '# own');
    expect(allow(host).status).toBe(0);
    expect(allow(host).output).toContain('nothing left to do');
    expect(read(host, 'profiles/local/dovecot.imap')).toBe('# own\n"/srv/pgdata/dovecot/{,**}" rwkl,\n');
    expect(read(host, 'profiles/local/dovecot.lmtp')).toContain('/srv/pgdata/dovecot');
    expect(read(host, 'calls')).toBe('--replace profiles/dovecot.imap\n--replace profiles/dovecot.lmtp\n');
  });

  test('a host without the profiles is not changed', () => {
    const host = slesHost();
    expect(allow(host)).toEqual({ status: 0, output: expect.stringContaining('nothing left to do') as string });
    expect(existsSync(join(host.root, 'profiles'))).toBe(false);
  });
});

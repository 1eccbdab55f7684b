import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinDeployments, type RunbookStep } from '../../src/bundle/runbook/deployment.ts';
import { TARGET_OS, type Design, type TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { generators } from '../../src/kinds/generators.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';
import { scratchHost, type ScratchHost, type ShellResult } from '../support/scratchHost.ts';

const on = (design: Design | string, targetOs: TargetOs = 'el-9'): Design => ({
  ...(typeof design === 'string' ? templateDesign(design) : design),
  targetOs,
});

/** The design with other fields on all mounts and on all services. */
function patched(design: Design, fields: { readonly mount?: object; readonly service?: object }): Design {
  const byType = new Map(Object.entries(fields));
  const elements = Object.entries(design.elements).map(
    ([id, one]) => [id, { ...one, ...byType.get(one.type) }] as const,
  );
  return { ...design, elements: Object.fromEntries(elements) };
}

function fileOf(design: Design, ending: string): string {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith(ending));
  return (file?.lines ?? []).map(({ text }) => text).join('\n');
}

function stepsOf(design: Design, title: RegExp): readonly RunbookStep[] {
  const { steps } = joinDeployments(generators.map((kind) => kind.deploy(engine.analyze(design).view)));
  return steps.filter((step) => title.test(step.title));
}

test('only the targets that enforce SELinux get labels and booleans', () => {
  const targets = Object.keys(TARGET_OS) as TargetOs[];
  const having = (title: RegExp): readonly TargetOs[] =>
    targets.filter((targetOs) => stepsOf(on('san', targetOs), title).length > 0);
  const enforcing = ['el-8', 'el-9', 'el-10', 'sles-16'];
  expect(having(/SELinux/).toSorted()).toEqual(enforcing.toSorted());
});

describe('on storage that the cluster mounts', () => {
  test.each(['san', 'drbd-dual-primary'])('%s mounts each directory directly before its service', (template) => {
    const commands = fileOf(on(template), 'crm-commands.txt');
    expect(commands).toMatch(/^group .* p_dir_var_lib_imap p_dir_var_spool_imap p_imap\b/m);
    expect(commands).toMatch(
      /^primitive p_dir_var_www .* device=\S+\/www\/var\/www directory=\/var\/www .*options=bind /m,
    );
    expect(fileOf(on(template), 'etc/fstab')).not.toContain('bind');
  });

  test('Pacemaker holds the mounts until their source is copied', () => {
    const held = /^(keep_stopped|release) .*p_dir_var_lib_mysql/m;
    const steps = stepsOf(on('san'), /./).filter(({ run }) => held.test(run));
    expect(steps.map(({ stage }) => stage).toSorted()).toEqual(['load-cib', 'release-services']);
  });

  test('drbd-reactor starts them between the filesystem and the service, after a copy at the final path', () => {
    const design = on(reactorTieBreakerDesign());
    expect(fileOf(design, '.toml')).toMatch(
      /directory=\/srv\/r0 [^]*directory=\/var\/spool\/imap [^\n]*\n *"cyrus-imapd/,
    );
    const [copy] = stepsOf(design, /^Copy the data of cyrus-imapd/);
    expect(copy?.run).toMatch(/mount \/dev\/drbd0 \/srv\/r0 [^]*trap 'umount \/srv\/r0' EXIT[^]*label_data \/srv\/r0/);
  });

  test('a mount inside a service directory is refused by the preflight', () => {
    const design = patched(on('san'), { mount: { path: '/var/www/html' }, service: { dataPath: '/var/www/html' } });
    expect(stepsOf(design, /directories of httpd can be mounted/)).toMatchObject([
      { phase: 'preflight', run: expect.stringMatching(/^fail 'Change the mount point \/var\/www\/html/) as string },
    ]);
  });
});

describe.each([
  ['nas', 'nas1:/export/kolab', 'nosharecache,', 'httpd_use_nfs'],
  ['glusterfs', 'gluster1:/gv0', '', 'httpd_use_fusefs'],
])('on %s, which stores no labels', (template, device, separate, boolean) => {
  const design = on(template);
  const refusals = (from: Design): readonly string[] => stepsOf(from, /SELinux allows/).map(({ run }) => run);

  test('a directory is mounted with its context when its service starts', () => {
    const fstab = fileOf(design, 'kolab1/etc/fstab');
    const options = `${separate}context=system_u:object_r:mysqld_db_t:s0,noauto`;
    expect(fstab).toMatch(new RegExp(`^${device}/mysql/var/lib/mysql /var/lib/mysql \\w+ \\S+,${options} 0 0$`, 'm'));
    expect(fstab).toContain('\n/srv/kolab/www/var/www /var/www none bind,_netdev,noauto 0 0');
    expect(stepsOf(design, /^Make mariadb require/)[0]?.installs.text).toContain('systemctl start /var/lib/mysql');
    expect(stepsOf(design, /^Enable the SELinux boolean httpd/)).toMatchObject([{ run: `setsebool -P ${boolean} on` }]);
    expect(fileOf(design, '70-clients.sh')).not.toContain('label_data');
  });

  test('the preflight refuses Postfix unless the mount has a context', () => {
    expect(refusals(design)).toEqual([expect.stringContaining('postfix cannot use its data')]);
    const own = patched(design, { mount: { options: ['context=system_u:object_r:mail_data_t:s0'] } });
    expect(refusals(own)).toEqual([]);
    const errorsOf = (one: typeof design): string[] =>
      engine.analyze(one).findings.flatMap(({ severity, message }) => (severity === 'error' ? message : []));
    expect(errorsOf(own)).toEqual(errorsOf(design));
  });

  test('the preflight names the context for a mount at the directory itself', () => {
    const direct = patched(design, { mount: { path: '/var/lib/mysql' }, service: { dataPath: '/var/lib/mysql' } });
    expect(refusals(direct)).toContainEqual(expect.stringContaining('option context=system_u:object_r:mysqld_db_t:s0'));
  });
});

test('the preflight refuses only while SELinux is enforcing', () => {
  const host = scratchHost(on('nas'), 'kolab1', '');
  const check = (mode: string): number | null =>
    host.run(`getenforce() { echo ${mode}; }\n${host.steps('00-preflight.sh', /SELinux allows/)}`).status;
  expect(['Enforcing', 'Permissive'].map(check)).toEqual([1, 0]);
});

test('the teardown page releases the mounts and mentions no links', () => {
  const page = fileOf(on('nas'), '99-teardown.md');
  expect(page).toContain('| `/var/lib/mysql` | `/srv/kolab/mysql/var/lib/mysql` |');
  expect(page.match(/## Service data|symbolic link/g)).toEqual(['## Service data']);
});

describe('the data directory of MariaDB', () => {
  /** The files `active`, `mounted` and `label` hold the state of the host. Changes to SELinux are logged in `calls`. */
  const MOCKS = `STATE=$PWD/state DESIGN=mail CONFIRM=mariadb
systemctl() { [ "$1" != is-active ] || [ -e active ]; }
mountpoint() { grep -qxsF -- "$2" mounted; }
remember() { echo "$1" >>"$STATE/$DESIGN/files"; }
runuser() { shift 3; "$@"; }
selinuxenabled() { :; }
chcon() { :; }
restorecon() { echo "restorecon $*" >>calls; }
semanage() { echo "semanage $*" >>calls; }
matchpathcon() { if [[ $2 == */srv/* ]] && ! grep -qs semanage calls; then echo u:r:var_t; else echo u:r:db_t; fi; }
stat() { if [ "$2" = %C ]; then cat label; else command stat "$@"; fi; }
my_print_defaults() { cat options; }
export -f my_print_defaults`;
  const design = on('san');
  const DIRECTORY = 'var/lib/mysql';

  function run(host: ScratchHost, file: string, title: RegExp): ShellResult {
    return host.run(host.movedSteps(file, title));
  }
  const preflight = (host: ScratchHost): ShellResult => run(host, '00-preflight.sh', /directories of mariadb/);
  const prepare = (host: ScratchHost): ShellResult =>
    run(host, '15-files.sh', /of mariadb as mount|mariadb require|labels for the data of mariadb/);
  const read = ({ root }: ScratchHost, path: string): string => readFileSync(join(root, path), 'utf8');
  const sourceOf = ({ root }: ScratchHost): string => `${root}/srv/kolab/mysql${root}/${DIRECTORY}`;

  function freshHost(): ScratchHost {
    const host = scratchHost(design, 'kolab1', MOCKS);
    host.put(`${DIRECTORY}/table`, 'rows');
    return host;
  }

  function linkedHost(target: (host: ScratchHost) => string = sourceOf): ScratchHost {
    const host = scratchHost(design, 'kolab1', MOCKS);
    host.put(`${DIRECTORY}.before-quorate/table`, 'old rows');
    host.run(`ln -s ${target(host)} ${DIRECTORY}`);
    return host;
  }

  test('becomes an empty mount point that the unit requires, and a second run changes nothing', () => {
    const host = freshHost();
    expect(prepare(host).status).toBe(0);
    expect(readdirSync(join(host.root, DIRECTORY))).toEqual([]);
    expect(read(host, 'etc/systemd/system/mariadb.service.d/quorate-mounts.conf')).toBe(
      `[Unit]\nConditionPathIsMountPoint=${host.root}/srv/kolab\nConditionPathIsMountPoint=${host.root}/${DIRECTORY}\n`,
    );
    expect(read(host, 'calls')).toContain(`semanage fcontext -a -e ${host.root}/${DIRECTORY} ${sourceOf(host)}\n`);
    expect(prepare(host).output.match(/nothing left to do/g)).toHaveLength(3);
  });

  test('is copied to the storage and labeled there', () => {
    const host = freshHost();
    prepare(host);
    host.put('mounted', `${host.root}/srv/kolab\n`);
    expect(run(host, '70-clients.sh', /(Copy|Check that) the data of mariadb/).status).toBe(0);
    expect(readFileSync(`${sourceOf(host)}/table`, 'utf8')).toBe('rows');
    expect(read(host, 'calls')).toContain(`restorecon -R ${sourceOf(host)}\n`);
  });

  test('must be mounted and labeled where the service is running', () => {
    const host = freshHost();
    const verify = (): ShellResult => run(host, '80-verify.sh', /mariadb uses its|labels of the data of mariadb/);
    prepare(host);
    expect(verify().status).toBe(0);
    host.put('active', '');
    host.put('label', 'u:r:var_t');
    expect(verify().output).toMatch(/nothing is mounted at[^]*does not have the SELinux label/);
    host.put('mounted', `${host.root}/${DIRECTORY}\n`);
    host.put('label', 'u:r:db_t');
    expect(verify().status).toBe(0);
  });

  test('is refused if its data is elsewhere on the storage', () => {
    const host = linkedHost(({ root }) => `${root}/srv/kolab/other`);
    expect(preflight(host)).toEqual({
      status: 1,
      output: expect.stringContaining('the design expects it in') as string,
    });
  });

  test('is refused if an earlier bundle mounts it from other storage', () => {
    const host = freshHost();
    expect(prepare(host).status).toBe(0);
    host.run(`sed -i s,/srv/kolab/,/srv/old/, "$(find . -name binds)"`);
    expect(preflight(host)).toEqual({ status: 1, output: expect.stringContaining('/srv/old/mysql') as string });
  });

  test('is refused if the service is configured to use another local directory', () => {
    const host = freshHost();
    host.put('options', `--datadir=${host.root}/data\n`);
    const refusal = { status: 1, output: expect.stringContaining('which this bundle does not mount') as string };
    expect([preflight(host), prepare(host)]).toEqual([refusal, refusal]);
    expect(existsSync(join(host.root, `${DIRECTORY}.before-quorate`))).toBe(false);
  });
});

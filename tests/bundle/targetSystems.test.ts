import { execFileSync } from '../support/hostShell.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinDeployments } from '../../src/bundle/runbook/deployment.ts';
import { TARGET_OS, type Design, type TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { generators } from '../../src/kinds/generators.ts';
import { templateDesign } from '../support/drbdVariants.ts';
import { hypervisorDesign, sbdOnLunDesign } from '../support/fencingDesigns.ts';
import { reactorTieBreakerDesign } from '../support/reactorDesigns.ts';

const on = (targetOs: TargetOs, design: Design | string): Design => ({
  ...(typeof design === 'string' ? templateDesign(design) : design),
  targetOs,
});
const withFields = (design: Design, type: string, fields: object): Design => ({
  ...design,
  elements: Object.fromEntries(
    Object.entries(design.elements).map(([id, element]) => [
      id,
      element.type === type ? { ...element, ...fields } : element,
    ]),
  ),
});

function fileOf(design: Design, ending: string): string {
  const file = generator.configs(engine.analyze(design)).find(({ path }) => path.endsWith(ending));
  return file!.lines.map((line) => line.text).join('\n');
}
const deploymentOf = (design: Design) =>
  joinDeployments(generators.map((kind) => kind.deploy(engine.analyze(design).view)));
const packagesOf = (design: Design) => deploymentOf(design).packages.flatMap(({ packages }) => packages);

describe('Corosync', () => {
  const udpPorts = (design: Design) =>
    new Set(deploymentOf(design).ports.flatMap(({ protocol, ports }) => (protocol === 'udp' ? [ports] : [])));
  const linkCheck = (design: Design) => deploymentOf(design).steps.find(({ stage }) => stage === 'corosync-links')?.run;

  test('on SLES 15 uses unicast, passive rings on one port, and the status word of version 2', () => {
    const design = on('sles-15', 'drbd-single-primary');
    expect(fileOf(design, 'corosync.conf')).toMatch(/transport: udpu\n {2}rrp_mode: passive\n/);
    expect(udpPorts(design)).toEqual(new Set(['5405']));
    expect(linkCheck(design)).toContain('need_corosync_links FAULTY');
    expect(fileOf(withFields(design, 'cluster', { ringNetworkIds: ['network-ring'] }), 'corosync.conf')).not.toContain(
      'rrp_mode',
    );
  });

  test.each((Object.keys(TARGET_OS) as TargetOs[]).filter((os) => os !== 'sles-15'))('on %s uses knet', (os) => {
    const design = on(os, 'drbd-single-primary');
    expect(fileOf(design, 'corosync.conf').match(/transport: .*|rrp_mode/g)).toEqual(['transport: knet']);
    expect(udpPorts(design)).toEqual(new Set(['5405', '5406']));
  });
});

test('the CIB for Ubuntu 22.04 has the schema and feature set of Pacemaker 2.1.2', () => {
  expect(fileOf(on('ubuntu-22.04', 'san'), 'cib.xml')).toContain(
    'crm_feature_set="3.11.0" validate-with="pacemaker-3.7"',
  );
});

test('Debian 13 installs fence_sbd from its own package', () => {
  expect(packagesOf(on('debian-13', sbdOnLunDesign()))).toContain('fence-agents-sbd');
  expect(packagesOf(on('debian-12', sbdOnLunDesign()))).not.toContain('fence-agents-sbd');
});

test('SLES 16 installs each fence agent from its own package', () => {
  const agents = (os: TargetOs) =>
    new Set(packagesOf(on(os, hypervisorDesign())).filter((name) => name.startsWith('fence')));
  expect(agents('sles-16')).toEqual(new Set(['fence-agents-virsh']));
  expect(agents('sles-15')).toEqual(new Set(['fence-agents']));
});

test('the runbook refers to the Resilient Storage add-on on RHEL 9, but not on RHEL 10', () => {
  const mentions = (os: TargetOs) => /resilient/i.test(JSON.stringify(deploymentOf(on(os, 'san'))));
  expect([mentions('el-9'), mentions('el-10')]).toEqual([true, false]);
});

describe('the fence handler of DRBD 8.4 on Debian 13', () => {
  const design = on('debian-13', 'drbd-single-primary');

  test('is called through a wrapper, and that of Debian 12 is not', () => {
    expect(fileOf(design, 'kolab.res')).toContain('fence-peer "/etc/drbd.d/fence-peer.sh";');
    expect(fileOf(design, '15-files.sh')).toContain('put_file /etc/drbd.d/fence-peer.sh 755');
    expect(fileOf(on('debian-12', design), '15-files.sh')).not.toContain('fence-peer.sh');
  });

  test('gets node states as words, and the arguments and the exit code of cibadmin', () => {
    const state = (member: string, controller: string) =>
      `<node_state id="1" in_ccm="${member}" crmd="${controller}"/>`;
    const folder = mkdtempSync(join(tmpdir(), 'fence-'));
    try {
      const cib = [
        state('1798279670', '1798279668'),
        state('0', '0'),
        state('1798279670', '0'),
        state('true', 'online'),
      ];
      const write = (name: string, text: string) => writeFileSync(join(folder, name), text, { mode: 0o755 });
      write('cibadmin', `#!/bin/sh\necho "$*"\necho '${cib.join('\n')}'\nexit 3\n`);
      write('crm-fence-peer.sh', '#!/bin/bash\ncibadmin "$@"\necho $?\n');
      write('wrapper', fileOf(design, 'drbd.d/fence-peer.sh').replace('/usr/lib/drbd', folder));
      const env = { PATH: `${folder}:${process.env['PATH']}` };
      expect(execFileSync(join(folder, 'wrapper'), ['-Q'], { env, encoding: 'utf8' }).trim().split('\n')).toEqual([
        '-Q',
        state('true', 'online'),
        state('false', 'offline'),
        state('true', 'offline'),
        state('true', 'online'),
        '3',
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

test('on Debian 13, a promotion of DRBD outlasts the 90 s that the fence handler may wait', () => {
  const timeout = (os: TargetOs, generation: string) => {
    const design = withFields(on(os, 'drbd-single-primary'), 'drbd-resource', { generation });
    const operations = engine.analyze(design).view.managed.flatMap((resource) => resource.operations);
    return operations.find(({ name }) => name === 'promote')?.timeout;
  };
  expect([timeout('debian-13', '8.4'), timeout('debian-13', '9'), timeout('debian-12', '8.4')]).toEqual([
    '180s',
    '180s',
    '90s',
  ]);
});

test('RHEL 8 enables the module of 389 Directory Server, and the preflight accepts its packages before that', () => {
  const enables = (os: TargetOs) =>
    deploymentOf(on(os, 'nas')).steps.some(({ run }) => run === 'dnf module enable -y 389-ds:1.4');
  expect([enables('el-8'), enables('el-9')]).toEqual([true, false]);
  const need = deploymentOf(on('el-8', 'nas')).packages.find(({ packages }) => packages.includes('389-ds-base'));
  expect(need?.source?.comes).toContain('module list 389-ds:1.4');
});

test.each(['gfs2', 'ocfs2'])('SLES installs the kernel module of %s', (fsType) => {
  const design = (os: TargetOs) => withFields(on(os, 'drbd-dual-primary'), 'filesystem', { fsType });
  expect(packagesOf(design('sles-15'))).toContain(`${fsType}-kmp-default`);
  expect(packagesOf(design('debian-12')).filter((name) => name.includes('kmp'))).toEqual([]);
});

test('OCFS2 on SLES 16 is an error', () => {
  const { findings } = engine.analyze(
    withFields(on('sles-16', 'drbd-dual-primary'), 'filesystem', { fsType: 'ocfs2' }),
  );
  expect(findings.filter(({ severity }) => severity === 'error').map(({ ruleId }) => ruleId)).toContain(
    'common/cluster-filesystem-not-on-target',
  );
});

describe('drbd-reactor', () => {
  const design = reactorTieBreakerDesign();

  test('is reloaded once after each change of its files', () => {
    const step = deploymentOf(design).steps.find(({ title }) => title.startsWith('Reload drbd-reactor'))!;
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    const script = `systemctl() { echo "$*"; }; STATE=. DESIGN=state; ${step.done} || { ${step.run}; }`;
    const runWith = (content: string) => {
      writeFileSync(join(folder, 'r0.toml'), content);
      return execFileSync('bash', ['--norc', '-euo', 'pipefail', '-c', script.replaceAll('/etc/drbd-reactor.d', '.')], {
        cwd: folder,
        encoding: 'utf8',
      }).trim();
    };
    const calls = ['one', 'one', 'two', 'two'].map(runWith);
    rmSync(folder, { recursive: true });
    expect(calls).toEqual(['reload drbd-reactor', '', 'reload drbd-reactor', '']);
  });
});

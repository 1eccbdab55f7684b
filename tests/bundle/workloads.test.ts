import { expect, test } from 'vitest';
import { TARGET_OS, type Design, type TargetOs } from '../../src/core/model/design.ts';
import { metadataOf } from '../../src/core/model/field.ts';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { Service } from '../../src/kinds/common/index.ts';
import { change, extend } from '../rules/designs.ts';
import { agentDesign, postgresqlDesign, presetsDesign } from '../variants/workloadVariants.ts';

function fileOf(design: Design, path: string): string {
  const file = generator.configs(engine.analyze(design)).find((each) => each.path === path);
  if (!file) throw new Error(`The bundle has no ${path}.`);
  return file.lines.map(({ text }) => text).join('\n');
}

const agentOf = (design: Design, id: string): unknown =>
  engine.analyze(design).managed.find((resource) => resource.id === id)?.agent;

test.each([
  ['debian-12', 'postgresql@15-main', 'postgresql-15'],
  ['debian-13', 'postgresql@17-main', 'postgresql-17'],
  ['ubuntu-26.04', 'postgresql@18-main', 'postgresql-18'],
  ['el-9', 'postgresql', 'postgresql-server'],
] as const)('PostgreSQL on %s runs as %s from %s', (targetOs, type, name) => {
  const design = { ...postgresqlDesign(), targetOs };
  expect(agentOf(design, 'p_postgresql')).toEqual({ standard: 'systemd', type });
  expect(fileOf(design, 'runbook/10-packages.sh')).toContain(name);
});

test.each(Object.keys(TARGET_OS) as TargetOs[])('every preset gives a bundle on %s', (targetOs) => {
  expect(fileOf({ ...presetsDesign(), targetOs }, 'cluster/cib.xml')).toContain('type="VirtualDomain"');
});

test('an agent replaces the unit in the cluster, and the unit is still disabled at boot', () => {
  const design = agentDesign();
  expect(agentOf(design, 'p_postgresql')).toEqual({ standard: 'ocf', provider: 'heartbeat', type: 'pgsql' });
  expect(fileOf(design, 'runbook/15-files.sh')).toContain('systemctl disable postgresql');
  expect(fileOf(design, 'cluster/cib.xml')).toMatch(/p_postgresql-meta.* name="migration-threshold" value="3"/);
  expect(fileOf(design, 'cluster/pcs-setup.sh')).toContain('# Extra options, not simulated: migration-threshold');
});

test('guests on the same servers are separate groups and do not conflict', () => {
  const design = extend(postgresqlDesign, (build) => {
    for (const name of ['Mail', 'Wiki']) build.service('guest', '', ['server-alice', 'server-bob'], name);
  })();
  const { managed, findings } = engine.analyze(design);
  expect(managed.filter(({ agent }) => agent.type === 'VirtualDomain')).toMatchObject([
    { id: 'p_guest_mail', form: { group: 'g_guest_mail' }, parameters: { config: '/etc/libvirt/qemu/mail.xml' } },
    { id: 'p_guest_wiki', form: { group: 'g_guest_wiki' }, parameters: { config: '/etc/libvirt/qemu/wiki.xml' } },
  ]);
  expect(findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
});

test('the inspector shows the unit that will run', () => {
  const { index } = engine.analyze(change('drbd-single-primary', { 'service-ldap': { instanceName: 'mail' } })());
  const note = Service.fields['unit'] && metadataOf(Service.fields['unit']);
  expect(index.all(Service).map((element) => note?.defaultOf?.({ element, index }))).toEqual([
    'dirsrv@mail',
    'mariadb',
    'cyrus-imapd',
    'postfix',
    'apache2',
  ]);
});

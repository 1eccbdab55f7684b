import type { Design, TargetOs } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { postgresql } from '../../src/templates/production/postgresql.ts';
import { change, extend, type MakeDesign } from '../rules/designs.ts';
import type { Variant } from './variant.ts';

export const postgresqlDesign: MakeDesign = () => engine.startFrom(postgresql);

const PAIR = ['server-alice', 'server-bob'] as const;

const on =
  (targetOs: TargetOs, design: MakeDesign): MakeDesign =>
  (): Design => ({ ...design(), targetOs });

/** The presets that the templates do not use, and a custom unit. */
export const presetsDesign = change(
  extend(postgresqlDesign, (build) => {
    for (const role of ['dovecot', 'samba', 'nginx', 'guest'] as const)
      build.service(role, `/srv/pgdata/${role}`, PAIR);
    build.service('haproxy', '', PAIR);
    build.service('custom', '/srv/pgdata/cache', PAIR, 'Cache');
  }),
  {
    'service-custom': {
      unit: 'redis-server',
      packages: ['redis-server'],
      directories: ['/var/lib/redis'],
      user: 'redis',
      ports: ['6379', '8000-8010/udp'],
    },
  },
);

export const agentDesign = change(postgresqlDesign, {
  'service-postgresql': {
    agent: 'ocf:heartbeat:pgsql',
    parameters: [
      { name: 'pgctl', value: '/usr/lib/postgresql/15/bin/pg_ctl' },
      { name: 'pgdata', value: '/var/lib/postgresql/15/main' },
      { name: 'config', value: '/etc/postgresql/15/main/postgresql.conf' },
      { name: 'monitor_sql', value: `select 'a' < "current_user"();` },
    ],
    metaOptions: [{ name: 'migration-threshold', value: '3' }],
  },
  'mount-alice-srv-pgdata': { metaOptions: [{ name: 'failure-timeout', value: '600s' }] },
  'floating-address-192-0-2-10': { metaOptions: [{ name: 'migration-threshold', value: '1' }] },
});

export const workloadVariants: readonly Variant[] = [
  { id: 'presets', title: 'Dovecot, Samba, nginx, HAProxy, a guest and a custom unit', design: presetsDesign },
  { id: 'presets-el-9', title: 'The same services on RHEL 9', design: on('el-9', presetsDesign) },
  { id: 'ocf-agent', title: 'PostgreSQL through its OCF agent, with extra meta attributes', design: agentDesign },
];

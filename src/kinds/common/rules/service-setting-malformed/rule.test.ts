import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import type { Design } from '#core/model/design.ts';
import { rule } from './rule.ts';

const database = (fields: Readonly<Record<string, unknown>>): (() => Design) =>
  change('drbd-single-primary', { 'service-database': fields });
const reports = ['service-database'];

ruleCases(rule, {
  bad: {
    'a unit with a space': { design: database({ unit: 'my db' }), reports, message: /systemd unit/ },
    'a unit with its suffix': { design: database({ unit: 'mysql.service' }), reports, message: /the suffix/ },
    'a template unit without an instance': { design: database({ unit: 'mariadb@' }), reports },
    'an agent without a provider': { design: database({ agent: 'mysql' }), reports, message: /OCF agent/ },
    'an agent as crm_mon prints it': { design: database({ agent: 'ocf::heartbeat:mysql' }), reports },
    'neither a unit nor an agent': { design: database({ role: 'custom' }), reports, message: /has no systemd unit/ },
    'a PostgreSQL cluster without a version': {
      design: database({ role: 'postgresql', instanceName: 'main' }),
      reports,
    },
    'a target IQN that LIO rejects': {
      design: database({ role: 'iscsi', iqn: 'iqn.2026-01.local:a' }),
      reports,
      message: /target IQN/,
    },
    'an initiator with a space': { design: database({ role: 'iscsi', allowedInitiators: ['a b'] }), reports },
    'a port out of range': { design: database({ ports: ['70000'] }), reports, message: /port/ },
    'an option as a package': { design: database({ packages: ['--purge'] }), reports },
    'the root directory': { design: database({ directories: ['/'] }), reports },
    'a system directory': { design: database({ directories: ['/var/lib'] }), reports, message: /system directory/ },
    'a parent of the data directory': { design: database({ directories: ['/srv'] }), reports, message: /the data dir/ },
    'a parent of a mount': {
      design: database({ directories: ['/srv'], dataPath: '/data/mysql' }),
      reports,
      message: /contains the mount \/srv\/kolab/,
    },
    'a user with a group': { design: database({ user: 'a:b' }), reports },
    'an LDAP unit with a space': {
      design: change('drbd-single-primary', { 'service-ldap': { unit: 'my ldap' } }),
      reports: ['service-ldap'],
    },
  },
  good: {
    'the presets': template('drbd-single-primary'),
    'a custom unit': database({ role: 'custom', unit: 'redis-server@cache', ports: ['6379', '53/udp', '8000-8010'] }),
    'directories of the software': database({ directories: ['/etc/mysql', '/var/lib/mysql', '/home'] }),
    'a custom agent': database({ role: 'custom', agent: 'ocf:heartbeat:redis' }),
    'a PostgreSQL cluster': database({ role: 'postgresql', instanceName: '16-billing' }),
    'an LDAP instance name, which has its own rule': change('drbd-single-primary', {
      'service-ldap': { instanceName: 'a b' },
    }),
  },
});

import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import type { Design } from '#core/model/design.ts';
import { rule } from './rule.ts';

const database = (fields: Readonly<Record<string, unknown>>): (() => Design) =>
  change('drbd-single-primary', { 'service-database': fields });
const reports = ['service-database'];

ruleCases(rule, {
  bad: {
    'the name': {
      design: database({ name: 'PostgreSQL' }),
      reports,
      fixable: true,
      message: /name .* suggests PostgreSQL.* MariaDB/,
    },
    'the path': { design: database({ dataPath: '/srv/kolab/pgsql/data' }), reports, message: /data directory/ },
    'software without a preset': { design: database({ name: 'Redis cache' }), reports, message: /suggests Redis/ },
    'no data directory for the other software': {
      design: database({ name: 'PostgreSQL', dataPath: '' }),
      reports,
      fixable: false,
    },
  },
  good: {
    'generic names': template('drbd-single-primary'),
    'the matching preset': database({ name: 'PostgreSQL', role: 'postgresql' }),
    'an explicit unit': database({ name: 'PostgreSQL', unit: 'postgresql-16' }),
    'a mount named after another service': database({ dataPath: '/srv/kolab/cyrus/mysql' }),
    'an explicit agent': database({ name: 'PostgreSQL', agent: 'ocf:heartbeat:pgsql' }),
    'its own name in a mount named after another service': database({ dataPath: '/srv/kolab/cyrus/mariadb' }),
  },
});

import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const database = (fields) => change('drbd-single-primary', { 'service-database': fields });
const reports = ['service-database'];

ruleCases(rule, {
  bad: {
    'another PostgreSQL cluster': {
      design: database({ role: 'postgresql', unit: 'postgresql@15-billing' }),
      reports,
      message: /moves \/var\/lib\/postgresql\/17\/main/,
      fixable: true,
    },
    'a unit of other software': { design: database({ unit: 'mysql@second' }), reports, fixable: false },
  },
  good: {
    'the presets': template('drbd-single-primary'),
    'the default unit, typed in': database({ unit: 'mariadb' }),
    'a unit with its directories': database({ unit: 'mysql@second', directories: ['/var/lib/mysql-second'] }),
    'a custom service': database({ role: 'custom', unit: 'redis-server' }),
  },
});

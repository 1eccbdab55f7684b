import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const mountAt = (path: string) =>
  extend('drbd-single-primary', (build) =>
    build.mount(path, build.filesystem(build.dataDisk('server-bob', '/dev/sdc'), 'xfs'), ['server-bob']),
  );

ruleCases(rule, {
  bad: {
    'a mount at the directory': { design: mountAt('/var/lib/mysql'), reports: ['service-database'] },
    'a mount inside it': {
      design: mountAt('/var/www/files'),
      reports: ['service-web'],
      message: /contains \/var\/www\/files/,
    },
    'a directory of another service inside it': {
      design: change('drbd-single-primary', { 'service-imap': { directories: ['/var/www/mail'] } }),
      reports: ['service-imap', 'service-web'],
    },
  },
  good: {
    'a boot-time mount above it': mountAt('/var'),
    'a mount beside it': mountAt('/var/www2'),
  },
});

import { designOf } from '../support/designOf.ts';

/** A named PostgreSQL instance to add to the single-primary template. */
export const postgresqlInstance = (name) => ({
  ...designOf('drbd-single-primary').elements['service-database'],
  id: name,
  name,
  role: 'postgresql',
  unit: `postgresql@15-${name}`,
  dataPath: `/srv/kolab/${name}`,
});

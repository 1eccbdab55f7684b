import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { designOf } from '#tests/support/designOf.ts';
import { rule } from './rule.ts';

const VOLUME = 'gluster-volume-gv0';
const typed = (name: string, value: string) => change('glusterfs', { [VOLUME]: { extraOptions: [{ name, value }] } });
const mounts = Object.values(designOf('glusterfs').elements).filter(({ type }) => type === 'mount');

ruleCases(rule, {
  bad: {
    'read-only': { design: typed('features.read-only', 'on'), reports: [VOLUME], message: /cannot write/ },
    'WORM, without the prefix': { design: typed('worm', 'enable'), reports: [VOLUME] },
  },
  good: {
    off: typed('features.read-only', 'off'),
    'mounted with ro': change(
      typed('features.read-only', 'on'),
      Object.fromEntries(mounts.map(({ id }) => [id, { options: ['ro'] }])),
    ),
  },
});

import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const mounts = Object.values(template('glusterfs')().elements).filter(({ type }) => type === 'mount');
const unmounted = change('glusterfs', Object.fromEntries(mounts.map(({ id }) => [id, null])));

ruleCases(rule, {
  bad: { 'no clients': { design: unmounted, reports: ['gluster-volume-gv0'], fixable: false } },
  good: {
    mounts: template('glusterfs'),
    'external clients': change(unmounted, { 'gluster-volume-gv0': { externalClients: ['10.20.0.0/24'] } }),
    'allowed clients': change(unmounted, { 'gluster-volume-gv0': { allow: ['10.20.0.5'] } }),
    'no bricks, so that the volume is not created': change(unmounted, { 'brick-1': null, 'brick-2': null }),
  },
});

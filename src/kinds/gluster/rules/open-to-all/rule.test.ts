import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const allow = (list: readonly string[], more: Record<string, unknown> = {}) =>
  change('glusterfs', { 'gluster-volume-gv0': { allow: list, ...more } });
const reports = ['gluster-volume-gv0'];
const mounts = Object.values(template('glusterfs')().elements).filter(({ type }) => type === 'mount');
const unmounted = change('glusterfs', Object.fromEntries(mounts.map(({ id }) => [id, null])));

ruleCases(rule, {
  bad: {
    'the star': { design: allow(['*']), reports, message: /^gv0 allows \*, .* can reach GlusterFS/, fixable: true },
    'stars only': { design: allow(['10.10.1.31', '*.*.*.*']), reports, fixable: true },
    'told to go in plain': { design: allow(['*'], { encryption: 'off' }), reports, fixable: true },
  },
  good: {
    'only external clients': change(unmounted, { 'gluster-volume-gv0': { externalClients: ['10.20.0.0/24'] } }),
    'not told, which is the clients': template('glusterfs'),
    'a list': allow(['10.10.1.31', '10.10.1.32']),
    'a subnet': allow(['10.10.1.0/20']),
    'a pattern': allow(['10.10.1.*']),
    'a certificate is asked for': allow(['*'], { encryption: 'tls' }),
    'no clients, so that only the pool is allowed': unmounted,
  },
});

import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { threeTierDesign } from '#tests/variants/placementVariants.ts';
import { rule } from './rule.ts';

const reports = ['service-web'];
const web = (fields: Readonly<Record<string, unknown>>) => change('drbd-single-primary', { 'service-web': fields });

ruleCases(rule, {
  bad: {
    'apart on one mount': { design: web({ apartFromIds: ['service-imap'] }), reports, message: /on one server/ },
    'a clone on a mount that fails over': { design: web({ runsOn: 'all' }), reports },
    'a circular order': {
      design: change(web({ startAfterIds: ['service-imap'] }), { 'service-imap': { startAfterIds: ['service-web'] } }),
      reports: ['service-imap', 'service-web'],
      message: /circular/,
    },
    'both together and apart': {
      design: change(web({ runsWithIds: ['service-imap'] }), { 'service-imap': { apartFromIds: ['service-web'] } }),
      reports: ['service-imap', 'service-web'],
      message: /together with .* are also set to stay apart|apart from .* are also set to run together/,
    },
    'no cluster': {
      design: change(web({ runsWithIds: ['service-imap'] }), { 'cluster-kolab': null }),
      reports,
      message: /same Pacemaker cluster/,
    },
    'apart from a clone on all servers': {
      design: change(threeTierDesign, { 'service-nginx': { apartFromIds: ['service-haproxy'], startAfterIds: [] } }),
      reports: ['service-custom', 'service-nginx'],
      message: /runs on no server/,
    },
  },
  good: { 'an order within a group': web({ startAfterIds: ['service-imap'] }), 'all constraints': threeTierDesign },
});

import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const reports = ['fence-alice', 'fence-bob'];
const bobAt = (fields: Record<string, unknown>) =>
  change('drbd-single-primary', { 'fence-bob': { ip: '10.3.1.31', ...fields } });

ruleCases(rule, {
  bad: {
    'one address for two nodes': { design: bobAt({}), reports, message: /BMC at 10.3.1.31 to fence alice and bob/ },
    'the default port, written out': { design: bobAt({ parameters: [{ name: 'ipport', value: '623' }] }), reports },
    'Redfish and IPMI': { design: bobAt({ agent: 'other', agentName: 'fence_redfish', method: 'bmc' }), reports },
    'one device for two nodes': {
      design: bobAt({ ip: '10.3.1.32', targetIds: ['server-alice', 'server-bob'] }),
      reports: ['fence-bob'],
      message: /^fence_bob uses the BMC/,
    },
  },
  good: {
    'the template': template('drbd-single-primary'),
    'another port': bobAt({ parameters: [{ name: 'ipport', value: '6231' }] }),
    'another bridge target': bobAt({ parameters: [{ name: 'target', value: '0x82' }] }),
    'two devices for one server': bobAt({ targetIds: ['server-alice'] }),
  },
});

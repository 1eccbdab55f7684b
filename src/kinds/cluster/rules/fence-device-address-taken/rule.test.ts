import { change, extend } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const reports = ['fence-bob'];
const withHypervisor = extend('drbd-single-primary', (build) =>
  build.server('kvm1', { 'network-client': '192.0.2.99' }),
);
const bobAt = (fields: Record<string, unknown>) => change(withHypervisor, { 'fence-bob': fields });

ruleCases(rule, {
  bad: {
    'the virtual IP address': {
      design: bobAt({ ip: '192.0.2.10' }),
      reports,
      message: /also used by a virtual IP address of kolab/,
    },
    'the address of the other node': { design: bobAt({ ip: '192.0.2.31' }), reports, message: /used by alice/ },
    'a hypervisor that is the other node': { design: bobAt({ agent: 'fence_virsh', ip: 'Alice' }), reports },
    'an API behind the virtual IP address': { design: bobAt({ agent: 'other', ip: '192.0.2.10' }), reports },
    'a PDU at the address of a BMC': {
      design: bobAt({ agent: 'fence_apc_snmp', ip: '10.3.1.31' }),
      reports: ['fence-alice', 'fence-bob'],
    },
    'a BMC at a server outside the cluster': { design: bobAt({ ip: '192.0.2.99' }), reports },
  },
  good: {
    'a hypervisor outside the cluster': bobAt({ agent: 'fence_virsh', ip: '192.0.2.99' }),
    'a virtual BMC on the hypervisor': bobAt({ ip: 'kvm1', parameters: [{ name: 'ipport', value: '6231' }] }),
    'a BMC with the name of a server in another domain': bobAt({ ip: 'alice.ipmi.example.org' }),
    'an unused address of an SBD device': bobAt({ agent: 'fence_sbd', ip: '192.0.2.10' }),
    'the address of its target, which has its own rule': bobAt({ ip: '192.0.2.32' }),
  },
});

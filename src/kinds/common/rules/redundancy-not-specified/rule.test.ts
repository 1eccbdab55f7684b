import { draw, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { clientSwitches } from '#tests/support/resilienceDesigns.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'the client network of a DRBD pair': { design: template('drbd-single-primary'), reports: ['network-client'] },
    'the networks of a GlusterFS design': {
      design: template('glusterfs'),
      reports: ['address-gluster1-storage', 'address-kolab1-storage', 'network-client', 'network-storage'],
    },
    'an array': { design: template('san'), reports: ['network-client', 'san-array'] },
  },
  good: {
    'a network with two switches': clientSwitches(2),
    'a network whose one switch is reported instead': clientSwitches(1),
    'a single server': draw((build) => {
      const client = build.network('client', '192.0.2.0/24', 'client');
      build.service('haproxy', '', [build.server('alice', { [client]: '192.0.2.1' })]);
    }),
  },
});

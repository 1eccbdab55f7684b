import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { bondedDesign, pingDesign, VIP } from '#tests/variants/linkVariants.ts';
import { postgresqlDesign } from '#tests/variants/workloadVariants.ts';
import { rule } from './rule.ts';

const named = { interfaceName: 'eno1' };

ruleCases(rule, {
  bad: {
    'the template': { design: postgresqlDesign, reports: [VIP], message: /loses its link to client/ },
    'with interface names': {
      design: change(postgresqlDesign, { 'address-alice-client': named, 'address-bob-client': named }),
      reports: [VIP],
    },
  },
  good: {
    ping: pingDesign,
    bonds: change(bondedDesign, { [VIP]: { monitor: undefined } }),
    'the only Corosync network': change(postgresqlDesign, {
      'cluster-postgres': { ringNetworkIds: ['network-client'] },
    }),
    'other software moves the address': change(postgresqlDesign, { [VIP]: { failoverBy: 'other' } }),
  },
});

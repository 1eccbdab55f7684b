import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const reports = ['service-database', 'service-web'];
const web = (fields: Record<string, unknown>) => change('drbd-single-primary', { 'service-web': fields });

ruleCases(rule, {
  bad: {
    'the default port of another service': {
      design: web({ ports: ['3306'] }),
      reports,
      message: /port 3306 with .* on alice and bob/,
    },
    'a range around it': { design: web({ ports: ['3300-3310'] }), reports },
    'the port of pcsd': { design: web({ ports: ['2224/tcp'] }), reports: ['service-web'] },
  },
  good: {
    'another protocol': web({ ports: ['3306/udp'] }),
    'a range beside it': web({ ports: ['3307-3310'] }),
    'services that never share a server': web({ ports: ['3306'], apartFromIds: ['service-database'] }),
    'a guest': web({ role: 'guest', ports: ['3306'] }),
    'the port of DRBD, which has its own rule': web({ ports: ['7788'] }),
  },
});

import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: { 'a failed reboot': [{ status: 'Failed Fencing Actions:\n  * reboot of elm failed: delegate=oak\n' }, 'elm'] },
  good: {
    'a successful reboot': {
      status: 'Online: [ oak elm ]\nFencing History:\n  * reboot of elm successful: delegate=oak\n',
    },
  },
});

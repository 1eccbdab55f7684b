import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const MOUNT = 'mount-alice-srv-kolab';
const withOption = (option: string) => change('drbd-single-primary', { [MOUNT]: { options: ['noatime', option] } });

ruleCases(rule, {
  bad: {
    'a mount password': { design: withOption('password=example'), reports: [MOUNT], message: /of \/srv\/kolab holds/ },
    'a placeholder that nothing fills in': { design: withOption('password=CHANGE_ME_share'), reports: [MOUNT] },
    'the inline key of Corosync': {
      design: change('drbd-single-primary', {
        'cluster-kolab': { extraCorosyncOptions: [{ section: 'totem', name: 'key', value: 'example' }] },
      }),
      reports: ['cluster-kolab'],
      message: /^“Extra Corosync options” of kolab/,
    },
  },
  good: {
    'the path of a secret': withOption('secretfile=/etc/app.secret'),
    'a secret that is entered on the hosts': change('drbd-single-primary', {
      'fence-alice': { parameters: [{ name: 'passwd', value: 'example' }] },
    }),
  },
});

import { change, type MakeDesign } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import type { TargetOs } from '#core/model/design.ts';
import { rule } from './rule.ts';

function on(targetOs: TargetOs, generation: '8.4' | '9'): MakeDesign {
  const make = change('drbd-single-primary', { 'drbd-kolab': { generation } });
  return () => ({ ...make(), targetOs });
}

ruleCases(rule, {
  bad: {
    'DRBD 9 on Debian 12': {
      design: on('debian-12', '9'),
      reports: ['drbd-kolab'],
      message:
        /requires DRBD 9, which is not included in Debian 12\. It is available as packages \w+ LINBIT, .* script stops/,
      fixable: false,
    },
    'DRBD 9 on RHEL 8': { design: on('el-8', '9'), reports: ['drbd-kolab'], message: /LINBIT or ELRepo/ },
    'DRBD 8.4 on RHEL 9': { design: on('el-9', '8.4'), reports: ['drbd-kolab'], message: /DRBD 8\.4.*ELRepo/ },
    'DRBD 8.4 on SLES': {
      design: on('sles-15', '8.4'),
      reports: ['drbd-kolab'],
      message: /DRBD 8\.4, which is not included in SLES 15/,
      fixable: true,
    },
  },
  good: {
    'the module of the kernel': on('debian-12', '8.4'),
    'the same on Ubuntu': on('ubuntu-24.04', '8.4'),
    'not known': on('sles-16', '9'),
  },
});

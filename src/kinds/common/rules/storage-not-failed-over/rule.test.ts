import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

const BY_OVIRT = { 'service-imap': { failoverBy: 'ovirt' } };
const reports = ['service-imap'];

ruleCases(rule, {
  bad: {
    'single-primary DRBD without a cluster': {
      design: change('drbd-single-primary', { ...BY_OVIRT, 'cluster-kolab': null }),
      reports,
      message: /by oVirt, but nothing promotes/,
    },
    'single-primary DRBD under Pacemaker': {
      design: change('drbd-single-primary', BY_OVIRT),
      reports,
      message: /promotes .* independently/,
    },
    'a LUN that one server mounts at a time': {
      design: change('san', BY_OVIRT),
      reports,
      message: /activates the volume group vg_kolab independently/,
    },
  },
  good: {
    'the cluster fails over both': template('drbd-single-primary'),
    'an NFS export': change('nas', BY_OVIRT),
    'a cluster filesystem on dual-primary DRBD': change('drbd-dual-primary', BY_OVIRT),
  },
});

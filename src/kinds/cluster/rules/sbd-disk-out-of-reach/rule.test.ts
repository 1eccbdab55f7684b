import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sbdDisklessDesign, sbdOnLunDesign } from '#tests/support/fencingDesigns.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'a LUN that is mapped to one': {
      design: change(sbdOnLunDesign, { 'lun-sbd': { initiatorIds: ['san-initiator-1'] } }),
      reports: ['sbd'],
      message: /Kolab Server 2 cannot access LUN of SBD/,
      fixable: false,
    },
    'a disk of one server': {
      design: change('drbd-single-primary', {
        'fence-alice': { agent: 'fence_sbd', diskIds: ['disk-alice-kolab'], ip: '' },
      }),
      reports: ['fence-alice'],
      message: /bob cannot access/,
    },
    'a LUN that is mapped to none': {
      design: change(sbdOnLunDesign, { 'lun-sbd': { initiatorIds: [] } }),
      reports: ['sbd'],
      message: /Kolab Server 1 cannot access/,
    },
  },
  good: {
    'a LUN of both': sbdOnLunDesign,
    'no disks': sbdDisklessDesign,
    'IPMI has none': change('drbd-single-primary', { 'fence-alice': { diskIds: ['disk-alice-kolab'] } }),
  },
});

import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

const paths = (first: string) =>
  `logs (3600140500000000000000000000000a1) dm-2 LIO-ORG,logs\nsize=100G\n|- 3:0:0:4 ${first} 8:48 active ready running\n|- 4:0:0:4 sdy 8:64 active ready running\n`;
const mounting = (device: string, host = 'oak') => ({
  'oak/paths': paths('sdx'),
  [`${host}/fstab`]: `${device} /srv/logs xfs defaults 0 0\n`,
});

fileRuleCases(rule, {
  bad: {
    'a path in fstab': [mounting('/dev/sdy'), '/dev/sdy'],
    'a partition of a path': [mounting('/dev/sdx1'), '/dev/sdx1'],
    'a Filesystem resource': [{ 'oak/paths': paths('sdx'), 'crm.txt': [['/dev/drbd0', '/dev/sdx']] }, '/dev/sdx'],
    'a DRBD backing disk': [{ 'oak/paths': paths('sdb'), 'r0.res': [['/dev/vg0/r0', '/dev/sdb']] }, '/dev/sdb'],
  },
  good: {
    'the multipath device': mounting('/dev/mapper/logs'),
    'a disk with a longer name': mounting('/dev/sdxa'),
    'the same name on another host': mounting('/dev/sdx', 'elm'),
  },
});

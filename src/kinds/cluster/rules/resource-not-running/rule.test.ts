import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a stopped resource': [{ status: 'Online: [ oak elm ]\ndb (systemd:mariadb): Stopped\n' }, 'db'],
    'a blocked resource': [{ status: 'Online: [ oak elm ]\ndb (systemd:mariadb): FAILED oak (blocked)\n' }, 'db'],
    'no promoted instance': [{ status: 'Master/Slave Set: ms_data [data]\n  Slaves: [ oak elm ]\n' }, 'Slaves'],
  },
  good: {
    'a disabled resource': { status: 'Online: [ oak elm ]\ndb (systemd:mariadb): Stopped (disabled)\n' },
    'one stopped instance': { status: 'Master/Slave Set: ms_data [data]\n  Masters: [ oak ]\n  Stopped: [ elm ]\n' },
  },
});

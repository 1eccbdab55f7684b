import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { sideBySide } from '#tests/support/sideBySide.ts';
import { rule } from './rule.ts';

const two = () => sideBySide([template('san')(), template('san')()], true);
const sbd = (watchdogTimeout: number) => ({ agent: 'fence_sbd', diskIds: ['lun-0'], watchdogTimeout });
const shared = (id: string, seconds: number) => change(two, { 'fence-kolab1': sbd(60), [id]: sbd(seconds) });

ruleCases(rule, {
  bad: {
    'two timeouts': { design: shared('fence-kolab1-copy0', 120), reports: ['fence-kolab1', 'fence-kolab1-copy0'] },
  },
  good: {
    'one timeout': shared('fence-kolab1-copy0', 60),
    'one cluster, which has its own rule': shared('fence-kolab2', 120),
  },
});

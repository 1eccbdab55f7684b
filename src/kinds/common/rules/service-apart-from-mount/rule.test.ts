import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'IMAP starts where the LUN is not mounted': {
      design: change('san', { 'service-imap': { serverId: 'server-kolab2', standbyIds: ['server-kolab1'] } }),
      reports: ['service-imap'],
      message: /Kolab Server 2/,
      fixable: true,
    },
  },
  good: {
    'both start together': template('san'),
    'both servers mount it': change('nas', {
      'service-imap': { serverId: 'server-kolab2', standbyIds: ['server-kolab1'] },
    }),
  },
});

test('the fix swaps the preferred and the standby server', () => {
  const design = change('san', { 'service-imap': { serverId: 'server-kolab2', standbyIds: ['server-kolab1'] } })();
  expect(findingOf(rule, design).fix!.edit(design, () => 'unused').elements['service-imap']).toMatchObject({
    serverId: 'server-kolab1',
    standbyIds: ['server-kolab2'],
  });
});

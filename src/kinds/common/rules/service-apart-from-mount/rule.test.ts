import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { engine } from '#engine/engine.ts';
import type { Design } from '#core/model/design.ts';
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

const findingOf = (design: Design) => engine.analyze(design).findings.find(({ ruleId }) => ruleId === rule.id)!;

test('the fix swaps the preferred and the standby server', () => {
  const design = change('san', { 'service-imap': { serverId: 'server-kolab2', standbyIds: ['server-kolab1'] } })();
  expect(findingOf(design).fix!.edit(design, () => 'unused').elements['service-imap']).toMatchObject({
    serverId: 'server-kolab1',
    standbyIds: ['server-kolab2'],
  });
});

import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { clientSwitches } from '#tests/support/resilienceDesigns.ts';
import { engine } from '#engine/engine.ts';
import { Site } from '../../model/elements/index.ts';
import { rule } from './rule.ts';

const inOne = (scale) =>
  change(
    extend('drbd-single-primary', (build) => void build.add(Site, 'place', 'Place', { scale })),
    {
      'server-alice': { siteId: 'place' },
      'server-bob': { siteId: 'place' },
    },
  );

ruleCases(rule, {
  bad: {
    'one switch for the clients': { design: clientSwitches(1), reports: ['switch-0'], message: /IMAP/ },
    'two switches, but single ports': { design: clientSwitches(2), reports: ['switch-0'] },
    'both servers in one rack': { design: inOne('rack'), reports: ['place'] },
    'a standby that cannot fence': {
      design: change('drbd-single-primary', { 'fence-alice': null }),
      reports: ['server-alice'],
    },
  },
  good: {
    'bonds to two switches': change(clientSwitches(2), {
      'address-alice-client': { linkType: 'bond' },
      'address-bob-client': { linkType: 'bond' },
    }),
    'a template': template('drbd-single-primary'),
    'one room, where the design asks only for separate racks': inOne('room'),
  },
});

test('yields to a rule that names the same element', () => {
  expect(engine.rules.map(({ id }) => id)).toEqual(expect.arrayContaining([...rule.yieldsTo]));
  const ruleIds = engine.analyze(inOne('rack')()).findings.map(({ ruleId }) => ruleId);
  expect(ruleIds).toContain('drbd/replicas-share-a-failure-domain');
  expect(ruleIds).not.toContain(rule.id);
});

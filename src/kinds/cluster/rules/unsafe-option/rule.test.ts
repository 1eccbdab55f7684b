import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { engine } from '#engine/engine.ts';
import { rule } from './rule.ts';

function typed(id: string, field: string, text: string, more = {}) {
  const [name, value] = text.split('=');
  const design = change('drbd-single-primary', { [id]: { [field]: [{ name, value, ...more }] } });
  return { design, reports: [id], message: new RegExp(`sets ${text}\\. `) };
}
const noStartupFencing = typed('cluster-kolab', 'extraProperties', 'startup-fencing=false');

ruleCases(rule, {
  bad: {
    'a property': noStartupFencing,
    'a Corosync option': typed('cluster-kolab', 'extraCorosyncOptions', 'allow_downscale=1', { section: 'quorum' }),
    'a meta attribute': typed('service-ldap', 'metaOptions', 'requires=quorum'),
    'a fencing action': typed('fence-alice', 'parameters', 'pcmk_reboot_action=status'),
  },
  good: {
    'no options': template('drbd-single-primary'),
    'the default': typed('cluster-kolab', 'extraProperties', 'startup-fencing=true').design,
    'off instead of reboot': typed('fence-alice', 'parameters', 'pcmk_reboot_action=off').design,
    'drbd-reactor': change(noStartupFencing.design, { 'cluster-kolab': { manager: 'drbd-reactor' } }),
    'a meta attribute under drbd-reactor': change(typed('service-ldap', 'metaOptions', 'requires=quorum').design, {
      'cluster-kolab': { manager: 'drbd-reactor' },
    }),
  },
});

test('the alternative removes the option', () => {
  const design = noStartupFencing.design();
  const { alternatives } = engine.analyze(design).findings.find(({ ruleId }) => ruleId === rule.id)!;
  expect(alternatives![0]!.edit(design, () => 'unused').elements['cluster-kolab']).toMatchObject({
    extraProperties: [],
  });
});

import { ruleCases } from '#tests/rules/ruleCases.ts';
import { iscsiDesign, targetWith } from '#tests/variants/iscsiVariants.ts';
import { rule } from './rule.ts';

const reports = ['service-iscsi'];

ruleCases(rule, {
  bad: { 'any initiator': { design: targetWith({ allowedInitiators: [], anyInitiator: true }), reports } },
  good: {
    'the template': iscsiDesign,
    'a list, which takes precedence': targetWith({ anyInitiator: true }),
    'no choice yet': targetWith({ allowedInitiators: [] }),
    CHAP: targetWith({
      allowedInitiators: [],
      anyInitiator: true,
      parameters: [{ name: 'incoming_username', value: 'client' }],
    }),
    'a guest': targetWith({ role: 'guest', allowedInitiators: [], anyInitiator: true }),
  },
});

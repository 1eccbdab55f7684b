import { ruleCases } from '#tests/rules/ruleCases.ts';
import { iscsiDesign, targetWith } from '#tests/variants/iscsiVariants.ts';
import { rule } from './rule.ts';

const reports = ['service-iscsi'];

ruleCases(rule, {
  bad: {
    'an empty list': { design: targetWith({ allowedInitiators: [] }), reports },
    'no list': { design: targetWith({ allowedInitiators: undefined }), reports },
  },
  good: {
    'the template': iscsiDesign,
    'any initiator': targetWith({ allowedInitiators: [], anyInitiator: true }),
    CHAP: targetWith({ allowedInitiators: [], parameters: [{ name: 'incoming_username', value: 'client' }] }),
    'a guest': targetWith({ role: 'guest', allowedInitiators: [] }),
  },
});

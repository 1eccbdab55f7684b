import { defineRule } from '#core/rules/rule.ts';
import { replaceSecretsIn, secretsOfElement } from '#secrets/designSecrets.ts';

export const rule = defineRule({
  id: 'common/secret-in-design',
  title: 'Secret stored in the design',
  severity: 'warning',
  remedy: 'Replace the secret with a placeholder, and change it if the design was shared.',
  sources: [{ title: 'CWE-312, Cleartext Storage of Sensitive Information' }],
  appliesTo: 'all',
  seesSecrets: true,
  check(element, { index: { catalog } }) {
    return secretsOfElement(element, catalog).places.flatMap(({ field, place, fate }) => {
      if (fate === 'refused') return [];
      const outcome = fate === 'entered' ? 'The bundle asks for it on the hosts' : 'The bundle leaves it out';
      return {
        message: `${place} holds a secret. ${outcome}, but the design file contains it.`,
        field,
        // The value may be recorded nowhere else, so only the user removes it.
        alternatives: [
          {
            label: `Replace the secret in ${place} with a placeholder`,
            edit: replaceSecretsIn(element.id, field, catalog),
          },
        ],
      };
    });
  },
});

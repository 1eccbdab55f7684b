import { defineRule } from '#core/rules/rule.ts';
import { describeRefusal, secretsOfElement } from '#secrets/designSecrets.ts';

export const rule = defineRule({
  id: 'common/secret-not-enterable',
  title: 'Secret that cannot be entered on the hosts',
  severity: 'error',
  remedy: 'Remove the secret, or keep it in a file on the hosts and enter the path of that file.',
  sources: [{ title: 'CWE-312, Cleartext Storage of Sensitive Information' }],
  appliesTo: 'all',
  check: (element, { index }) =>
    secretsOfElement(element, index.catalog)
      .places.filter(({ fate }) => fate === 'refused')
      .map((place) => ({ message: describeRefusal(place), field: place.field })),
});

import { defineRule } from '#core/rules/rule.ts';
import { isA } from '#core/model/element.ts';
import { Box } from '#kinds/common/model/elements/index.ts';
import { isClientEntry, storageServing } from '#kinds/common/model/storage/externalClients.ts';
import type { ServingStorage } from '#kinds/common/model/storage/externalClients.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';

export const rule = defineRule({
  id: 'common/external-client-invalid',
  title: 'External client without a valid address',
  severity: 'error',
  remedy: 'Enter a subnet without host bits, an IP address or a hostname.',
  sources: [{ title: 'exports(5)' }],
  appliesTo: 'all',
  check(element, { index }) {
    const isClient = isA(Box, element) && storageServing(element, index).length > 0;
    const texts = isClient ? [element.address ?? ''] : ((element as ServingStorage).externalClients ?? []);
    return texts
      .filter((text) => !isClientEntry(text))
      .map((text) => ({
        message:
          isClient && text === ''
            ? `${element.name} mounts storage, but has no address.`
            : `${quoteValue(text)} in ${element.name} is not a subnet, an IP address or a hostname.`,
        field: isClient ? 'address' : 'externalClients',
      }));
  },
});

import type { ElementBase } from '#core/model/element.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { isClientEntry, isFirewallSource } from '#kinds/common/model/storage/externalClients.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { linesOf } from '#bundle/files/configFragment.ts';

/** The name of an external client is not in the design's hosts file, and a firewall rule needs an address. */
export function namedClientSections(storage: ElementBase, clients: readonly string[]): readonly RunbookSection[] {
  const names = clients.filter((client) => client !== '*' && !isFirewallSource(client));
  if (names.length === 0) return [];
  const text = `## Clients of ${escapeMarkdown(storage.name)}

Its servers must resolve ${names.map((name) => `\`${name}\``).join(', ')} in both directions. The runbook opens the ports to the addresses that a hostname has at that time.${
    names.every(isClientEntry)
      ? ''
      : ' **It opens none to a pattern or a netgroup.** Enter their subnets under External clients.'
  }`;
  return [{ page: 'outside', topic: 'clients', lines: linesOf(text, storage.id) }];
}

import type { ElementBase } from '#core/model/element.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { isFirewallSource } from '#kinds/common/model/storage/externalClients.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { linesOf } from '#bundle/files/configFragment.ts';

/** Firewall rules need addresses, and the name of an external client is not in the design's hosts file. */
export function namedClientSections(storage: ElementBase, clients: readonly string[]): readonly RunbookSection[] {
  const names = clients.filter((client) => client !== '*' && !isFirewallSource(client));
  if (names.length === 0) return [];
  const text = `## Clients of ${escapeMarkdown(storage.name)}

Its servers must resolve ${names.map((name) => `\`${name}\``).join(', ')} in both directions. **The runbook opens no port to a hostname.**
Open the ports under Connections in the README to their addresses, or enter the addresses in the design.`;
  return [{ page: 'outside', topic: 'clients', lines: linesOf(text, storage.id) }];
}

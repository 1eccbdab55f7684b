import { formatName } from '#core/rules/formatNames.ts';
import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { Address, FailureDomain } from '../../model/elements/index.ts';
import { isBonded, isInterfaceName } from '../../model/links/links.ts';

export const rule = defineRule({
  id: 'common/link-setting-invalid',
  title: 'Invalid link setting',
  severity: 'warning',
  remedy: 'Correct the interface, the link type, the switches or the shared physical link of the address.',
  sources: [{ title: 'ip-link(8)' }],
  appliesTo: [Address],
  check(address, { index }) {
    const { interfaceName, domainIds = [] } = address;
    const problems: Violation[] = [];
    if (interfaceName !== undefined) {
      const grammar = 'at most 15 letters, digits and _ . -';
      const text = { field: 'interfaceName', text: interfaceName, what: 'interface', grammar, isGood: isInterfaceName };
      problems.push(...reportMalformed({ ...text, owner: address, index }));
    }
    const switches = [...new Set(domainIds)].filter((id) => index.find(FailureDomain, id)?.sort === 'switch');
    const [first = ''] = switches;
    if (switches.length > 1 && !isBonded(address, index)) {
      const message = `${address.name} is a single port, but depends on ${switches.length} switches. It is simulated as connected to ${formatName(index, first)} only.`;
      problems.push({ message, related: switches });
    }
    const other = index.find(Address, address.sharesLinkWithId);
    if (other && other.serverId !== address.serverId) {
      const message = `${address.name} cannot share a physical link with ${other.name}, which is on ${formatName(index, other.serverId)}.`;
      problems.push({ message, related: [other.id] });
    }
    return problems;
  },
});

import { patchElement } from '#core/edits/edit.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import type { DomainDependent } from '../../edits/servers/failureDomains.ts';

export const rule = defineRule({
  id: 'common/failure-domain-named-twice',
  title: 'Power feed or switch listed twice',
  severity: 'warning',
  remedy: 'Connect the second power supply or port to a different feed or switch, or remove the duplicate entry.',
  sources: [{ title: 'Quorate: two different dependencies of the same type are redundant' }],
  appliesTo: 'all',
  check(element: DomainDependent, { index }) {
    const named = element.domainIds ?? [];
    const again = new Set(named.filter((id, at) => named.indexOf(id) !== at));
    if (again.size === 0) return [];
    return [
      {
        message: `${element.name} lists ${formatNames([...again].map((id) => index.get(id)))} more than once. A duplicate entry provides no redundancy.`,
        related: [...again],
        fix: {
          label: `Remove duplicate dependencies of ${element.name}`,
          edit: (design) => {
            const now = (design.elements[element.id] as DomainDependent | undefined)?.domainIds ?? [];
            return patchElement(design, element.id, { domainIds: [...new Set(now)] });
          },
        },
      },
    ];
  },
});

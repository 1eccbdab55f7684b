import { findDuplicates } from '#core/rules/findDuplicates.ts';
import { formatName, formatNames } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { SanSwitch } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'san/fabrics-share-network',
  title: 'Two iSCSI fabrics share a subnet',
  severity: 'warning',
  remedy: 'Assign a separate subnet to each fabric.',
  sources: [{ title: 'open-iscsi README, 8.1: multiple interfaces' }],
  appliesTo: [SanSwitch],
  scope: 'design',
  check(fabric, { index }) {
    const others = findSharers(fabric, index);
    if (others.length === 0) return [];
    return [
      {
        message: `${fabric.name} shares ${formatName(index, fabric.networkId ?? '')} with ${formatNames(others)}, so a server routes their paths through the same interface.`,
        related: others.map(({ id }) => id),
      },
    ];
  },
});

const findSharers = findDuplicates(SanSwitch, ({ networkId }) => (networkId === undefined ? [] : [networkId]));

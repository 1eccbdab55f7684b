import { patchElement, type Edit } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { diskfulReplicas } from '../../model/diskfulReplicas.ts';
import { modeAction } from '../../edits/roles.ts';
import { Resource, type Replica } from '../../model/elements.ts';
import { holdsData } from '../holdsData.ts';
import { isLimitedToOnePrimary } from '../runsDualPrimary.ts';

export const rule = defineRule({
  id: 'drbd/dual-primary-with-one-primary',
  title: 'Dual-primary mode with only one primary',
  severity: 'warning',
  remedy: 'Make the second replica primary, or switch to single-primary mode.',
  sources: [
    {
      title: "DRBD user's guide, enabling dual-primary mode",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-enable-dual-primary',
    },
  ],
  appliesTo: [Resource],
  originFields: ['drbd-resource.mode', 'drbd-replica.role'],
  check(resource, context) {
    const { index } = context;
    if (isLimitedToOnePrimary(resource, context)) {
      const message = `${resource.name} allows two primaries, but the cluster promotes only one. The option is unused, and DRBD no longer refuses a second primary.`;
      return [{ message, alternatives: modeAction(resource, index).map(({ label, edit }) => ({ label, edit })) }];
    }
    const replicas = diskfulReplicas(resource.id, index);
    const secondaries = replicas.filter((replica) => replica.role !== 'primary');
    if (resource.mode !== 'dual-primary' || replicas.length - secondaries.length >= 2) return [];
    return [
      {
        message: `${resource.name} allows two primaries, but fewer than two of its replicas have the primary role.`,
        related: secondaries.map(({ id }) => id),
        fix:
          replicas.length === 2 && !secondaries.some((replica) => holdsData(replica, index))
            ? { label: `Make both replicas of ${resource.name} primary`, edit: promoteAll(secondaries) }
            : undefined,
      },
    ];
  },
});

function promoteAll(replicas: readonly Replica[]): Edit {
  return (design) => replicas.reduce((current, { id }) => patchElement(current, id, { role: 'primary' }), design);
}

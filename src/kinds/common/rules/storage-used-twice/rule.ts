import { memoize } from '#core/lazy.ts';
import { referencesOf, type Referrer, type DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatNames, formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Filesystem, Mount, Service } from '../../model/elements/index.ts';
import { volumeGroupOn } from '../../model/storage/volumeGroups.ts';

export const rule = defineRule({
  id: 'common/storage-used-twice',
  title: 'Block device used more than once',
  severity: 'error',
  effect: 'corrupts-data',
  remedy:
    'Use a separate block device for each purpose. Filesystems and raw volumes can share a DRBD volume or LUN that has a volume group.',
  sources: [
    { title: "DRBD user's guide, preparing your lower-level storage" },
    { title: 'drbdsetup(8): lower device is already claimed' },
    { title: 'gluster(8), volume create' },
  ],
  isInvariant: true,
  appliesTo: 'all',
  originFields: ['lun.volumeGroup'],
  check(element, { index }) {
    if (index.catalog.get(element.type)?.isShared || !usedStorage(index).has(element.id)) return [];
    const uses = index
      .referrers(element.id)
      .filter((use) => use.spec.to === 'storage' && use.spec.occupies?.(use.element) !== false);
    const owners = uses.filter((use) => !isA(Mount, use.element));
    if (owners.length === 0 || uses.length < 2 || uses.every(({ spec }) => spec.takesSlot === true)) return [];
    const hasOwnVolume = ({ element: user }: Referrer): boolean => isA(Filesystem, user) || isA(Service, user);
    if (volumeGroupOn(element) !== '' && uses.every(hasOwnVolume)) return [];
    const users = [...new Set(uses.map((use) => use.element))];
    const who =
      users.length === 1 ? `${formatNames(users)} for two purposes` : `${formatNames(users)} at the same time`;
    return [
      { message: `${formatQualifiedName(element, index)} is used by ${who}.`, related: users.map(({ id }) => id) },
    ];
  },
});

const usedStorage = memoize(({ elements, catalog }: DesignIndex) => {
  const ids = new Set<ElementId>();
  for (const element of elements)
    for (const { spec, targetId } of referencesOf(element, catalog)) if (spec.to === 'storage') ids.add(targetId);
  return ids;
});

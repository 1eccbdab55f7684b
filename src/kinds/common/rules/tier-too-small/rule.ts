import { defineRule } from '#core/rules/rule.ts';
import { membersOf, neededMembers } from '../../model/services/dependencies.ts';
import { Tier } from '../../model/elements/index.ts';

export const rule = defineRule({
  id: 'common/tier-too-small',
  title: 'Tier has fewer members than it needs',
  severity: 'warning',
  remedy: 'Add members to the tier, or lower the number that it needs.',
  sources: [{ title: 'Quorate: a tier works while enough of its members work' }],
  appliesTo: [Tier],
  check(tier, { index }) {
    const [{ length }, needed] = [membersOf(tier, index), neededMembers(tier)];
    if (length >= needed) return [];
    const has = length === 0 ? 'no members' : `${length} of the ${needed} members that it needs`;
    return [{ message: `${tier.name} has ${has}, so it never works.`, field: length === 0 ? 'memberIds' : 'count' }];
  },
});

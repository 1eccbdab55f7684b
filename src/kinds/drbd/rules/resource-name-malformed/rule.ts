import { reportMalformed } from '#core/rules/reportMalformed.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { isResourceName } from '../../model/isResourceName.ts';

export const rule = defineRule({
  id: 'drbd/resource-name-malformed',
  title: 'Invalid DRBD resource name',
  severity: 'error',
  effect: 'prevents-start',
  remedy:
    'Choose a resource name other than "all", of at most 128 letters, digits, _, . and -, that starts with a letter or digit.',
  sources: [
    {
      title: "DRBD user's guide, the resource section",
      url: 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-drbdconf-resource',
    },
    { title: 'drbd.conf(5), resource' },
  ],
  appliesTo: [Resource],
  check(resource, { index }) {
    return reportMalformed({
      owner: resource,
      index,
      field: 'resourceName',
      text: resource.resourceName,
      what: 'resource name',
      grammar: 'at most 128 letters, digits and . _ -, starting with a letter or digit, other than "all"',
      isGood: isResourceName,
    });
  },
});

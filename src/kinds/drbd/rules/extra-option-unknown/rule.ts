import { isOptionName } from '#core/model/optionList.ts';
import { reportOptions } from '#core/rules/reportOptions.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Resource } from '../../model/elements.ts';
import { knownOptions } from '../knownOptions.ts';

export const rule = defineRule({
  id: 'drbd/extra-option-unknown',
  title: 'Unknown extra DRBD option',
  severity: 'warning',
  remedy:
    'Correct the name or the section of the option. If your version of drbd-utils supports it, waive this finding.',
  sources: [{ title: 'drbd.conf(5)' }],
  appliesTo: [Resource],
  originFields: ['drbd-resource.extraOptions'],
  check(resource) {
    const { extraOptions = [], generation } = resource;
    const problems = extraOptions
      .filter(({ section, name }) => isOptionName(name) && !knownOptions(section, generation).includes(name))
      .map(({ section, name }) => `"${name}" is not a known option of the ${section} section in DRBD ${generation}.`);
    return reportOptions(resource, 'Extra options', problems);
  },
});

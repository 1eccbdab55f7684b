import { isA } from '#core/model/element.ts';
import { optionProblems, type Option } from '#core/model/optionList.ts';
import { quoteValue } from '#core/rules/explainNotation.ts';
import { defineRule, type Violation } from '#core/rules/rule.ts';
import { isCrmshWord } from '#formats/pacemaker/quoteCrmsh.ts';
import { Mount, Service } from '../../model/elements/index.ts';
import { FloatingAddress } from '../../model/services/floatingAddresses.ts';

export const rule = defineRule<FloatingAddress | Mount | Service>({
  id: 'common/resource-option-malformed',
  title: 'Invalid agent parameter or meta attribute',
  severity: 'error',
  remedy: 'Correct or remove the row.',
  sources: [{ title: 'Pacemaker Explained, resource options' }, { title: 'crm(8)' }],
  field: 'metaOptions',
  appliesTo: [FloatingAddress, Mount, Service],
  check(element) {
    return [
      ...(isA(Service, element) ? report(element.parameters, `Agent parameters of ${element.name}`) : []),
      ...report(element.metaOptions, `Extra meta attributes of ${element.name}`),
    ];
  },
});

function report(options: readonly Option[] | undefined, field: string): readonly Violation[] {
  const problems = optionProblems(options);
  const unwritable = (problems.length > 0 ? [] : (options ?? []))
    .filter(({ value }) => !isCrmshWord(value))
    .map(
      ({ name }) =>
        `The value of ${quoteValue(name)} has a backslash or a non-ASCII character, which crmsh cannot read.`,
    );
  return [...new Set([...problems, ...unwritable])].map((problem) => ({ message: `${field}: ${problem}` }));
}

import { placeholderFields, UNKNOWN_VALUE_RULE } from '#core/model/unknownFields.ts';
import { describeUnknown } from '#core/rules/describeUnknown.ts';
import { defineRule } from '#core/rules/rule.ts';

export const rule = defineRule({
  id: UNKNOWN_VALUE_RULE,
  title: 'Value not in the imported files',
  severity: 'info',
  remedy: 'Enter the values, or import more files. To accept the current values, waive this finding.',
  sources: [{ title: 'Quorate manual, Importing a running cluster' }],
  appliesTo: 'all',
  needsImport: true,
  check(element, { index }) {
    const fields = placeholderFields(element);
    const verb = fields.length === 1 ? 'is' : 'are';
    return fields.length === 0 ? [] : [{ message: `${describeUnknown(element, fields, index)} ${verb} unknown.` }];
  },
});

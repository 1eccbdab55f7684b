import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a failed start': [
      { status: `Online: [ oak elm ]\nFailed Resource Actions:\n  * db start on oak returned 'error'\n` },
      'db start',
    ],
  },
  good: { 'a status without failures': { status: 'Online: [ oak elm ]\n' } },
});

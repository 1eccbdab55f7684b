import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: {
    'a marked entry': [
      { status: 'Brick oak:/b/docs\n/a - Is in split-brain\nStatus: Connected\nNumber of entries: 1\n' },
      'oak',
    ],
    'a count': [{ status: 'Brick oak:/b/docs\n/a\nStatus: Connected\nNumber of entries in split-brain: 1\n' }, 'oak'],
  },
  good: { 'no entries': { status: 'Brick oak:/b/docs\nStatus: Connected\nNumber of entries in split-brain: 0\n' } },
});

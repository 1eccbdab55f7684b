import { fileRuleCases } from '#tests/rules/fileRuleCases.ts';
import { rule } from './rule.ts';

fileRuleCases(rule, {
  bad: { 'no quorum': [{ status: 'Current DC: oak - partition WITHOUT quorum\n' }, 'DC'] },
  good: { quorum: { status: 'Current DC: oak - partition with quorum\n' } },
});

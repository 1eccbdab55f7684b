import { test } from 'vitest';
import { rulesByKind } from '../../src/kinds/rules.ts';
import { expectGeneratedPart } from './manual.ts';
import { printRuleList } from './printRuleList.ts';
import { kinds } from '../../src/kinds/index.ts';

test('docs/reference/rules lists every rule; npm run docs updates it', async () => {
  const chapters = kinds.map(({ id, title }) => ({ kindId: id, title, rules: rulesByKind[id] ?? [] }));
  const list = printRuleList(chapters, ({ id }) => `../../../src/kinds/${id.replace('/', '/rules/')}/README.md`);
  await expectGeneratedPart('reference/rules/README.md', list);
});

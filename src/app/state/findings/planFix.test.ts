import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { engine } from '#engine/engine.ts';
import { arrangeFindings } from './arrangeFindings.ts';
import { EMPTY_FILTER } from './findingsView.ts';
import { planFix, planFixes } from './planFix.ts';

const design = change('drbd-cross-link', { 'drbd-imap': { port: 7788 }, 'drbd-ldap': { port: 7788 } })();
const analysis = engine.analyze(design);
const PORT = 'drbd/port-duplicate';

test('a plan lists the changes and the resolved findings, and holds the resulting design', () => {
  const finding = analysis.findings.find(({ ruleId }) => ruleId === PORT);
  const plan = finding && planFix(engine, { design, finding, at: 0 });
  expect(plan?.changes.flatMap(({ fields }) => fields)).toEqual([{ label: 'TCP port', before: '7788', after: '7789' }]);
  expect(plan?.gone.map(({ ruleId }) => ruleId)).toEqual([PORT, PORT]);
  expect(plan?.come).toEqual([]);
  expect(plan && engine.analyze(plan.after).findings.some(({ ruleId }) => ruleId === PORT)).toBe(false);
});

test('fixing a group applies only the fixes of its findings', () => {
  const { groups } = arrangeFindings(analysis.findings, analysis.index, { filter: EMPTY_FILTER, grouping: 'rule' });
  const group = groups.find(({ detail }) => detail === PORT);
  const plan =
    group && planFixes(engine, { design, title: group.title, findings: group.entries.map(({ finding }) => finding) });
  expect(plan?.changes).toHaveLength(1);
  expect(plan?.gone).toHaveLength(2);
});

test('a finding without a fix has no plan', () => {
  const finding = analysis.findings.find(({ fix }) => fix === undefined);
  expect(finding).toBeDefined();
  expect(planFixes(engine, { design, title: 'A group', findings: [finding] })).toBeUndefined();
});

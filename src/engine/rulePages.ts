import type { Finding, Rule } from '#core/rules/rule.ts';
import { searchRules } from '#core/rules/searchRules.ts';
import { completeRulePage, parseRulePage, type RulePage } from '#formats/rulePage.ts';

/** The rule pages by file path, each loaded on first use. */
const PAGES = import.meta.glob<string>('../kinds/*/rules/*/README.md', { query: '?raw', import: 'default' });

/** What a page needs of its rule. A finding has it too, so the app shows pages without loading the rules. */
export type PageSubject = Pick<Finding, 'ruleId' | 'remedy' | 'sources'>;

/** The documentation of a rule: what it detects, the consequence, examples, remedy and sources. Undefined for an unknown rule. */
export async function loadRulePage(subject: PageSubject): Promise<RulePage | undefined> {
  const text = await loadRuleText(subject);
  return text === undefined ? undefined : parseRulePage(text);
}

/** The Markdown source of a rule's page. */
export async function loadRuleText({ ruleId, remedy, sources }: PageSubject): Promise<string | undefined> {
  const path = `../kinds/${ruleId.replace('/', '/rules/')}/README.md`;
  const text = await PAGES[path]?.();
  return text === undefined ? undefined : completeRulePage(text, remedy, sources);
}

/** Searches the rules and their pages. */
export async function findRules(rules: readonly Rule[], query: string): Promise<readonly Rule[]> {
  const pages = new Map(
    await Promise.all(
      rules.map(async ({ id, remedy, sources }) => [id, await loadRuleText({ ruleId: id, remedy, sources })] as const),
    ),
  );
  return searchRules(rules, query, ({ id }) => pages.get(id) ?? '');
}

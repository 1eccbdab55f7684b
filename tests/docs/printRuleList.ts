import type { Rule } from '../../src/core/rules/rule.ts';

/** The rules of one kind, for the list of all rules. */
export interface RuleChapter {
  readonly kindId: string;
  readonly title: string;
  readonly rules: readonly Rule[];
}

/**
 * The list of all rules in Markdown, one table for each kind. `pageOf` gives the link to a rule's own page, relative to
 * where the list is kept.
 */
export function printRuleList(chapters: readonly RuleChapter[], pageOf: (rule: Rule) => string): string {
  const count = chapters.reduce((sum, { rules }) => sum + rules.length, 0);
  return [`${count} rules.`, '', ...chapters.flatMap((chapter) => printChapter(chapter, pageOf))].join('\n');
}

function printChapter({ kindId, title, rules }: RuleChapter, pageOf: (rule: Rule) => string): string[] {
  const rows = rules.map((rule) => {
    const lab = rule.labSeverity === undefined ? '' : ` (${rule.labSeverity})`;
    const effect = rule.effect === undefined ? '' : `, \`${rule.effect}\``;
    return `| [${rule.id}](${pageOf(rule)}) | ${rule.severity}${lab}${effect} | ${inCell(rule.title)} |`;
  });
  return [
    `## ${title} (${kindId})`,
    '',
    '| Rule | Severity and effect | Problem |',
    '| --- | --- | --- |',
    ...rows,
    '',
  ];
}

function inCell(text: string): string {
  return text.replaceAll('|', '\\|');
}

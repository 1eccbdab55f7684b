import { matchWords } from '../search/matchWords.ts';
import type { Rule } from './rule.ts';

/** Makes a test for whether a text contains every word of the query, or a synonym of it. */
export function queryMatcher(query: string): (text: string) => boolean {
  return (text) => matchWords(text, query) > 0;
}

/** The searchable form of a text: lower case, and without the line breaks that would split a phrase. */
export function toSearchText(...texts: readonly string[]): string {
  return texts.join(' | ').replace(/\s+/g, ' ').toLowerCase();
}

/**
 * The rules that match the query, ranked by where: id and title, remedy, documentation page. Severity words are not searched in pages, where they
 * match almost any rule.
 */
export function searchRules(rules: readonly Rule[], query: string, pageOf: (rule: Rule) => string): readonly Rule[] {
  const matches = queryMatcher(query);
  const severities = wordsOf(query).filter((word) => ['error', 'warning', 'info'].includes(word));
  const heading = ({ id, severity, title }: Rule): string => toSearchText(id, severity, title);
  const summary = (rule: Rule): string => toSearchText(heading(rule), rule.remedy);
  const candidates = rules.filter((rule) => severities.every((word) => summary(rule).includes(word)));
  const tiers = [heading, summary, (rule: Rule) => toSearchText(summary(rule), pageOf(rule))];
  return [...new Set(tiers.flatMap((textOf) => candidates.filter((rule) => matches(textOf(rule)))))];
}

function wordsOf(query: string): readonly string[] {
  return query.toLowerCase().match(/\S+/g) ?? [];
}

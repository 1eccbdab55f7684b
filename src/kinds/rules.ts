import type { Rule } from '../core/rules/rule.ts';
import { versions } from './versions.ts';

const all = Object.values(import.meta.glob<Rule>('./*/rules/*/rule.ts', { eager: true, import: 'rule' }));
all.sort((a, b) => (a.id < b.id ? -1 : 1));

/** The rules in the folders of each kind, sorted by id. */
export const rulesByKind: Readonly<Record<string, readonly Rule[]>> = Object.fromEntries(
  Object.keys(versions).map((kind) => [kind, all.filter(({ id }) => id.startsWith(`${kind}/`))]),
);

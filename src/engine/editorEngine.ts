import type { Rule } from '../core/rules/rule.ts';
import { kinds } from '../kinds/index.ts';
import { templates } from '../templates/basic/index.ts';
import { createEngine, type Engine } from './createEngine.ts';

let installedRules: readonly Rule[] | undefined;

/**
 * The engine for code that edits and draws, but reads no findings. Importing it does not load the rules, and reading findings
 * throws until `engine.ts` has installed them.
 */
export const engine: Engine = createEngine(kinds, templates, () => {
  if (!installedRules) throw new Error('The rules are not loaded. Import engine.ts to read findings.');
  return installedRules;
});

/** Completes the engine. Only `engine.ts` calls this. */
export function installRules(rules: readonly Rule[]): Engine {
  installedRules = rules;
  return engine;
}

import type { RuleContext } from '#core/rules/rule.ts';
import type { Mount, Service } from '../model/elements/index.ts';
import { activeHosts } from '../simulation/currentHost.ts';

/**
 * True if imported mounts or services are active on exactly one server in the simulation. A clone only permits an instance on each
 * node; `clone-max` or a constraint can limit it.
 */
export function runsOnOneServer(elements: readonly (Mount | Service)[], context: RuleContext): boolean {
  if (!elements.every(({ imported }) => imported)) return false;
  return new Set(elements.flatMap((element) => activeHosts(element, context))).size === 1;
}

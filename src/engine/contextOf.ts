import { lazyObject } from '#core/lazy.ts';
import type { RuleContext } from '#core/rules/rule.ts';
import type { Analysis } from './analysis.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

/** The context in which rules check a design or a group. */
export function contextOf(analysis: Analysis | GroupAnalysis): RuleContext {
  return lazyObject<RuleContext>({
    design: () => analysis.design,
    index: () => analysis.index,
    simulation: () => analysis.simulation,
    managed: () => analysis.managed,
    managers: () => analysis.managers,
    paths: () => analysis.paths,
    groups: () => ('groups' in analysis ? analysis.groups : [analysis]),
    onCycle: () => analysis.offers.onCycle,
    offerOf: () => (elementId, serverId) => analysis.offers.offerOf(elementId, serverId),
  });
}

import type { RuleContext } from '#core/rules/rule.ts';
import type { Resource } from '../model/elements.ts';
import { isManaged, primariesOf } from '../simulation/primaries.ts';

/**
 * True if the resource allows two primaries, but its imported cluster promotes one instance, as with `promoted-max=1`.
 * A drawn cluster always promotes as many as the resource allows.
 */
export function isLimitedToOnePrimary(resource: Resource, context: Pick<RuleContext, 'simulation'>): boolean {
  if (resource.mode !== 'dual-primary' || !resource.imported) return false;
  return isManaged(resource, context.simulation) && primariesOf(resource, context.simulation).length === 1;
}

/** True if two servers can be primary at once. `allow-two-primaries` only permits that (drbd.conf(5)); the cluster manager decides. */
export function runsDualPrimary(resource: Resource, context: Pick<RuleContext, 'simulation'>): boolean {
  return resource.mode === 'dual-primary' && !isLimitedToOnePrimary(resource, context);
}

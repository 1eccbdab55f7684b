import { isA, type ElementBase } from '#core/model/element.ts';
import type { KindState, ViewContext } from '#kinds/contract/kind.ts';
import { Mount, Service, Standby } from '../model/elements/index.ts';
import { FloatingAddress } from '../model/services/floatingAddresses.ts';
import { activeHosts } from './currentHost.ts';
import { hostOfAddress } from './serviceEndpoints.ts';

export function stateOf(element: ElementBase, context: ViewContext): KindState | undefined {
  if (isA(Service, element) || isA(Mount, element)) return { hostIds: activeHosts(element, context) };
  if (isA(FloatingAddress, element)) return { hostIds: [hostOfAddress(element, context) ?? []].flat() };
  return isA(Standby, element) ? { hasTakenOver: context.simulation.failed.has(element.id) } : undefined;
}

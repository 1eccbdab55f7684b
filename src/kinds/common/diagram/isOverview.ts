import type { DesignIndex } from '#core/model/designIndex.ts';
import { Standby, Box, Service, Tier } from '../model/elements/index.ts';

/** True if the diagram has boxes, tiers or standby links, or shows a dependency. */
export function isOverview(index: DesignIndex, hiddenLayers: readonly string[]): boolean {
  if (index.all(Box).length + index.all(Tier).length + index.all(Standby).length > 0) return true;
  return !hiddenLayers.includes('dependencies') && index.all(Service).some(({ callsIds = [] }) => callsIds.length > 0);
}

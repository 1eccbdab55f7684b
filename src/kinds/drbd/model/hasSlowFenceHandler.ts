import type { TargetOs } from '#core/model/design.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';
import type { Resource } from './elements.ts';

/** True if the resource's fence handler cannot parse the CIB on the target OS. A module for DRBD 9 does not imply newer tools. */
export function hasSlowFenceHandler({ fencing }: Resource, targetOs: TargetOs): boolean {
  return TARGET_SYSTEMS[targetOs].hasSlowFenceHandler && fencing !== 'dont-care';
}

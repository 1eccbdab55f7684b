import type { DesignIndex } from '#core/model/designIndex.ts';
import { identify, type Identified } from '#core/model/identifiers.ts';
import { sha256 } from '#formats/sha256.ts';
import type { Service } from '../elements/index.ts';
import type { LogicalUnit } from './iscsiTarget.ts';
import { workloadOf } from '../presets/workload.ts';

/**
 * Initiators identify a disk by its serial number, so it must be the same on every node. The default of the agent depends only on
 * the resource id, which two clusters can share.
 */
export function serialNumberOf(
  service: Service,
  { lun, device }: Pick<LogicalUnit, 'lun' | 'device'>,
  index: DesignIndex,
): Identified {
  const { iqn = '' } = workloadOf(service, index.design.targetOs).parameters;
  const derived = sha256(Uint8Array.from(`${iqn} ${lun}`, (character) => character.charCodeAt(0))).slice(0, 16);
  return identify(index, [service], `serial:${device}`, derived);
}

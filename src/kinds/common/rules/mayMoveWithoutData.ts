import type { DesignIndex } from '#core/model/designIndex.ts';
import { candidateServersOf, dataMountOf } from '../model/storage/dataMount.ts';
import type { Service } from '../model/elements/index.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { isStateless } from '../model/presets/workload.ts';

/**
 * True if a service can fail over but stores its data on the OS disk. Web content is exempt because it is installed on
 * every server.
 */
export function mayMoveWithoutData(service: Service, index: DesignIndex): boolean {
  return (
    presetOf(service).data !== 'static' &&
    !isStateless(service) &&
    service.runsOn !== 'all' &&
    candidateServersOf(service).length > 1 &&
    dataMountOf(service, service.serverId, index) === undefined
  );
}

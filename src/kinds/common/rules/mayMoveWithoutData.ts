import type { DesignIndex } from '../../../core/model/designIndex.ts';
import { candidateServersOf, dataMountOf } from '../model/dataMount.ts';
import type { Service } from '../model/elements/index.ts';

/**
 * True if a service may move and leaves its data on the OS disk of its server. Web pages are there on every server that they
 * are installed on.
 */
export function mayMoveWithoutData(service: Service, index: DesignIndex): boolean {
  return (
    service.role !== 'web' &&
    candidateServersOf(service).length > 1 &&
    dataMountOf(service, service.serverId, index) === undefined
  );
}

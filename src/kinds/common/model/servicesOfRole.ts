import type { DesignIndex } from '../../../core/model/designIndex.ts';
import type { ElementId } from '../../../core/model/element.ts';
import { elementsByKey } from '../../../core/rules/elementsByKey.ts';
import { candidateServersOf } from './dataMount.ts';
import { Service } from './elements/index.ts';

const byUnit = elementsByKey(Service, (service) =>
  candidateServersOf(service).map((serverId) => `${serverId} ${service.role}`),
);

/** The services of one kind that run on a server or may move to it, by name; the server has one unit for all of them. */
export function servicesOfRole(role: Service['role'], serverId: ElementId, index: DesignIndex): readonly Service[] {
  return byUnit(index).get(`${serverId} ${role}`) ?? [];
}

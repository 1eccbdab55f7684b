import { claimsOn } from '#core/claims/allocate.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { byName } from '#core/rules/formatNames.ts';
import { exclusiveParts, SERVICE_PARTS } from './claims.ts';
import { Service } from './elements/index.ts';
import type { ServiceProgram } from './presets/workload.ts';

/** A conflicting service: it needs the same per-server resource, such as a systemd unit. */
export interface Rival {
  readonly service: Service;
  /** What both services need, as a noun phrase: "the systemd unit mariadb". */
  readonly shared: string;
}

/** The first conflicting service that runs on the server or can fail over to it. */
export function findConflictingService(
  program: ServiceProgram & { readonly id?: ElementId },
  serverId: ElementId,
  index: DesignIndex,
): Rival | undefined {
  for (const shared of exclusiveParts(program, index.design.targetOs)) {
    const claims = claimsOn(index, { namespace: SERVICE_PARTS.namespace, scopes: [serverId] }, shared);
    const service = byName(claims.map(({ element }) => element)).find(({ id }) => id !== program.id);
    if (isA(Service, service)) return { service, shared };
  }
  return undefined;
}

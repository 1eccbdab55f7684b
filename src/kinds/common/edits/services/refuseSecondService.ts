import { refuse, type Verdict } from '#core/edits/verdict.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { findConflictingService } from '../../model/findConflictingService.ts';
import type { ServiceProgram } from '../../model/presets/workload.ts';

/** Refuses to add a service if any of the servers already has a service of this type. Otherwise undefined. */
export function refuseSecondService(
  program: ServiceProgram,
  serverIds: readonly ElementId[],
  index: DesignIndex,
): Verdict | undefined {
  for (const serverId of serverIds) {
    const first = findConflictingService(program, serverId, index)?.service;
    if (!first) continue;
    const how = first.serverId === serverId ? 'already runs on' : 'can already fail over to';
    const advice = first.serverId === serverId ? '' : ` To run it on both, set “Runs on” of ${first.name}.`;
    return refuse(
      `${first.name} ${how} ${formatName(index, serverId)}. A server can run only one service of each type.${advice}`,
    );
  }
  return undefined;
}

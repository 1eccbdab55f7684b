import type { ElementId } from '../../../src/core/model/element.ts';
import { placementOf } from '../../../src/core/model/simulationState.ts';
import type { Analysis } from '../../../src/engine/createEngine.ts';
import { Member } from '../../../src/kinds/cluster/index.ts';
import { Server } from '../../../src/kinds/common/index.ts';
import type { Roles, Scores } from './simulator.ts';

/** Node ids by host name, as the CIB gives them. */
export function nodeIds({ index }: Analysis): Readonly<Record<string, string>> {
  return Object.fromEntries(
    index.all(Member).map((member) => [hostOf(index.find(Server, member.serverId)), String(member.nodeId)]),
  );
}

/** Where the app says that everything runs. */
export function appRoles({ index, managed, simulation }: Analysis): Roles {
  const hosts = (ids: readonly ElementId[]): string[] => ids.map((id) => hostOf(index.find(Server, id))).sort();
  return Object.fromEntries(
    managed.map(({ id }) => {
      const { startedOn, promotedOn } = placementOf(simulation, id);
      return [id, { started: hosts(startedOn), promoted: hosts(promotedOn) }];
    }),
  );
}

/** The promotion scores and link attributes that the agents would report in the app's world. */
export function appScores({ index, managed, simulation }: Analysis): Scores {
  const byHost = (valueOn: (serverId: ElementId) => number | null): Scores[string] =>
    Object.fromEntries(
      index
        .all(Member)
        .map(({ serverId }) => [
          hostOf(index.find(Server, serverId)),
          simulation.failed.has(serverId) ? null : valueOn(serverId),
        ]),
    );
  return Object.fromEntries(
    managed.flatMap((resource) => {
      const scoreOn = (serverId: ElementId): number | null =>
        resource.eligible?.(serverId, simulation, index).score ?? null;
      if (resource.form.type === 'promotable') return [[`master-${resource.id}`, byHost(scoreOn)]];
      const { requiredAttribute } = resource;
      return requiredAttribute ? [[requiredAttribute, byHost((id) => (scoreOn(id) === null ? 0 : 1))]] : [];
    }),
  );
}

function hostOf(server: Server | undefined): string {
  return server?.hostName ?? '';
}

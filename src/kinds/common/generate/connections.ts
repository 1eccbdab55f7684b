import type { Connection } from '#core/model/connection.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { candidateServersOf } from '../model/storage/dataMount.ts';
import {
  dependencyLabel,
  dependentsIn,
  membersOf,
  statedDependenciesOf,
  type Dependent,
} from '../model/services/dependencies.ts';
import { Address, Network, Service } from '../model/elements/index.ts';
import { floatingAddressesOf } from '../model/services/floatingAddresses.ts';
import { groupOf } from '../model/services/serviceGroups.ts';
import { presetOf } from '../model/presets/servicePresets.ts';
import { workloadOf } from '../model/presets/workload.ts';

/** One connection for each dependency. */
export function connections(index: DesignIndex): readonly Connection[] {
  const namesakes = groupBy(dependentsIn(index), ({ name }) => name);
  const nameOf = (one: Dependent): string =>
    isA(Service, one) && (namesakes.get(one.name)?.length ?? 0) > 1
      ? `${one.name} on ${formatName(index, one.serverId)}`
      : one.name;
  return dependentsIn(index).flatMap((from) =>
    statedDependenciesOf(from, index).flatMap((to): Connection[] => {
      if (isLocal(from, to, index)) return [];
      const services = membersOf(to, index).filter((member) => isA(Service, member));
      const connection = {
        from: [nameOf(from)],
        to: dependencyLabel(from, to.id) === '' ? nameOf(to) : `${nameOf(to)} (${dependencyLabel(from, to.id)})`,
        addresses: services.flatMap((service) => addressesOf(service, networksOf(from, index), index)),
        ports: services.flatMap((service) => workloadOf(service, index.design.targetOs).ports),
      };
      return [connection];
    }),
  );
}

/** True for what Kolab does within one host: calls to a daemon without ports, and from a daemon to its Cyrus. */
function isLocal(from: Dependent, to: Dependent, { design }: DesignIndex): boolean {
  if (!isA(Service, to)) return false;
  if (presetOf(to).isKolabDaemon) return workloadOf(to, design.targetOs).ports.length === 0;
  return to.role === 'imap' && isA(Service, from) && presetOf(from).isKolabDaemon === true;
}

function networksOf(element: Dependent, index: DesignIndex): readonly ElementId[] {
  const serverIds = membersOf(element, index).flatMap((one) => (isA(Service, one) ? candidateServersOf(one) : []));
  return serverIds.flatMap((id) => index.by(Address, 'serverId', id).map(({ networkId }) => networkId));
}

/** The addresses at which one service reaches another. */
export function addressesFor(caller: Service, service: Service, index: DesignIndex): readonly string[] {
  return addressesOf(service, networksOf(caller, index), index);
}

/** The virtual IP addresses of a service, or else those of its servers: in client networks, or else in networks that the caller is in too. */
function addressesOf(service: Service, callerNetworkIds: readonly ElementId[], index: DesignIndex): readonly string[] {
  const group = groupOf(service.id, index);
  const floating = group ? floatingAddressesOf(group, index) : [];
  if (floating.length > 0) return floating.map(({ ip }) => ip);
  const own = candidateServersOf(service).flatMap((id) => index.by(Address, 'serverId', id));
  const forClients = own.filter(({ networkId }) => index.find(Network, networkId)?.purpose === 'client');
  const usable =
    forClients.length > 0 ? forClients : own.filter(({ networkId }) => callerNetworkIds.includes(networkId));
  return usable.map(({ ip }) => ip);
}

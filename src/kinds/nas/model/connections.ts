import type { Connection } from '#core/model/connection.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA } from '#core/model/element.ts';
import { otherClientsOf, clientsOf } from './clientsOf.ts';
import { Export, NfsServer } from './elements.ts';
import { helperPorts } from './helperPorts.ts';
import { ipOf, nfsHostOf } from './nfsHosts.ts';

/** One connection for each export, from its clients. */
export function connections(index: DesignIndex): readonly Connection[] {
  return index.all(Export).flatMap((served) => {
    const host = nfsHostOf(served, index);
    if (!host) return [];
    const helpers = isA(NfsServer, host)
      ? Object.values(helperPorts(host)).map(String)
      : ['111', 'and the helper ports of the filer'];
    return {
      from: [...clientsOf(served, index).map(({ name }) => name), ...otherClientsOf(served, index)],
      to: `${served.path} on ${host.name}`,
      addresses: [ipOf(host, index)],
      ports: ['2049', ...(served.version === '3' ? helpers : [])],
    };
  });
}

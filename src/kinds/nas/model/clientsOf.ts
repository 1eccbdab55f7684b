import type { DesignIndex } from '#core/model/designIndex.ts';
import { externalClientsOf, subnetFormat, Server } from '#kinds/common/index.ts';
import type { Export } from './elements.ts';

/** The servers that may mount the export, each once: exportfs(8) refuses an export that names a client twice. */
export function clientsOf({ clientIds }: Export, index: DesignIndex): readonly Server[] {
  return [...new Set(clientIds)].flatMap((id) => index.find(Server, id) ?? []);
}

/** The clients of an imported cluster export that no field holds, such as a netgroup or a `clientspec` with several hosts. */
export function importedClientsOf({ imported }: Export): readonly string[] {
  return (imported?.statements as readonly string[] | undefined) ?? [];
}

/** The clients that are not servers of the design, as exports(5) names them. */
export function otherClientsOf(served: Export, index: DesignIndex): readonly string[] {
  const imported = importedClientsOf(served).flatMap((spec) => spec.split(' '));
  return [
    ...new Set([
      ...imported.map((spec) => subnetFormat(spec.replace(/^\[(.*:.*)\]/, '$1')).text),
      ...externalClientsOf(served, index),
    ]),
  ];
}

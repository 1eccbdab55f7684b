import { patchElement, type Edit } from '#core/edits/edit.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Address, candidateServersOf, Mount } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';
import { networkIdOf, nfsHostOf } from '../../model/nfsHosts.ts';

export const rule = defineRule({
  id: 'nas/export-client-missing',
  title: 'Server is not a client of the export it mounts',
  severity: 'error',
  remedy: 'Add the server to the clients of the export.',
  sources: [{ title: 'exports(5)' }],
  appliesTo: [Export],
  originFields: ['export.clientIds'],
  check(element, { index }) {
    const servers = new Set(index.by(Mount, 'sourceId', element.id).flatMap(candidateServersOf));
    const networkId = networkIdOf(nfsHostOf(element, index), index);
    return [...servers]
      .filter((serverId) => !element.clientIds.includes(serverId))
      .map((serverId) => {
        const server = formatName(index, serverId);
        return {
          message: `${server} mounts ${element.name} but is not listed as one of its clients.`,
          related: [serverId],
          fix: isNear(serverId, networkId, index)
            ? { label: `Add ${server} to the clients of ${element.name}`, edit: admit(element.id, serverId) }
            : undefined,
        };
      });
  },
});

function isNear(serverId: ElementId, networkId: ElementId | undefined, index: DesignIndex): boolean {
  return (
    networkId === undefined ||
    index.by(Address, 'serverId', serverId).some((address) => address.networkId === networkId)
  );
}

function admit(exportId: ElementId, serverId: ElementId): Edit {
  return (design) => {
    const now = design.elements[exportId];
    if (!isA(Export, now) || now.clientIds.includes(serverId)) return design;
    return patchElement(design, exportId, { clientIds: [...now.clientIds, serverId] });
  };
}

import { patchElement, type Edit } from '#core/edits/edit.ts';
import { isA, type ElementId } from '#core/model/element.ts';
import { suggest } from '#core/rules/suggest.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { candidateServersOf, storageUsersOf, Server } from '#kinds/common/index.ts';
import { mapVerdict } from '../../edits/mapping.ts';
import { Initiator, Lun } from '../../model/elements.ts';
import { pathsTo } from '../../model/sanPaths.ts';

export const rule = defineRule({
  id: 'san/lun-not-mapped',
  title: 'LUN is not mapped to a server that mounts it',
  severity: 'error',
  remedy: 'Map the LUN to the initiator of the server.',
  sources: [
    {
      title: 'Kolab documentation, deployment on redundant servers',
      url: 'https://docs.kolab.org/deployment-guide/redundant-server.html',
    },
    { title: 'targetcli(8), ACLs' },
  ],
  field: 'initiatorIds',
  appliesTo: [Lun],
  check(lun, { index }) {
    const mapped = new Set(lun.initiatorIds.map((id) => index.find(Initiator, id)?.serverId));
    const servers = new Set(storageUsersOf(index, lun.id).flatMap(candidateServersOf));
    return [...servers]
      .filter((serverId) => !mapped.has(serverId))
      .map((serverId) => {
        const initiators = index.by(Initiator, 'serverId', serverId).map(({ id }) => id);
        const isReached = initiators.length > 0 && pathsTo(index, lun.arrayId, serverId).length > 0;
        const host = index.find(Server, serverId);
        const server = formatName(index, serverId);
        return {
          message: `${server} must be able to mount ${lun.name}, but the LUN is not mapped to it.`,
          related: [serverId],
          fix: isReached ? { label: `Map ${lun.name} to ${server}`, edit: mapTo(lun, initiators) } : undefined,
          suggestions: suggest(host && !isReached ? mapVerdict(lun, host, index) : undefined),
        };
      });
  },
});

function mapTo(lun: Lun, initiators: readonly ElementId[]): Edit {
  return (design) => {
    const now = design.elements[lun.id];
    if (!isA(Lun, now)) return design;
    return patchElement(design, lun.id, { initiatorIds: [...new Set([...now.initiatorIds, ...initiators])] });
  };
}

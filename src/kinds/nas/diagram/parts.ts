import type { ElementId } from '#core/model/element.ts';
import type { RowPart } from '#diagram/model/cardParts.ts';
import type { DiagramPart } from '#diagram/model/diagram.ts';
import {
  arrowOn,
  externalClientDetails,
  cardAddress,
  candidateServersOf,
  currentHost,
  floatingRows,
  mayName,
  Mount,
  sizeDetail,
} from '#kinds/common/index.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import { Export, Filer, NfsServer } from '../model/elements.ts';
import { sharedDaemonOf } from '../model/sharedDaemon.ts';
import { servingNodes } from '../simulation/serving.ts';

/** A filer is a card with its exports. An NFS server and its exports are rows on the servers that can run it. */
export function diagram(context: DrawContext): readonly DiagramPart[] {
  const { index } = context;
  return [
    ...index.all(Filer).flatMap((filer) => filerParts(filer, context)),
    ...index.all(NfsServer).flatMap((server) => serverParts(server, context)),
  ];
}

function filerParts(filer: Filer, context: DrawContext): DiagramPart[] {
  const { id, name, hostName, heads, order, siteId } = filer;
  return [
    {
      part: 'card',
      elementId: id,
      role: 'storage',
      icon: 'server',
      name,
      title: name,
      technicalName: hostName,
      subtitles: [heads === 'pair' ? '2 heads' : '1 head'],
      order,
      siteId,
      docs: { group: 'filer' },
    },
    ...cardAddress({ ...filer, elementId: id, cardId: id }, context),
    ...context.index
      .by(Export, 'filerId', id)
      .map((item): DiagramPart => ({ ...exportRow(item, filer, context), part: 'row', cardId: id })),
  ];
}

function serverParts(server: NfsServer, context: DrawContext): DiagramPart[] {
  const { index } = context;
  const mount = index.find(Mount, server.mountId);
  const serverId = mount && currentHost(mount, context).serverId;
  const candidates = mount ? candidateServersOf(mount) : [];
  const access = servingNodes(server, context).places[0]?.offer.access ?? 'none';
  const row: Omit<RowPart, 'part' | 'cardId'> = {
    elementId: server.id,
    section: 'service',
    icon: 'service',
    label: server.name,
    details: [server.hostName, ...(sharedDaemonOf(server, index) ? ['cloned nfsd'] : [])],
    isGroup: true,
    state: { word: 'running', tone: 'active' },
  };
  const uses = (elementId: ElementId): DiagramPart[] =>
    candidates.map((id) => arrowOn(id, { elementId, from: elementId, to: server.mountId }));
  return [
    ...floatingRows(row, serverId, candidates),
    ...uses(server.id),
    ...index
      .by(Export, 'filerId', server.id)
      .flatMap((item): DiagramPart[] => [
        ...floatingRows(exportRow(item, server, context), serverId, candidates),
        { part: 'mark', elementId: item.id, access },
        ...uses(item.id),
      ]),
  ];
}

function exportRow(item: Export, host: Filer | NfsServer, context: DrawContext): Omit<RowPart, 'part' | 'cardId'> {
  const protocol = `NFS ${item.version}`;
  return {
    elementId: item.id,
    section: 'mount',
    icon: 'export',
    label: item.name,
    details: [protocol, ...sizeDetail(item.size, context), ...externalClientDetails(item)],
    usedAs: mayName(host.id, context) ? `${host.hostName}:${item.path}` : item.path,
    // The export of an NFS server shares a box with it.
    docs: { description: [...(host.type === Filer.type ? [protocol] : []), ...externalClientDetails(item)] },
  };
}

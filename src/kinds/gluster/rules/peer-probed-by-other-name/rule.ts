import { patchElement } from '#core/edits/edit.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Server } from '#kinds/common/index.ts';
import { Peer } from '../../model/elements.ts';
import { isProbeName } from '../../model/isProbeName.ts';

export const rule = defineRule({
  id: 'gluster/peer-probed-by-other-name',
  title: 'Peer probe name differs from the hostname',
  severity: 'info',
  remedy: 'Probe the peer by the hostname that its bricks and mounts use.',
  sources: [
    {
      title: 'Gluster docs, Managing trusted storage pools',
      url: 'https://docs.gluster.org/en/latest/Administrator-Guide/Storage-Pools/',
    },
    { title: 'gluster(8), peer probe' },
  ],
  appliesTo: [Peer],
  originFields: ['server.hostName'],
  check(peer, { index }) {
    const server = index.find(Server, peer.serverId);
    const { probeName } = peer;
    if (!server || probeName === undefined || !isProbeName(probeName) || isSame(probeName, server.hostName)) return [];
    return [
      {
        message: `${server.name} joins ${formatName(index, peer.poolId)} as ${probeName}, but its bricks use the hostname ${server.hostName}.`,
        related: [server.id],
        fix: {
          label: `Probe ${server.name} by its hostname`,
          edit: (design) => patchElement(design, peer.id, { probeName: undefined }),
        },
      },
    ];
  },
});

function isSame(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

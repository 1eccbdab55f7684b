import { linesOf } from '../../../../bundle/files/configFragment.ts';
import type { RunbookSection } from '../../../../bundle/runbook/deployment.ts';
import type { DesignIndex } from '../../../../core/model/designIndex.ts';
import { escapeMarkdown } from '../../../../formats/markdown.ts';
import { Server } from '../../../common/index.ts';
import { Peer, Pool } from '../../model/elements.ts';

/** How the servers of each pool leave and rejoin for an update (Gluster docs, Generic Upgrade procedure). */
export function updateSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(Pool).flatMap((pool): RunbookSection[] => {
    const hosts = index.by(Peer, 'poolId', pool.id).flatMap(({ serverId }) => index.find(Server, serverId) ?? []);
    if (hosts.length === 0) return [];
    const text = `## GlusterFS pool ${escapeMarkdown(pool.name)}

Hosts: ${hosts.map(({ hostName }) => `\`${hostName}\``).join(', ')}.

Update the servers of the pool before its clients. Only replicated volumes stay available during the update. Stop each dispersed or
purely distributed volume (\`gluster volume stop\`) until all servers are updated.

Before the update, \`gluster volume heal VOLUME info\` must list no entries for any replicated volume. If the host also runs services,
take it out of its cluster. Then stop GlusterFS:

    systemctl stop glusterd
    pkill -x 'glusterfsd?'

glusterd starts the bricks at boot, and the self-heal daemon updates them.`;
    return [{ page: 'update', topic: 'gluster', lines: linesOf(text, pool.id) }];
  });
}

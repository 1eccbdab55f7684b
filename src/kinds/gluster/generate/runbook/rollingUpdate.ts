import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Server } from '#kinds/common/index.ts';
import { Peer, Pool } from '../../model/elements.ts';

/** Takes a server out of its pool. The last command also ends the clients of the host, and would leave their mounts dead. */
export const STOP_COMMANDS: readonly string[] = [
  'umount --all --types fuse.glusterfs',
  'systemctl stop glusterd',
  // Debian's unit stops the bricks too, and pkill then reports with status 1 that it found none.
  "pkill -x 'glusterfsd?' || [ $? -eq 1 ]",
];

/** How the servers of each pool leave and rejoin for an update (Gluster docs, Generic Upgrade procedure). */
export function updateSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(Pool).flatMap((pool): RunbookSection[] => {
    const hosts = index.by(Peer, 'poolId', pool.id).flatMap(({ serverId }) => index.find(Server, serverId) ?? []);
    if (hosts.length === 0) return [];
    const text = `## GlusterFS pool ${escapeMarkdown(pool.name)}

Hosts: ${hosts.map(({ hostName }) => `\`${hostName}\``).join(', ')}.

Update the servers of the pool before its clients. Only replicated volumes stay available during the update. Stop each dispersed or
purely distributed volume (\`gluster volume stop\`) until all servers are updated.

Before the update, \`gluster volume heal VOLUME info\` must list no entries for any replicated volume. Stop the services on this host
that still use a volume. Then unmount the volumes, and stop GlusterFS only if that succeeds:

${STOP_COMMANDS.map((command) => `    ${command}`).join('\n')}

glusterd starts the bricks at boot, and the self-heal daemon updates them.`;
    return [{ page: 'update', topic: 'gluster', lines: linesOf(text, pool.id) }];
  });
}

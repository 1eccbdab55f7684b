import type { ConfigLine } from '#bundle/files/configFragment.ts';
import type { Peer, Pool } from '../../model/elements.ts';
import { brickPorts } from '../../model/ports.ts';

/**
 * /etc/glusterfs/glusterd.vol with a brick port range that a firewall can open: since GlusterFS 10 ports are random up to
 * max-port, 60999 as packaged (release notes 10, #786).
 */
export function glusterdVol(peer: Peer, pool: Pool | undefined): readonly ConfigLine[] {
  const { first, last } = brickPorts(pool);
  const options = [
    'working-directory /var/lib/glusterd',
    'transport-type socket',
    'transport.socket.keepalive-time 10',
    'transport.socket.keepalive-interval 2',
    // Keepalive applies only to idle connections. Without this timeout, a command that is sent just after a peer has lost
    // power holds the volume lock until TCP gives up, which takes about 15 minutes (tcp(7), tcp_retries2).
    'transport.tcp-user-timeout 30',
    'transport.socket.read-fail-log off',
    'transport.socket.listen-port 24007',
    'ping-timeout 0',
    'event-threads 1',
    `base-port ${first}`,
    `max-port ${last}`,
  ];
  const lines = [
    'volume management',
    '    type mgmt/glusterd',
    ...options.map((text) => `    option ${text}`),
    'end-volume',
  ];
  return lines.map((text) => ({ text, elementIds: [peer.id] }));
}

import type { OpenPort, RunbookStep } from '#bundle/runbook/deployment.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { firewallSources, isEnabledCheck } from '#kinds/common/index.ts';
import { sourceAddressesFor, clientAddresses, otherClientsOf } from '../../model/clientAddresses.ts';
import { Peer } from '../../model/elements.ts';
import { thinArbiterHosts } from '../../model/thinArbiter.ts';
import { THIN_ARBITER_PORT, THIN_ARBITER_UNIT } from '../config/thinArbiterUnit.ts';

/** Opens each thin arbiter's port to the clients and to the peers' self-heal daemons. */
export function thinArbiterPorts(index: DesignIndex): readonly OpenPort[] {
  return [...thinArbiterHosts(index)].flatMap(([hostId, volumes]): OpenPort[] => {
    const clients = volumes.flatMap((volume) => [
      ...index.by(Peer, 'poolId', volume.poolId).flatMap(({ serverId }) => sourceAddressesFor(volume, serverId, index)),
      ...clientAddresses(volume, index),
      ...otherClientsOf(volume, index),
    ]);
    const from = firewallSources(clients);
    const port = { hostId, protocol: 'tcp', ports: String(THIN_ARBITER_PORT), why: 'GlusterFS thin arbiter' } as const;
    return [{ ...port, from, elementIds: volumes.map(({ id }) => id) }];
  });
}

/** Starts each thin arbiter before the volumes are created. The packages enable glusterd, which would occupy the arbiter's port. */
export function thinArbiterSteps(index: DesignIndex): readonly RunbookStep[] {
  return [...thinArbiterHosts(index)].flatMap(([hostId, volumes]): RunbookStep[] => {
    const scope = { hostIds: [hostId], elementIds: volumes.map(({ id }) => id) };
    return [
      {
        ...scope,
        phase: 'storage',
        stage: 'glusterd',
        title: 'Start the thin arbiter',
        done: isEnabledCheck(THIN_ARBITER_UNIT),
        run: `[ -z "$(ls -A /var/lib/glusterd/vols 2>/dev/null)" ] ||
  fail 'this host has GlusterFS volumes. The thin arbiter needs the port of glusterd, so use a host outside any pool'
systemctl disable --now glusterd 2>/dev/null || true
systemctl daemon-reload
systemctl enable --now ${THIN_ARBITER_UNIT}`,
      },
      {
        ...scope,
        phase: 'verify',
        stage: 'gluster-volumes',
        title: 'Check that the thin arbiter is running',
        run: `systemctl --no-pager --lines=0 status ${THIN_ARBITER_UNIT} || true`,
        check: isEnabledCheck(THIN_ARBITER_UNIT),
      },
    ];
  });
}

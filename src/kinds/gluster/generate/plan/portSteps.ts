import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { quoteShell } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import { Address } from '#kinds/common/index.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import { Peer, Pool } from '../../model/elements.ts';
import { brickPorts } from '../../model/ports.ts';

/** An import does not read the brick ports, so each peer opens those of its own glusterd.vol for the new peers and clients. */
export function portSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  const known = after.index
    .all(Address)
    .flatMap((one) => (unknownFields(one, after.index.design).includes('ip') ? [] : one.ip));
  return before.index.all(Peer).flatMap(({ serverId, poolId }): ChangeStep[] => {
    const pool = before.index.find(Pool, poolId);
    if (!pool?.imported) return [];
    const { first, last } = brickPorts(pool);
    const sourcesIn = ({ deployment }: ChangeSide): readonly string[] =>
      deployment.ports.flatMap(({ hostId, ports, from }) =>
        hostId === serverId && ports === `${first}-${last}` ? from : [],
      );
    const open = new Set(sourcesIn(before));
    const added = [...new Set(sourcesIn(after))].filter(
      (ip) => (known.includes(ip) || ip.includes('/')) && !open.has(ip),
    );
    if (added.length === 0) return [];
    return [
      {
        phase: 'network',
        stage: 'built-in',
        title: 'Open the brick ports of glusterd.vol',
        impact: 'none',
        hostIds: [serverId],
        commands: [
          'keep_file "$STATE/$DESIGN/ports"',
          'detect_firewall',
          ...added.map((ip) => `open_port tcp "$(gluster_brick_ports)" ${quoteShell(ip)} 'Change plan'`),
          'load_filter',
        ],
        undo: ['close_new_ports'],
        provides: [facts.ports],
        elementIds: [],
      },
    ];
  });
}

import { ConfigProblem } from '#bundle/files/configProblem.ts';
import type { ElementId } from '#core/model/element.ts';
import { unknownFields } from '#core/model/unknownFields.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import { Brick, GlusterVolume, Peer } from '../../model/elements.ts';
import { layoutChange, type LayoutChange } from './layoutChange.ts';
import { requireBrickOrder } from './requireBrickOrder.ts';
import { brickHostOf, volumeState, type VolumeState } from './volumeState.ts';

/** A volume that both sides have. */
export interface VolumeChange {
  readonly from: VolumeState;
  readonly to: VolumeState;
  /** Undefined if the change of its bricks is left to the administrator. */
  readonly layout: LayoutChange | undefined;
  /** The host that runs gluster(8). If possible, it keeps its brick, because the server of a replaced one may have failed. */
  readonly hostId: ElementId;
}

/**
 * The volumes that keep their pool. One that an import knows only from a mount is left out.
 * @throws ConfigProblem for a change that GlusterFS cannot make.
 */
export function volumeChanges(context: ChangeContext): readonly VolumeChange[] {
  const { before, after, current } = context;
  requireKnownPeers(context);
  requireSameBrickHosts(context);
  return after.index.all(GlusterVolume).flatMap((volume) => {
    const old = before.index.find(GlusterVolume, volume.id);
    if (!old) return [];
    if (unknownFields(current.index.get(old.id) ?? old, current.index.design).includes('form')) return [];
    requirePossible(old, volume);
    if (old.poolId !== volume.poolId) return [];
    const [from, to] = [volumeState(old, before), volumeState(volume, after)];
    const serversOf = ({ sets }: VolumeState): readonly ElementId[] => sets.flat().map(({ brick }) => brick.serverId);
    requireBrickOrder(from, to);
    const members = before.index.by(Peer, 'poolId', old.poolId).map(({ serverId }) => serverId);
    const hostId =
      serversOf(from).find((id) => serversOf(to).includes(id)) ??
      members.find((id) => !serversOf(from).includes(id) && after.index.by(Peer, 'serverId', id).length > 0) ??
      serversOf(from).find((id) => after.index.by(Peer, 'serverId', id).length > 0) ??
      serversOf(from)[0] ??
      '';
    return { from, to, layout: layoutChange(from, to, context), hostId };
  });
}

function requirePossible(old: GlusterVolume, volume: GlusterVolume): void {
  const isDispersed = [old.form, volume.form].includes('disperse');
  const impossible = [
    isDispersed && old.form !== volume.form && 'convert a volume to or from the dispersed type',
    isDispersed &&
      (old.setSize !== volume.setSize || old.redundancy !== volume.redundancy) &&
      'change the bricks per set or the redundancy of a dispersed volume',
    old.sharding === 'on' && volume.sharding !== 'on' && 'read sharded files after sharding is turned off',
    old.volumeName !== volume.volumeName && 'rename a volume',
  ].find((text) => text !== false);
  if (impossible === undefined) return;
  const message = `GlusterFS cannot ${impossible}. Create a new volume on other bricks and make it the source of the mounts. That plan has the steps for the copy.`;
  throw new ConfigProblem(message, volume.id, 'form');
}

/** A reinstalled server has another UUID, so the pool rejects it under its old name. */
function requireKnownPeers({ before, blankIds }: ChangeContext): void {
  const peer = before.index.all(Peer).find(({ serverId }) => blankIds.has(serverId));
  if (!peer) return;
  throw new ConfigProblem(
    'A plan cannot return a blank server to a GlusterFS pool under its old name. In the target, add a server with another hostname and address, move the bricks to it, and remove the old one.',
    peer.serverId,
    'hostName',
  );
}

/** The name under which an imported peer was probed is part of the name of each of its bricks. */
function requireSameBrickHosts({ before, after }: ChangeContext): void {
  for (const { id, serverId, probeName } of after.index.all(Peer)) {
    const keepsBrick = after.index.by(Brick, 'serverId', serverId).some((brick) => before.index.get(brick.id));
    const old = before.index.find(Peer, id);
    if (!keepsBrick || old?.serverId !== serverId || old.probeName === probeName) continue;
    const [from, to] = [brickHostOf(serverId, before), brickHostOf(serverId, after)];
    if (from === to) continue;
    const message = `GlusterFS lists the bricks of this peer under ${from}, and a plan cannot rename them to ${to}. Make the change by hand, then collect the configuration again.`;
    throw new ConfigProblem(message, id, 'probeName');
  }
}

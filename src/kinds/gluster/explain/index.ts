import type { DesignIndex } from '#core/model/designIndex.ts';
import { isKnown, type Explanation, type KindExplainer, type Names } from '#kinds/contract/kindExplainer.ts';
import { brickSetsOf, bricksPerSet, type BrickSet } from '../model/brickSets.ts';
import { GlusterVolume, Peer, Pool } from '../model/elements.ts';
import { quorumTypeOf } from '../simulation/clientQuorum.ts';
import { peersNeeded } from '../simulation/serverQuorum.ts';

/** The most sets whose servers are named. */
const MAX_SETS = 6;

export const explainer: KindExplainer = ({ index }, names) =>
  index.all(GlusterVolume).flatMap((volume): Explanation[] => {
    const sets = brickSetsOf(index, volume);
    const isShown = isKnown(volume, 'form', 'setSize', 'redundancy') && sets.length > 0;
    const layout = isShown
      ? explainLayout(volume, sets, names)
      : ['The layout of this GlusterFS volume is not specified.'];
    return [
      {
        topic: 'data',
        element: volume,
        storage: 'GlusterFS',
        sentences: [...layout, 'Several clients may write at the same time.'],
      },
      { topic: 'arbitration', element: volume, sentences: isShown ? explainQuorum(volume, index, names) : [] },
    ];
  });

function explainLayout(volume: GlusterVolume, sets: readonly BrickSet[], names: Names): Explanation['sentences'] {
  const { form, setSize, redundancy } = volume;
  const kept = {
    distribute: 'once, on one storage directory (brick)',
    replicate: `in ${setSize} copies, each on a storage directory (brick)`,
    arbiter: 'in two copies, each on a storage directory (brick). A third brick, the arbiter, holds only metadata',
    'thin-arbiter': 'in two copies, each on a storage directory (brick)',
    disperse: `in fragments on ${setSize} storage directories (bricks), of which any ${setSize - redundancy} can restore it`,
  }[form];
  const places = sets.slice(0, MAX_SETS).map(({ bricks, arbiter }) => {
    const data = names(bricks.filter((brick) => brick !== arbiter).map(({ serverId }) => serverId));
    return arbiter ? `${data}, with the arbiter on ${names(arbiter.serverId)}` : data;
  });
  const more = sets.length > MAX_SETS ? [`and ${sets.length - MAX_SETS} more`] : [];
  return [
    `GlusterFS stores each file ${kept}.`,
    sets.length === 1
      ? `The bricks are on ${places[0]}.`
      : `The files are spread over ${sets.length} ${form === 'distribute' ? 'bricks' : 'sets of bricks'}: ${[...places, ...more].join('; ')}.`,
  ];
}

function explainQuorum(volume: GlusterVolume, index: DesignIndex, names: Names): Explanation['sentences'] {
  const peers = index.by(Peer, 'poolId', volume.poolId).length;
  return [
    isKnown(volume, 'quorumType') && explainClientQuorum(volume, names),
    isKnown(volume, 'serverQuorum') &&
      volume.serverQuorum === 'on' &&
      `A server stops its bricks unless it is connected to ${peersNeeded(index.find(Pool, volume.poolId), peers)} of the ${peers} servers of the pool, itself included.`,
  ];
}

function explainClientQuorum(volume: GlusterVolume, names: Names): string | undefined {
  const total = bricksPerSet(volume);
  const needs = (count: number): string =>
    `A client can use a file only while it reaches ${count} of its ${total} bricks`;
  if (volume.form === 'distribute') return undefined;
  if (volume.form === 'disperse') return `${needs(total - volume.redundancy)}.`;
  if (volume.form === 'thin-arbiter')
    return volume.thinArbiterId && `The thin arbiter on ${names(volume.thinArbiterId)} records which copy is current.`;
  const type = quorumTypeOf(volume, total);
  if (type === 'none') return 'Quorum is off: a client writes to any copy that it reaches, so the copies can diverge.';
  if (type === 'fixed') return `${needs(volume.quorumCount ?? total)}.`;
  return `${needs(Math.floor(total / 2) + 1)}${total % 2 === 0 ? ', or half of them including the first' : ''}.`;
}

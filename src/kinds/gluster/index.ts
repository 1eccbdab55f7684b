import { defineKind } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { connections } from './generate/connections.ts';
import { claims } from './model/claims.ts';
import { Brick, GlusterVolume, Peer, Pool } from './model/elements.ts';
import { placeholderCandidates } from './model/placeholderCandidates.ts';
import { unlistedElements } from './model/unlistedElements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { noStorage, storage } from './simulation/storage.ts';

export const gluster = defineKind({
  id: 'gluster',
  title: 'GlusterFS',
  version,
  elements: [Brick, GlusterVolume, Peer, Pool],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  graphName: 'glusterfs',
  diagram,
  describeState,
  managed,
  placeholderCandidates,
  unlistedElements,
  connections,
  migrations: [],
});

export * from './model/elements.ts';

import { defineKind } from '../contract/kind.ts';
import { cards } from './diagram/cards.ts';
import { diagram, layers } from './diagram/index.ts';
import { edits } from './edits/index.ts';
import { Replica, Resource, Volume } from './model/elements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { noStorage, storage } from './simulation/storage.ts';

export const drbd = defineKind({
  id: 'drbd',
  title: 'DRBD',
  version,
  elements: [Replica, Resource, Volume],
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  graphName: 'drbd',
  diagram,
  cards,
  describeState,
  managed,
  migrations: [],
});

export * from './model/elements.ts';
export { primariesOf } from './simulation/primaries.ts';
export { splitBrainPolicies } from './model/splitBrainPolicies.ts';

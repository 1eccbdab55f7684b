import { defineKind } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { claims } from './model/claims.ts';
import { Initiator, Lun, SanArray, SanController, SanPath, SanSwitch } from './model/elements.ts';
import { placeholderCandidates } from './model/placeholderCandidates.ts';
import { unlistedElements } from './model/unlistedElements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { noStorage, storage } from './simulation/storage.ts';

export const san = defineKind({
  id: 'san',
  title: 'SAN',
  version,
  elements: [Initiator, Lun, SanArray, SanController, SanPath, SanSwitch],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  graphName: 'san',
  diagram,
  coloredTypes: [SanSwitch],
  describeState,
  managed,
  placeholderCandidates,
  unlistedElements,
  unsimulatedMistakes: ['san/multipath-bypassed'],
  migrations: [],
});

export * from './model/elements.ts';
export { noPathRetry, serverSettings } from './model/pathSettings.ts';
export { wwidOf } from './model/wwidOf.ts';

import { isA } from '#core/model/element.ts';
import { defineKind } from '#kinds/contract/kind.ts';
import { layers } from './diagram/layers.ts';
import { diagram } from './diagram/parts.ts';
import { edits } from './edits/index.ts';
import { claims } from './model/claims.ts';
import { Cluster, FenceDevice, Member, QuorumDevice } from './model/elements.ts';
import { importedOptions, withoutReplacedValues } from './model/importedValues.ts';
import { managers } from './model/managers.ts';
import { placeholderCandidates } from './model/placeholderCandidates.ts';
import { unlistedElements } from './model/unlistedElements.ts';
import { version } from './model/version.ts';
import { describeState } from './simulation/describeState.ts';
import { findCaveats } from './simulation/findCaveats.ts';
import { simulation } from './simulation/index.ts';
import { managed } from './simulation/managed.ts';
import { noStorage, storage } from './simulation/storage.ts';

export const cluster = defineKind({
  id: 'cluster',
  title: 'Cluster manager',
  version,
  elements: [Cluster, FenceDevice, Member, QuorumDevice],
  claims,
  storage,
  noStorage,
  simulation,
  edits,
  layers,
  diagram,
  describeState,
  caveats: findCaveats,
  managed,
  placeholderCandidates,
  unlistedElements,
  managers,
  unsimulatedMistakes: ['cluster/configuration-invalid', 'cluster/expected-votes-wrong', 'cluster/mount-also-in-fstab'],
  importedOptions: (element) => (isA(Cluster, element) ? importedOptions(element) : []),
  withoutReplacedValues,
  migrations: [],
});

export * from './model/elements.ts';
export { fenceAgentName } from './model/fenceMethod.ts';
export { quorumOptions } from './model/quorumOptions.ts';
export { COROSYNC_2_TOKEN, DEFAULT_TOKEN } from './model/tokenTimeout.ts';

import { drbdCluster, dualPrimary, singlePrimary } from './drbdCluster.ts';
import { glusterVolume, glusterStorage } from './glusterVolume.ts';
import { nasClients, nasStorage } from './nasClients.ts';
import { sanCluster, sanStorage } from './sanCluster.ts';
import type { StorageType } from './storageType.ts';
import type { Wizard } from './wizard.ts';

/** The wizards, in menu order. */
export const wizards: readonly [Wizard, ...Wizard[]] = [drbdCluster, glusterVolume, sanCluster, nasClients];

/** What “Change storage to…” offers. */
export const storageTypes: readonly [StorageType, ...StorageType[]] = [
  singlePrimary,
  dualPrimary,
  sanStorage,
  nasStorage,
  glusterStorage,
];

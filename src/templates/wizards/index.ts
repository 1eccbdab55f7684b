import { drbdCluster } from './drbdCluster.ts';
import { glusterVolume } from './glusterVolume.ts';
import { nasClients } from './nasClients.ts';
import { sanCluster } from './sanCluster.ts';
import type { Wizard } from './wizard.ts';

/** Deployments that are put into an open design, in the order in which they are offered. */
export const wizards: readonly [Wizard, ...Wizard[]] = [drbdCluster, glusterVolume, sanCluster, nasClients];

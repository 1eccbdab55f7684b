import type { Template } from '../template.ts';
import { drbdCrossLink } from './drbdCrossLink.ts';
import { drbdDualPrimary } from './drbdDualPrimary.ts';
import { drbdSinglePrimary } from './drbdSinglePrimary.ts';
import { glusterfs } from './glusterfs.ts';
import { nas } from './nas.ts';
import { san } from './san.ts';

/** The six deployments of the Kolab documentation, in its order. */
export const templates: readonly Template[] = [drbdSinglePrimary, drbdCrossLink, drbdDualPrimary, san, nas, glusterfs];

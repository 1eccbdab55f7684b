import type { Template } from '../template.ts';
import { glusterArbiters } from './glusterArbiters.ts';
import { groupware } from './groupware.ts';
import { haNfs } from './haNfs.ts';
import { iscsi } from './iscsi.ts';
import { kolabTiers } from './kolabTiers.ts';
import { postgresql } from './postgresql.ts';
import { quorumThreeNodes } from './quorumThreeNodes.ts';
import { sanFabrics } from './sanFabrics.ts';
import { sanGuests } from './sanGuests.ts';
import { twoSites } from './twoSites.ts';
import { webApplication } from './webApplication.ts';
import { recoverySite } from './recoverySite.ts';

/** The production examples. The page loads them on demand. */
export const productionExamples: readonly Template[] = [
  quorumThreeNodes,
  twoSites,
  recoverySite,
  glusterArbiters,
  haNfs,
  sanFabrics,
  groupware,
  postgresql,
  sanGuests,
  iscsi,
  kolabTiers,
  webApplication,
];

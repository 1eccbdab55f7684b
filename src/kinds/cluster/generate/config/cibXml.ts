import type { ConfigLine } from '../../../../bundle/files/configFragment.ts';
import { xmlLines } from '../../../../bundle/files/xmlLines.ts';
import type { TargetOs } from '../../../../core/model/design.ts';
import { printCib } from '../../../../formats/pacemaker/printCib.ts';
import { TARGET_SYSTEMS } from '../../../common/index.ts';
import type { OwnedConstraint } from '../../model/unitConstraints.ts';
import { clusterCib } from './clusterCib.ts';
import type { ClusterPlan } from './planCluster.ts';

/**
 * The CIB, for the schema and feature set of the oldest Pacemaker of the target system. Newer versions
 * upgrade it (Pacemaker Explained, validate-with).
 */
export function cibXml(
  plan: ClusterPlan,
  constraints: readonly OwnedConstraint[],
  targetOs: TargetOs,
): readonly ConfigLine[] {
  const { schema, featureSet } = TARGET_SYSTEMS[targetOs].cib;
  const attributes = {
    crm_feature_set: featureSet,
    'validate-with': schema,
    epoch: '1',
    num_updates: '0',
    admin_epoch: '0',
  };
  const children = [printCib(clusterCib(plan, constraints)), { tag: 'status', attributes: {} }];
  return xmlLines({ tag: 'cib', attributes, children, elementIds: [plan.cluster.id] });
}

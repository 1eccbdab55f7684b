import type { RunbookStep } from '#bundle/runbook/deployment.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { PlacedPlan } from '../config/clusterPlans.ts';
import { awaitMembersCommand, clusterHosts, clusterScopedName } from './clusterHosts.ts';
import { fenceTests } from './fenceTests.ts';
import { heldServices } from './heldServices.ts';
import { heldUnits } from './heldUnits.ts';

/**
 * Loads the whole configuration on the last node, when all nodes are running (cibadmin(8), --replace). The cluster is
 * left in maintenance mode, so that nothing starts before fencing is tested. Resources with further prerequisites are
 * stopped individually.
 */
export function loadSteps({ plan, folder }: PlacedPlan, context: ViewContext): readonly RunbookStep[] {
  const hosts = clusterHosts(plan, context.index);
  const source = `"$BUNDLE/${folder}/cib.xml"`;
  const name = clusterScopedName('cib', plan, folder);
  return [
    {
      phase: 'cluster',
      stage: 'load-cib',
      title: 'Load the cluster configuration in maintenance mode',
      hostIds: hosts.slice(-1).map(({ id }) => id),
      done: `is_cib_loaded ${source} ${name}`,
      run: [
        awaitMembersCommand(hosts, 300),
        // Pacemaker sets these properties itself. With SBD, the bundle has its own have-watchdog.
        `draft_cib ${source} cluster-infrastructure cluster-name dc-version${plan.sbd ? '' : ' have-watchdog'}`,
        ...heldUnits(plan).map(({ id, cloneId }) => `keep_stopped ${id} ${cloneId}`),
        ...heldServices(plan, context).map(({ id }) => `keep_stopped ${id}`),
        ['keep_fence_tests', ...fenceTests(plan, context.index).map(({ target }) => target.host)].join(' '),
        `load_cib ${source} ${name}`,
      ].join('\n'),
      check: 'cibadmin --query --scope resources >/dev/null',
      elementIds: [plan.cluster.id],
    },
  ];
}

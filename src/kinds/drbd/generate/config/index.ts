import { linesOf, type ConfigFragment, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { Resource } from '../../model/elements.ts';
import { localPeersScript, LOCAL_PEERS, FENCE_WRAPPER, fenceWrapper } from './fenceWrapper.ts';
import { groupScripts } from './groupScript.ts';
import { backingFilter } from './backingFilter.ts';
import { sharedPeerStatements } from './netLines.ts';
import { NONLOCAL_BIND, nonlocalBind } from './nonlocalBind.ts';
import { planResource, type ResourcePlan } from './planResource.ts';
import { planSwitchovers } from './planSwitchovers.ts';
import { globalCommon, resourceFile } from './resourceFile.ts';
import { switchoverScript } from './switchoverScript.ts';
import { verifyCron } from './verifyCron.ts';
import { takeoverScript, TAKEOVER_SCRIPT, planTakeovers } from './takeoverScript.ts';

/** The main file of drbdadm: it only includes the others. */
const MAIN_FILE: readonly ConfigLine[] = linesOf(
  'include "/etc/drbd.d/global_common.conf";\ninclude "/etc/drbd.d/*.res";',
);

/** The DRBD files, identical on all hosts that share resources directly or indirectly (drbd.conf(5)). */
export function configs(context: ViewContext): readonly ConfigFragment[] {
  const plans = context.index.all(Resource).map((resource) => planResource(resource, context));
  const hostIds = new Set(plans.flatMap((plan) => plan.replicas.map(({ replica }) => replica.serverId)));
  const old = plans.some(({ resource }) => resource.generation === '8.4');
  return [
    ...[...hostIds].flatMap((hostId) => hostFiles(hostId, plans, context)),
    ...plans
      .flatMap((plan) => groupScripts(plan, context.index))
      .map((script) => ({ ...script, exclusive: true, executable: true })),
    ...planSwitchovers(plans, context).flatMap((switchover) =>
      switchover.hostIds.map((hostId) => {
        const lines = switchoverScript(switchover, hostId);
        return { hostId, path: switchover.path, lines, exclusive: true, executable: true };
      }),
    ),
    ...planTakeovers(plans, context).map((one) => ({
      hostId: one.hostId,
      path: TAKEOVER_SCRIPT,
      lines: takeoverScript(one, context.index),
      exclusive: true,
      executable: true,
    })),
    ...(old ? [{ path: 'drbd-version', lines: linesOf('8.4.11'), exclusive: true }] : []),
  ];
}

function hostFiles(
  hostId: ElementId,
  plans: readonly ResourcePlan[],
  { index }: ViewContext,
): readonly ConfigFragment[] {
  const here = plansAround(hostId, plans);
  const own = here.flatMap((plan) => plan.replicas).filter(({ replica }) => replica.serverId === hostId);
  const common = sharedPeerStatements(here.map(({ resource }) => resource));
  const wrapped = here.find(({ needsFenceWrapper }) => needsFenceWrapper);
  const nonlocal = nonlocalBind(hostId, plans);
  const cron = verifyCron(hostId, here);
  const file = (path: string, lines: ConfigFragment['lines']): ConfigFragment => {
    return { hostId, path, lines, exclusive: true };
  };
  return [
    file('etc/drbd.conf', MAIN_FILE),
    file('etc/drbd.d/global_common.conf', globalCommon(here.map(({ resource }) => resource))),
    ...here.map((plan) => ({ ...file(`etc/drbd.d/${plan.name}.res`, resourceFile(plan, common)), removable: true })),
    ...(wrapped ? [{ ...file(FENCE_WRAPPER, fenceWrapper(wrapped.resource)), executable: true }] : []),
    ...(here.some(({ replicas, isManual }) => !isManual && replicas.some(({ isRemote }) => isRemote))
      ? [{ ...file(LOCAL_PEERS, localPeersScript()), executable: true }]
      : []),
    ...(nonlocal.length === 0 ? [] : [file(NONLOCAL_BIND, nonlocal)]),
    ...(cron.length === 0 ? [] : [file('etc/cron.d/drbd-verify', cron)]),
    ...backingFilter(hostId, own, index),
  ];
}

/** The resources of the host and, transitively, of its peers. */
function plansAround(hostId: ElementId, plans: readonly ResourcePlan[]): readonly ResourcePlan[] {
  const hosts = new Set([hostId]);
  for (let before = 0; before < hosts.size;) {
    before = hosts.size;
    for (const { replicas } of plans) {
      const serverIds = replicas.map(({ replica }) => replica.serverId);
      if (serverIds.some((id) => hosts.has(id))) serverIds.forEach((id) => hosts.add(id));
    }
  }
  return plans.filter(({ replicas }) => replicas.some(({ replica }) => hosts.has(replica.serverId)));
}

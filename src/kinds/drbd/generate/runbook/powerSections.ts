import { linesOf } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { commandBlock, powerSteps } from '#bundle/runbook/powerProcedure.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import { FENCE_WRAPPER, stockFenceHandler } from '../config/fenceWrapper.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { serversOf } from './resourceHosts.ts';

/**
 * Declares the local replica the newest, and its absent peers outdated. The metadata keeps both (drbdsetup(8), primary). With DRBD 8.4,
 * `--force` would start two data generations at once, so that the returning peer reports a split brain. Its fence handler has an option instead.
 */
export function adoptCommands({ name, resource, needsFenceWrapper }: ResourcePlan): readonly string[] {
  if (resource.generation === '9') return [`drbdadm primary --force ${name}`, `drbdadm secondary ${name}`];
  const handler = needsFenceWrapper ? `/${FENCE_WRAPPER}` : stockFenceHandler(resource);
  // The handler reports with status 5 that it has banned an unreachable peer.
  const ban = `DRBD_RESOURCE=${name} ${handler} --unreachable-peer-is-outdated || [ $? -eq 5 ]`;
  return [...(resource.fencing === 'dont-care' ? [] : [ban]), `drbdadm primary ${name}`, `drbdadm secondary ${name}`];
}

/** How the hosts outside a cluster are shut down, and how a lone replica becomes usable. */
export function powerSections(plans: readonly ResourcePlan[], { managers }: ViewContext): readonly RunbookSection[] {
  const unmanaged = plans
    .flatMap(({ replicas }) => replicas)
    .filter(({ replica }) => !managerOn(replica.serverId, managers));
  const hosts = [...new Set(unmanaged.map(({ host }) => `\`${host}\``))].join(', ');
  const isManual = plans.some((plan) => plan.isManual);
  const steps = {
    down: `${isManual ? 'On each primary, run `stop` of the script in `92-manual-switchover.md`. Then, on' : 'On'} ${hosts}, run \`systemctl poweroff\`.`,
    up: `Power on ${hosts}.${isManual ? ' Then follow **After a reboot** in `92-manual-switchover.md`.' : ''}`,
  };
  return [...(hosts === '' ? [] : powerSteps('servers', serversOf(unmanaged), steps)), ...plans.map(survivorSection)];
}

function survivorSection(plan: ResourcePlan): RunbookSection {
  const { name, resource, isManual, decidesItself } = plan;
  const unsent =
    resource.protocol === 'C'
      ? 'If it was connected until the power failed, it has every write that was acknowledged.'
      : `With protocol ${resource.protocol}, it can lack the last writes even if it was connected until the power failed.`;
  const ban =
    resource.fencing === 'dont-care' || decidesItself
      ? ''
      : `
1. Run \`cibadmin --query --scope constraints\`. If a constraint \`drbd-fence-by-handler-${name}-…\` names another host, **that host has
   written alone, and those writes are lost if you continue.** To accept that, delete the constraint:
   \`cibadmin --delete --xml-text '<rsc_location id="ID"/>'\`.`;
  const next = isManual
    ? 'Then follow **The primary has failed** in `92-manual-switchover.md`.'
    : decidesItself
      ? 'drbd-reactor then starts the services.'
      : 'Then continue with the steps of the cluster.';
  const text = `## DRBD ${escapeMarkdown(name)}: only one replica survives

A replica that boots alone cannot know whether it has the newest data. ${unsent}
**If replication was interrupted earlier, everything written since then is lost.** The other hosts must be off, and stay off.
${ban}
1. Run \`drbdadm adjust ${name}\` and \`drbdadm dstate ${name}\`. The word before the slash is the state of this disk:
   - \`UpToDate\` or \`Consistent\`: continue.
   - \`Outdated\`: it is known to lack writes. Continue only if the other disk is lost for good. \`drbdadm primary\` then needs \`--force\`.
   - \`Inconsistent\` or \`Diskless\`: it has no usable copy. Stop here, and repair the other host or restore a backup.
1. In a terminal, declare this replica the newest. ${next}

${commandBlock(adoptCommands(plan))}

A host that returns resynchronizes by itself. If it holds writes that the survivor never got, DRBD reports a split brain instead:
see \`95-split-brain-recovery.md\`.`;
  return { page: 'power', topic: 'drbd', lines: linesOf(text, resource.id) };
}

import { groupBy } from '#core/model/groupBy.ts';
import { placementOf, type SimulationStep } from '#core/model/simulationState.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { linesOf, type ConfigLine } from '../files/configFragment.ts';
import type { Drill } from './deployment.ts';
import { DRILL_SCRIPT } from './phases.ts';
import { hasDrillScript } from './printDrillScript.ts';
import { hostNamesOf, inDeploymentOrder, type RunbookContext, type SimulatedGroup } from './runbookContext.ts';

const HEAD = `# Failover drill

Each drill causes one failure, lists the expected behavior and then restores the failed component. The expected behavior
comes from a simulation of the design. If the deployment behaves differently, either the design or the deployment is wrong.
Run the drills before the deployment goes into production, and again after every change.

Start each drill from the normal state described below: \`runbook/80-verify.sh\` succeeds on all hosts, and any resource
that stayed on another host after the previous drill has been moved back. With Pacemaker, run
\`crm_resource --move --resource ID --node HOST\`, wait for the move, and then run \`crm_resource --clear --resource ID\`.
With drbd-reactor, run \`drbd-reactorctl evict\`.`;

const SCRIPT = `
Begin with \`runbook/${DRILL_SCRIPT}\` on a standby node. After confirmation, it fences the active node while the services run,
and checks that the standby takes over, writes and accepts connections.

Before the handover, run \`runbook/${DRILL_SCRIPT} --full\` on a machine outside the cluster from which \`ssh HOST\` logs in as root.
It puts each node in standby and then fences each, while the hosts write, and ends with a table of expected and observed results.`;

/** The failover drills, each with its expected sequence of events. */
export function printDrills(context: RunbookContext): readonly ConfigLine[] {
  return [
    ...linesOf(HEAD),
    ...(hasDrillScript(context.deployment) ? linesOf(SCRIPT) : []),
    ...watchLines(context),
    ...nameLines(context),
    ...linesOf('\n## Normal state\n'),
    ...runningLines(context.groups, context),
    ...context.deployment.drills.flatMap((drill, at, { length }) => {
      context.onDrill?.(at, length);
      return drillLines(drill, at + 1, context);
    }),
  ];
}

/** The monitoring commands, listed once for all drills. */
function watchLines(context: RunbookContext): readonly ConfigLine[] {
  const { watches } = context.deployment;
  if (watches.length === 0) return [];
  return [
    ...linesOf(
      `
## Monitoring

Before you cause a failure, open a separate terminal on a host that stays up and run \`watch -n 1 '<command>'\`.
Run \`journalctl -f\` in another terminal to follow the sequence of events.

| Command | Shows | Hosts |
|---|---|---|`,
    ),
    ...watches.flatMap(({ command, shows, hostIds }) => {
      const hosts = hostNamesOf(hostIds, context).map((host) => `\`${host}\``);
      return linesOf(`| \`${command}\` | ${escapeMarkdown(shows)} | ${hosts.join(', ')} |`, ...hostIds);
    }),
  ];
}

/** Maps server names, which the simulation uses, to hostnames, which commands use. */
function nameLines({ deployment, hosts, index }: RunbookContext): readonly ConfigLine[] {
  const other = deployment.hostIds.filter((id) => (index.get(id)?.name ?? id) !== hosts.get(id));
  if (other.length === 0) return [];
  return [
    ...linesOf('\n## Hostnames\n\nThe following servers have a name in the design that differs from their hostname:\n'),
    ...other.flatMap((id) =>
      linesOf(`- ${escapeMarkdown(index.get(id)?.name ?? id)} has the hostname \`${hosts.get(id) ?? ''}\`.`, id),
    ),
  ];
}

function drillLines({ elementId, how, back }: Drill, number: number, context: RunbookContext): readonly ConfigLine[] {
  const affected = context.affectedBy(elementId);
  const lost = affected.map((group) => group.after({ type: 'fail', elementId }, 0));
  const returned = lost.map((group) => group.after({ type: 'recover', elementId }, 1));
  const name = escapeMarkdown(context.index.get(elementId)?.name ?? elementId);
  return [
    ...linesOf(`\n## ${number}. ${name} fails\n\n${how}\n\nExpected behavior, in order:\n`, elementId),
    ...stepsOf(lost, 0, elementId),
    ...(affected.every(({ managed }) => managed.length === 0)
      ? []
      : [...linesOf('\nResulting state:\n', elementId), ...runningLines(lost, context)]),
    ...linesOf(`\n${back}\n\nExpected behavior:\n`, elementId),
    ...stepsOf(returned, 1, elementId),
    ...linesOf('\nFinally, verify that `runbook/80-verify.sh` succeeds on all hosts.', elementId),
  ];
}

function stepsOf(groups: readonly SimulatedGroup[], event: number, elementId: string): readonly ConfigLine[] {
  const steps = groups.flatMap(({ simulation }) => simulation.steps).filter((step) => step.event === event);
  if (steps.length === 0) return linesOf('1. No resources move, and no replica becomes outdated.', elementId);
  return steps.flatMap((step) => linesOf(`1. ${formatStep(step)}`, ...step.elementIds));
}

function formatStep({ text, why, mood }: SimulationStep): string {
  const sentence = mood === 'bad' ? `**${escapeMarkdown(text)}**` : escapeMarkdown(text);
  return why === '' ? sentence : `${sentence} ${escapeMarkdown(why)}`;
}

/** The running cluster resources, one host per line. */
function runningLines(groups: readonly SimulatedGroup[], { deployment, index }: RunbookContext): readonly ConfigLine[] {
  const running = groups.flatMap(({ managed, simulation }) =>
    managed.flatMap(({ id, title, isAuxiliary }) => {
      if (isAuxiliary) return [];
      const { startedOn, promotedOn } = placementOf(simulation, id);
      return startedOn.map((hostId) => ({
        hostId,
        title: promotedOn.includes(hostId) ? `${title} (promoted)` : title,
      }));
    }),
  );
  const byHost = groupBy(running, ({ hostId }) => hostId);
  const lines = inDeploymentOrder([...byHost.keys()], deployment).flatMap((hostId) => {
    const titles = (byHost.get(hostId) ?? []).map(({ title }) => escapeMarkdown(title));
    return linesOf(`- ${escapeMarkdown(index.get(hostId)?.name ?? hostId)}: ${titles.join(', ')}`, hostId);
  });
  if (lines.length > 0) return lines;
  return linesOf(
    groups.every(({ managed }) => managed.length === 0)
      ? '- No resources are managed by a cluster manager.'
      : '- No cluster resources are running.',
  );
}

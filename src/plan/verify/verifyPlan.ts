import type { ConfigFile } from '#bundle/files/configFragment.ts';
import type { ChangeStep } from '#bundle/plan/changeStep.ts';
import type { PlanRefusal } from '#bundle/plan/plan.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';
import type { RunningCluster } from '#kinds/contract/runningState.ts';
import { servicesOf } from './clusterServices.ts';
import { commandProblem, serverProblem } from './commandProblems.ts';
import { doByHand } from './doByHand.ts';
import { endProblems } from './endProblems.ts';
import type { HostItems } from './hostItems.ts';
import { hostProblems, rejectedFiles } from './hostProblems.ts';
import { runCommands, type Shell } from './runCommands.ts';
import { deployedState, POOL, type SystemState } from './systemState.ts';
import { replayClusters } from './replayClusters.ts';
import { replayData } from './replayData.ts';

/** The start of each message of the verifier. */
export const NOT_VERIFIED = 'The plan has failed its verification.';

const MAX_PROBLEMS = 10;

/**
 * Replays a plan on a model of the current hosts, and returns the problems of the first step that has any, or those of the end.
 * It reads the commands of the steps and the configurations that they push. A manual step counts as done, and `handOver` keeps the script from relying on that.
 */
export function verifyPlan(
  steps: readonly ChangeStep[],
  planFiles: readonly ConfigFile[],
  context: ChangeContext,
): PlanRefusal['problems'] {
  const { before, after } = context;
  const names = new Map([...before.hostNames, ...after.hostNames]);
  const nameOf = (id: ElementId): string => names.get(id) ?? id;
  const ends = [deployedState(before, [...names.keys()]), deployedState(after, [...names.keys()])] as const;
  const hosts: SystemState = new Map([...ends[0]].map(([id, items]) => [id, new Map(items)]));
  const clusters = replayClusters(context);
  const virtualIps = new Set([clusters.start, clusters.target].flatMap((one) => [...servicesOf(one).ips]));
  const lacksIn = (state: SystemState, running: ReadonlyMap<ElementId, RunningCluster>): readonly string[] =>
    hostProblems({ hosts: state, cluster: servicesOf(running), ends, virtualIps, context, nameOf });
  // What either design lacks by itself is not the fault of a step, but no step may write a file that its program rejects.
  const accepted = new Set([
    ...lacksIn(ends[0], clusters.start),
    ...lacksIn(ends[1], clusters.target),
    ...rejectedFiles(ends[0], nameOf),
  ]);
  const files = new Map(planFiles.map((file) => [file.path, file]));
  const data = replayData(context, { hosts: ends[0], clusters: clusters.start });
  for (const step of steps) {
    const messages = [...clusters.push(step)];
    const isUntouched = watch([...step.hostIds, POOL].flatMap((id) => hosts.get(id) ?? []));
    const shellOn = (id: ElementId): Shell => {
      const items = hosts.get(id) ?? new Map();
      const notify: Shell['notify'] = (verb, name) => {
        const problem =
          commandProblem([verb, name], step, [items, ends[1].get(id)], context) ??
          serverProblem(verb, name, items, servicesOf(clusters.now));
        if (problem !== undefined) messages.push(`On ${nameOf(id)}, ${problem}.`);
      };
      const copied = step.copied && { items: hosts.get(step.copied.fromId), paths: step.copied.paths };
      return { host: nameOf(id), items, pool: hosts.get(POOL) ?? new Map(), files, copied, notify };
    };
    for (const id of step.hostIds) runCommands(step.commands.join('\n'), shellOn(id));
    for (const { name } of step.push?.cib.nodes ?? [])
      for (const [id, host] of names)
        if (host === name && after.hostNames.has(id)) shellOn(id).notify('use', 'Pacemaker');
    if (step.impact === 'manual' && !step.copies) doByHand(step, hosts, ends[1]);
    // The problems of a state that the step has left as it was are accepted already.
    const isSame = !step.push && step.impact !== 'manual' && isUntouched();
    for (const problem of isSame ? [] : [...lacksIn(hosts, clusters.now), ...rejectedFiles(hosts, nameOf)])
      if (step.impact === 'manual') accepted.add(problem);
      else if (!accepted.has(problem)) messages.push(problem);
    messages.push(...data.after(step, { hosts, clusters: clusters.now }));
    if (messages.length > 0) return problemsAt(step.title, messages);
  }
  const last = [...endProblems(hosts, ends, context, nameOf), ...clusters.finish(), ...data.finish()];
  return problemsAt('After the last step', last);
}

/** Returns a test for whether the hosts still have the items that they have now. */
function watch(hosts: readonly HostItems[]): () => boolean {
  const contents = (): unknown[][] => hosts.flatMap((items) => [[...items.keys()], [...items.values()]]);
  const before = contents();
  return () =>
    contents().every(
      (list, at) => list.length === before[at]?.length && list.every((one, to) => one === before[at]?.[to]),
    );
}

function problemsAt(place: string, messages: readonly string[]): PlanRefusal['problems'] {
  return [...new Set(messages)].slice(0, MAX_PROBLEMS).map((text) => ({ place, message: `${NOT_VERIFIED} ${text}` }));
}

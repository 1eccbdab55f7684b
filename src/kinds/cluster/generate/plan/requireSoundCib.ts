import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { kindOf } from '#formats/pacemaker/agents.ts';
import { lastOptionValue, type Cib } from '#formats/pacemaker/cib.ts';
import { orderLoopsIn, primitivesOf } from '#formats/pacemaker/relations.ts';
import { isBelow } from '#kinds/common/index.ts';

/** @throws ConfigProblem if a resource would keep a path under a mount point that changes. */
export function requireMovedPaths(live: Cib, target: Cib): void {
  const directoriesOf = (cib: Cib): ReadonlyMap<string, string> =>
    new Map(
      primitivesOf(cib).flatMap((one) =>
        kindOf(one) === 'filesystem' ? [[one.id, lastOptionValue(one.parameters, 'directory') ?? '']] : [],
      ),
    );
  const now = directoriesOf(target);
  const left = [...directoriesOf(live)].flatMap(([id, path]) =>
    now.has(id) && ![...now.values()].includes(path) ? path : [],
  );
  const isStale = (value: string): boolean =>
    left.some((path) => isBelow(value, path)) &&
    ![...now.values()].some((path) => isBelow(value, path) && left.some((old) => isBelow(path, old)));
  const owners = primitivesOf(target).filter(({ parameters }) => parameters.some(({ value }) => isStale(value)));
  const stale = owners.flatMap(({ id, parameters }) =>
    parameters.flatMap(({ name, value }) => (isStale(value) ? `${name} of ${id} is ${value}` : [])),
  );
  if (stale.length === 0) return;
  const message = `The parameter ${stale.join(', ')}, but that mount point changes. Change ${stale.length > 1 ? 'these paths' : 'the path'} in the target too.`;
  throw new ConfigProblem(message, owners[0]?.elementIds?.[0], 'parameters');
}

/** @throws ConfigProblem if the new constraints contradict the groups and orders that an imported cluster keeps. */
export function requireNoLoop(live: Cib, target: Cib): void {
  const known = orderLoopsIn(live);
  const ids = orderLoopsIn(target).filter((id) => !known.includes(id));
  if (ids.length === 0) return;
  const message = `With the imported groups and orders, ${ids.join(', ')} would have to start before themselves. Rearrange them by hand, and collect the configuration again.`;
  throw new ConfigProblem(message, primitivesOf(target).find(({ id }) => id === ids[0])?.elementIds?.[0], 'manager');
}

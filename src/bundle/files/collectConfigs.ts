import type { ElementId } from '#core/model/element.ts';
import { isHostName } from '#core/network/isHostName.ts';
import type { ConfigFile, ConfigFragment } from './configFragment.ts';
import { ConfigProblem } from './configProblem.ts';

/** The maximum length of a path in a bundle. */
const LONGEST_PATH = 240;

/**
 * Joins the fragments of each path by order, then by text, and sorts the files by path, so the result does not depend
 * on the order of the kinds. `hosts` maps servers to hostnames. Files without lines are omitted.
 *
 * @throws ConfigProblem for a path that could escape the bundle, hostnames that differ only in case, or an exclusive
 * file with two different contents.
 */
export function collectConfigs(
  fragments: readonly ConfigFragment[],
  hosts: ReadonlyMap<ElementId, string>,
): readonly ConfigFile[] {
  const files = new Map<string, ConfigFragment[]>();
  for (const fragment of fragments) {
    const path = pathOf(fragment, hosts);
    files.set(path, [...(files.get(path) ?? []), fragment]);
  }
  refuseColliding([...files.keys()]);
  return [...files]
    .map(([path, parts]) => joinParts(path, parts))
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

function pathOf(fragment: ConfigFragment, hosts: ReadonlyMap<ElementId, string>): string {
  const { hostId } = fragment;
  const host = hostId === undefined ? undefined : hosts.get(hostId);
  if (hostId !== undefined && (host === undefined || !isHostName(host))) {
    throw new ConfigProblem(`"${(host ?? '').slice(0, 80)}" is not a valid hostname.`, hostId, 'hostName');
  }
  const path = host === undefined ? fragment.path : `hosts/${host}/${fragment.path}`;
  const isSafe = (segment: string): boolean => /^[A-Za-z0-9_@][A-Za-z0-9_.@+-]*$/.test(segment);
  if (path.length > LONGEST_PATH || !path.split('/').every(isSafe)) {
    throw new ConfigProblem(`"${path.slice(0, 80)}" is not a safe path in a bundle.`, hostId, 'path');
  }
  return path;
}

/** Rejects paths that differ only in case: case-insensitive filesystems treat "Alice" and "alice" as one folder. */
function refuseColliding(paths: readonly string[]): void {
  const seen = new Map<string, string>();
  for (const path of paths) {
    const other = seen.get(path.toLowerCase());
    if (other !== undefined) throw new ConfigProblem(`${other} and ${path} differ only in case.`, undefined, 'path');
    seen.set(path.toLowerCase(), path);
  }
}

function joinParts(path: string, all: readonly ConfigFragment[]): ConfigFile {
  const textOf = (part: ConfigFragment): string => part.lines.map((line) => line.text).join('\n');
  const isExclusive = all.some((part) => part.exclusive);
  if (isExclusive && all.length > 1 && new Set(all.map(textOf)).size > 1) {
    throw new ConfigProblem(`More than one generator writes ${path}.`, undefined, 'path');
  }
  const isRepeated = (part: ConfigFragment): boolean =>
    part.once === true && all.find((other) => other.once && textOf(other) === textOf(part)) !== part;
  const parts = isExclusive ? all.slice(-1) : all.filter((part) => !isRepeated(part));
  const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
  const sorted = parts.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0) || byText(textOf(a), textOf(b)));
  return {
    path,
    executable: parts.some((part) => part.executable === true),
    ...(parts.every((part) => part.removable) && { removable: true }),
    lines: ([] as ConfigFile['lines']).concat(...sorted.map(({ lines }) => lines)),
  };
}

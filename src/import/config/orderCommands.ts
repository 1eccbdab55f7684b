import type { Command } from '#formats/config/command.ts';

/** The names of the resources or volumes that a command creates. */
export function createdBy({ words }: Command): readonly string[] {
  const after = (pattern: RegExp): readonly string[] => {
    const index = words.slice(0, 7).findIndex((word) => pattern.test(word));
    return index < 0 ? [] : words.slice(index + 1, index + 2);
  };
  const isStatement = words.find((word) => !word.startsWith('-'))?.startsWith('conf') === true;
  if (isStatement) return after(/^(?:primitive|group|clone|ms|master)$/);
  const group = words.includes('--group') ? words.slice(words.indexOf('--group') + 1).slice(0, 1) : [];
  return [...after(/^create$/), ...group, ...(words.slice(0, 5).includes('group') ? after(/^add$/) : [])];
}

/**
 * Joins the commands of several files in the given order. A file that names a resource or a volume is moved after the file that
 * creates it, and one that sets up a cluster does not come after the first file that needs one.
 */
export function orderCommands(files: readonly (readonly Command[])[]): readonly Command[] {
  const created = files.map((commands) => new Set(commands.flatMap(createdBy)));
  const creators = new Map(created.flatMap((names, file) => [...names].map((name) => [name, file] as const)).reverse());
  const setup = files.findIndex((commands) => commands.some(setsUpCluster));
  const needsOf = (file: number): number[] => {
    const words = files[file]?.flatMap((command) => command.words) ?? [];
    const names = words
      .map((word) => word.replace(/-(?:clone|master)$/, ''))
      .filter((name) => !created[file]?.has(name));
    return [
      ...new Set([...(setup < 0 ? [] : [setup]), ...names.flatMap((name) => creators.get(name) ?? [])]),
    ].reverse();
  };
  const order: number[] = [];
  const seen = new Set<number>();
  const path: { readonly file: number; readonly needs: number[] }[] = [
    { file: -1, needs: [...files.keys()].reverse() },
  ];
  for (let last = path.at(-1); last; last = path.at(-1)) {
    const next = last.needs.pop();
    if (next === undefined) order.push(path.pop()?.file ?? -1);
    else if (!seen.has(next)) path.push({ file: next, needs: needsOf(next) });
    if (next !== undefined) seen.add(next);
  }
  return order.flatMap((file) => files[file] ?? []);
}

export function setsUpCluster({ program, words }: Command): boolean {
  return program === 'pcs' && words[words.indexOf('cluster') + 1] === 'setup';
}

import { groupBy } from '#core/model/groupBy.ts';
import type { Statements } from './comparison.ts';

/** An imported statement that has different values in the two designs, or is missing from one of them. */
export interface StatementChange extends Pick<Statements[number], 'name' | 'origin'> {
  readonly first: string;
  readonly second: string;
}

/** Compares imported statements. If a design was created in the editor and so has none, only unusual statements count as differences. */
export function compareStatements(
  first: Statements | undefined,
  second: Statements | undefined,
  unstated: (name: string, side: 0 | 1) => string | undefined,
): readonly StatementChange[] {
  const [a, b] = [first, second].map((list = []) =>
    groupBy(
      list.filter(({ isUnusual }) => isUnusual || (first && second)),
      ({ name }) => name,
    ),
  );
  const textOf = (list: Statements = []): string =>
    [...new Set(list.map(({ value }) => value))].sort((x, y) => (x < y ? -1 : 1)).join('; ');
  return [...new Set([...(a?.keys() ?? []), ...(b?.keys() ?? [])])].flatMap((name) => {
    const [ours, theirs] = [a?.get(name), b?.get(name)];
    const valueOf = (list: Statements | undefined, side: 0 | 1): string =>
      textOf(list) || (unstated(name, side) ?? 'none');
    const change = { name, first: valueOf(ours, 0), second: valueOf(theirs, 1), origin: (theirs ?? ours)?.[0].origin };
    return change.first === change.second ? [] : [change];
  });
}

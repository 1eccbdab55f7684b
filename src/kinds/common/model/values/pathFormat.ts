import { rewrite, type Normalized } from '#core/model/valueFormat.ts';

/** An absolute path without redundant slashes and `.` segments. `..` stays, because its meaning depends on symbolic links. */
export function pathFormat(text: string): Normalized {
  if (!text.startsWith('/')) return { text, causes: [] };
  return rewrite(
    text,
    ['a double slash', (path) => path.replace(/\/{2,}/g, '/')],
    ['a "." segment', (path) => path.replace(/\/\.(?=\/|$)/g, '') || '/'],
    ['a trailing slash', (path) => path.replace(/(?<=.)\/$/, '')],
  );
}

import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import { fail, succeed, type Result } from '../result.ts';
import type { LoadProblem } from './integrity.ts';
import { positionOf } from './jsonError.ts';
import { parseJson } from './loadDesign.ts';
import { simplestLook, type LookChoice } from './look.ts';
import { ownLookSchema } from './lookSchema.ts';
import { parseLeniently } from './parseLeniently.ts';
import { LOOK_FORMAT } from './printLook.ts';
import { failAt, MAX_PROBLEMS } from './readElements.ts';

/** A look with all its settings has 3,000 characters. */
const MAX_LENGTH = 100_000;

export function isLookFile(text: string): boolean {
  return text.length <= MAX_LENGTH && /^\s*\{/.test(text) && new RegExp(`"format"\\s*:\\s*"${LOOK_FORMAT}"`).test(text);
}

/** Reads a look file. Each problem has its line. */
export function loadLook(text: string): Result<LookChoice, LoadProblem[]> {
  if (text.length > MAX_LENGTH) return failAt('', `A look file has at most ${MAX_LENGTH} characters.`);
  const json = parseJson(text);
  if (!json.ok) return fail([json.error]);
  const placeOf = (path: readonly PropertyKey[]): string => {
    const tree = parseTree(text);
    const node = tree && findNodeAtLocation(tree, path.map(String));
    return node || path.length === 0 ? `line ${positionOf(text, node?.offset ?? 0).line}` : placeOf(path.slice(0, -1));
  };
  const { format = LOOK_FORMAT, ...settings } = Object(json.value) as Readonly<Record<string, unknown>>;
  if (format !== LOOK_FORMAT) return failAt(placeOf(['format']), `This is no look: "format" is not "${LOOK_FORMAT}".`);
  const read = parseLeniently(ownLookSchema, settings);
  if (read.success) return succeed(simplestLook(read.data));
  return fail(
    read.error.issues.slice(0, MAX_PROBLEMS).map((issue) => ({
      place: placeOf([...issue.path, ...(issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [])]),
      message: `${issue.path.length === 0 ? '' : `${issue.path.join('.')}: `}${issue.message}.`,
    })),
  );
}

import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import type { Release } from '../../e2e/support/releases.ts';
import type { runIn } from '../cli/quorate.ts';
import type { Call } from './commands.ts';

/** What a script can rely on after a call. */
export interface Observation {
  readonly status: number | null;
  /** The format of standard output. */
  readonly format: string;
  /** JSON fields with their types, paths in a zip, and written files with their formats. Later releases may add to these. */
  readonly parts: readonly string[];
}

/** Runs the call in a copy of the release's files. `text` is all that it printed and wrote. */
export async function observe(
  run: typeof runIn,
  release: Release,
  call: Call,
): Promise<Observation & { readonly text: string }> {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-released-'));
  try {
    prepare(cwd, release);
    const input = call.input === undefined ? '' : readFileSync(join(cwd, call.input));
    const { status, stdout, stderr } = await run(cwd, call.line.split(' '), input);
    const files = readdirSync(join(cwd, 'out'), { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(cwd, 'out', path)).isFile())
      .map((path) => ({ path, bytes: readFileSync(join(cwd, 'out', path)) }));
    const written = files.flatMap(({ path, bytes }) =>
      path.startsWith('bundle/') ? [path] : [`${path}: ${formatOf(bytes)}`, ...pathsInZip(bytes)],
    );
    return {
      status,
      format: formatOf(stdout),
      parts: [...new Set([...fieldsIn(stdout), ...pathsInZip(stdout), ...written])].sort(),
      text: [stdout, stderr, ...files.map(({ bytes }) => bytes)].join('\n'),
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function prepare(cwd: string, { folder, read }: Release): void {
  cpSync(folder, cwd, { recursive: true });
  mkdirSync(join(cwd, 'out'));
  const broken = read('templates/drbd-dual-primary.quorate.json').replace('"protocol": "C"', '"protocol": "A"');
  writeFileSync(join(cwd, 'broken.json'), broken);
  cpSync(`${folder}.dot`, join(cwd, 'graph.dot'));
}

const FORMATS: Readonly<Record<string, RegExp>> = {
  empty: /^$/,
  zip: /^PK/,
  json: /^[[{]/,
  svg: /^(<\?xml[^]*)?<svg/,
  dot: /^(\/\/.*\n|\s)*digraph/,
};

function formatOf(bytes: Buffer): string {
  const start = bytes.toString('utf8', 0, 1_000);
  return Object.keys(FORMATS).find((format) => FORMATS[format]?.test(start)) ?? 'text';
}

function pathsInZip(bytes: Buffer): readonly string[] {
  return formatOf(bytes) === 'zip' ? Object.keys(unzipSync(bytes)) : [];
}

/** Waived SARIF results count as results: they have the same fields, but are kept where GitHub opens no alert for them. */
function fieldsIn(bytes: Buffer): readonly string[] {
  if (formatOf(bytes) !== 'json') return [];
  return fieldsOf(JSON.parse(bytes.toString()), '').map((field) =>
    field.replace('.properties.waivedResults[]', '.results[]'),
  );
}

/** The paths of all fields in a JSON value, with their types. */
export function fieldsOf(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((entry) => fieldsOf(entry, `${path}[]`))];
  if (typeof value !== 'object' || value === null) return [`${path}: ${typeof value}`];
  // The ids of a design's elements are data, not fields.
  return Object.entries(value).flatMap(([key, entry]) =>
    fieldsOf(entry, `${path}.${path === '.elements' ? '*' : key}`),
  );
}

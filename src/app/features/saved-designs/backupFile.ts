import { MAX_DESIGN_LENGTH, parseJson } from '#core/model/loadDesign.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { z } from '#core/schema.ts';

const MAX_LABEL = 300;
export const MAX_DESIGNS = 1_000;

const time = z.int().min(0);
const text = z.string().max(MAX_DESIGN_LENGTH);
const version = z.strictObject({
  text,
  at: time,
  label: z.string().max(MAX_LABEL),
  name: z.string().min(1).max(MAX_NAME_LENGTH).optional(),
});
const backup = z.strictObject({
  format: z.literal('quorate-backup'),
  version: z.literal(1),
  designs: z
    .array(
      z.strictObject({
        title: z.string().max(MAX_NAME_LENGTH),
        text,
        at: time,
        versions: z.array(version),
      }),
    )
    .max(MAX_DESIGNS),
});

/** A design in a backup with its earlier versions, as unparsed texts. Times are in milliseconds since 1970. */
export type BackupEntry = z.output<typeof backup>['designs'][number];

/**
 * Serializes all designs with their named versions into one file, or returns undefined if that exceeds `maxBytes`. The other
 * versions are added, design by design, as far as they fit.
 */
export function serializeBackup(designs: readonly BackupEntry[], maxBytes: number): string | undefined {
  const whole = designs.map((design) => ({
    ...design,
    versions: design.versions.map((one) => ({ ...one, label: one.label.slice(0, MAX_LABEL) })),
  }));
  const all = whole.flatMap(({ versions }) => versions);
  const packed = new Set(all.filter(({ name }) => name !== undefined));
  const printPacked = (): string =>
    print(whole.map((design) => ({ ...design, versions: design.versions.filter((one) => packed.has(one)) })));
  let size = sizeOf(printPacked());
  if (size > maxBytes) return undefined;
  for (const unnamed of all.filter((one) => !packed.has(one))) {
    size += sizeOf(JSON.stringify(unnamed)) + 1;
    if (size > maxBytes) break;
    packed.add(unnamed);
  }
  return printPacked();
}

/** Parses a backup. The error is a sentence. The designs in it are not validated yet. */
export function readBackup(file: string): Result<BackupEntry[], string> {
  const json = parseJson(file);
  if (!json.ok) {
    const cause = /^\s*\{/.test(file) ? `, at ${json.error.place}. ${json.error.message}` : '.';
    return fail(`The file is not a Quorate backup, or it is damaged${cause}`);
  }
  const read = backup.safeParse(json.value);
  if (read.success) return succeed(read.data.designs);
  const [issue] = read.error.issues;
  const place = issue ? ` (${issue.path.map(String).join('/') || 'whole file'}: ${issue.message})` : '';
  return fail(`The file is not a Quorate backup, or it is damaged${place}.`);
}

function print(designs: readonly BackupEntry[]): string {
  return `${JSON.stringify({ format: 'quorate-backup', version: 1, designs })}\n`;
}

function sizeOf(file: string): number {
  return new TextEncoder().encode(file).length;
}

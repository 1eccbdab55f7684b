import { fail, succeed, type Result } from '../result.ts';
import { z } from '../schema.ts';
import { ASSUMPTION_KEYS, maximumOf } from './assumptions.ts';
import { SEPARATION, TARGET_OS, type Design, type Separation, type TargetOs } from './design.ts';
import { documentSettingsSchema } from './documentSettings.ts';
import { goalSchema } from './goal.ts';
import { designOriginSchema } from './imported.ts';
import { checkIntegrity, type LoadProblem } from './integrity.ts';
import { findJsonError } from './jsonError.ts';
import { lookSchema } from './lookSchema.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from './nameLength.ts';
import { parseLeniently } from './parseLeniently.ts';
import { failAt, formatBadId, MAX_PROBLEMS, problemsOf, readElements, type LoadContext } from './readElements.ts';
import { ELEMENT_ID } from './reference.ts';
import { checkViewNames, firstViewSchema, otherViewsSchema } from './viewSchema.ts';

/** The largest design text that is read, in characters. Real designs of 1,000 servers stay under 4 million. */
export const MAX_DESIGN_LENGTH = 16_000_000;

/** The schema of a design file without its elements, which have their own schemas. */
export const designEnvelope = z.strictObject({
  $schema: z.string().max(2_000).exactOptional(),
  format: z.literal('cluster-design'),
  versions: z.record(z.string().regex(/^[a-z-]{1,30}$/), z.int().min(1).max(1_000)),
  title: z.string().max(MAX_NAME_LENGTH),
  note: z.string().max(MAX_NOTE_LENGTH).exactOptional(),
  targetOs: z.enum(Object.keys(TARGET_OS) as [TargetOs, ...TargetOs[]]),
  profile: z.enum(['production', 'lab']),
  separation: z.enum(Object.keys(SEPARATION) as [Separation, ...Separation[]]).default('rack'),
  assumptions: z
    .strictObject(
      Object.fromEntries(ASSUMPTION_KEYS.map((key) => [key, z.number().min(0).max(maximumOf(key)).exactOptional()])),
    )
    .exactOptional(),
  goal: goalSchema.exactOptional(),
  document: documentSettingsSchema.exactOptional(),
  imported: designOriginSchema.exactOptional(),
  look: lookSchema.exactOptional(),
  view: firstViewSchema,
  views: otherViewsSchema.exactOptional(),
  elements: z.record(z.string(), z.unknown()),
  waivers: z.record(
    z.string().max(300),
    z.strictObject({
      ruleId: z.string().max(120),
      elementId: z.string().regex(ELEMENT_ID),
      reason: z.string().min(1).max(2_000),
    }),
  ),
});

/**
 * Parses, migrates and validates a design file. Nothing is repaired or dropped silently: the result is a complete design or a list of located
 * problems.
 */
export function loadDesign(text: string, context: LoadContext): Result<Design, LoadProblem[]> {
  if (text.length > MAX_DESIGN_LENGTH) {
    return failAt('', `The file has ${text.length} characters. The limit for a design is ${MAX_DESIGN_LENGTH}.`);
  }
  const json = parseJson(text);
  if (!json.ok) return fail([json.error]);
  if (json.value === null || typeof json.value !== 'object' || Array.isArray(json.value)) {
    return failAt('', 'The file is not a Quorate design: it does not contain a JSON object.');
  }
  const { format } = json.value as { format?: unknown };
  if (format === 'quorate-backup') {
    return failAt(
      '/format',
      'The file is a Quorate backup, not a design. Restore it on the start page of the web app.',
    );
  }
  if (format === 'quorate-look') return failAt('/format', 'The file is a look, not a design. Pass it with --look.');
  if (format !== 'cluster-design') {
    return failAt('/format', 'The file is not a Quorate design: "format" is not "cluster-design".');
  }
  const badKey = findBadKey(json.value as Record<string, unknown>);
  if (badKey) return fail([badKey]);
  const outer = parseLeniently(designEnvelope, json.value);
  if (!outer.success) return fail(problemsOf(outer.error, ''));
  return loadElements(outer.data, context);
}

function loadElements(outer: z.output<typeof designEnvelope>, context: LoadContext): Result<Design, LoadProblem[]> {
  const read = readElements(outer.elements, outer.versions, context);
  if (!read.ok) return read;
  const versions = Object.fromEntries(context.kinds.map((kind) => [kind.id, kind.version]));
  const design: Design = { ...outer, versions, elements: read.value };
  const problems = [...checkIntegrity(design, context.catalog, context.isStorage), ...checkViewNames(design)];
  return problems.length > 0 ? fail(problems.slice(0, MAX_PROBLEMS)) : succeed(design);
}

/** Parses JSON. An error gives the line, the column and the cause. Duplicate keys are errors. */
export function parseJson(text: string): Result<unknown, LoadProblem> {
  const json = text.replace(/^\uFEFF/, '');
  const error = findJsonError(json);
  if (error) return fail({ place: `line ${error.line}, column ${error.column}`, message: error.message });
  return succeed(JSON.parse(json) as unknown);
}

/** Rejects a `__proto__` key before anything is copied, because in a plain object it would be lost or change the prototype. */
function findBadKey(json: Record<string, unknown>): LoadProblem | undefined {
  const own = (value: unknown): string[] => (value !== null && typeof value === 'object' ? Object.keys(value) : []);
  const bad = own(json['elements']).find((key) => !ELEMENT_ID.test(key));
  if (bad !== undefined) {
    return {
      place: '/elements',
      message: formatBadId(bad),
    };
  }
  const forbidden = ['waivers', 'versions'].find((part) => own(json[part]).includes('__proto__'));
  return forbidden === undefined
    ? undefined
    : { place: `/${forbidden}`, message: '"__proto__" is not allowed as a key.' };
}

import { wrongTarget, type LoadProblem } from '#core/model/integrity.ts';
import { MAX_DESIGN_LENGTH, parseJson } from '#core/model/loadDesign.ts';
import { MAX_NAME_LENGTH } from '#core/model/nameLength.ts';
import { failAt, MAX_PROBLEMS, problemsOf, readElements, type LoadContext } from '#core/model/readElements.ts';
import { ELEMENT_ID, referencesIn } from '#core/model/reference.ts';
import { appearancesSchema } from '#core/model/viewSchema.ts';
import { MAX_VIEW_NAME_LENGTH, MAX_VIEWS } from '#core/model/views.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { z } from '#core/schema.ts';
import type { Part } from './part.ts';

const FORMAT = 'cluster-design-part';
const id = z.string().regex(ELEMENT_ID);
const envelope = z.strictObject({
  format: z.literal(FORMAT),
  versions: z.record(z.string().regex(/^[a-z-]{1,30}$/), z.int().min(1).max(1_000)),
  roots: z.array(id).min(1).max(100_000),
  outside: z.record(id, z.strictObject({ type: z.string().max(80), name: z.string().max(MAX_NAME_LENGTH) })),
  elements: z.record(z.string(), z.unknown()),
  needed: z.record(z.string(), z.unknown()).default({}),
  views: z
    .array(z.strictObject({ name: z.string().max(MAX_VIEW_NAME_LENGTH), appearance: appearancesSchema }))
    .max(MAX_VIEWS)
    .exactOptional(),
});

/** Serializes copied elements as text for the clipboard. */
export function printPart(part: Part): string {
  return `${JSON.stringify({ format: FORMAT, ...part }, undefined, 2)}\n`;
}

/** True if the text has the format marker of copied elements. It may still be invalid. */
export function looksLikePart(text: string): boolean {
  return text.length <= MAX_DESIGN_LENGTH && /^\s*\{\s*"format":\s*"cluster-design-part"/.test(text);
}

/** Parses pasted text as strictly as a design file, except that references may point outside the part. */
export function readPart(text: string, context: LoadContext): Result<Part, readonly LoadProblem[]> {
  if (text.length > MAX_DESIGN_LENGTH) return failAt('', 'The text exceeds the size limit for a design.');
  const json = parseJson(text);
  if (!json.ok) return fail([json.error]);
  const outer = envelope.safeParse(json.value);
  if (!outer.success) return fail(problemsOf(outer.error, ''));
  const { versions, roots, outside, views } = outer.data;
  const read = readElements(outer.data.elements, versions, context);
  if (!read.ok) return read;
  const readNeeded = readElements(outer.data.needed, versions, context);
  if (!readNeeded.ok) return readNeeded;
  const [elements, needed] = [read.value, readNeeded.value];
  const strange = [...Object.entries(elements), ...Object.entries(needed)].find(([key, element]) => key !== element.id);
  if (strange) return failAt(`/elements/${strange[0]}/id`, `The ID "${strange[1].id}" does not match its key.`);
  const lost = roots.find((root) => !Object.hasOwn(elements, root));
  if (lost !== undefined) return failAt('/roots', `The element "${lost}" is missing.`);
  const twice = Object.keys(needed).find((key) => Object.hasOwn(elements, key));
  if (twice !== undefined) return failAt(`/needed/${twice}`, 'This ID is also listed under "elements".');
  const problems = wrongTargets({ ...elements, ...needed }, context);
  return problems.length > 0
    ? fail(problems.slice(0, MAX_PROBLEMS))
    : succeed({ versions, roots, outside, elements, needed, ...(views && { views }) });
}

/** Reports references among the pasted elements that point to the wrong type. They are pasted unchanged and would make the design unloadable. */
function wrongTargets(all: Part['elements'], { catalog, isStorage }: LoadContext): readonly LoadProblem[] {
  return Object.values(all).flatMap((element) =>
    referencesIn(element, catalog.get(element.type)?.references ?? []).flatMap((use) => {
      const target = Object.hasOwn(all, use.targetId) ? all[use.targetId] : undefined;
      return target ? wrongTarget(element, use, target, isStorage) : [];
    }),
  );
}

import { putElements } from '#core/edits/edit.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { engine } from '#engine/engine.ts';
import { productionExamples } from '#templates/production/index.ts';

export const allTemplates = [...engine.templates, ...productionExamples];

/** Each unordered pair of templates, also a template with itself. */
export const templatePairs = allTemplates.flatMap((first, at) =>
  allTemplates.slice(at).map((second) => ({
    title: `${first.id} and ${second.id}`,
    join: () => join(engine.startFrom(first), engine.startFrom(second)),
  })),
);

/** Pastes all of the second design into the first, and enters the WWIDs and WWPNs that a paste leaves empty. */
function join(first: Design, second: Design) {
  const { index } = engine.analyze(second);
  const part = {
    ...engine.copy(
      second,
      index.children().map(({ id }) => id),
    ),
    elements: second.elements,
    needed: {},
  };
  const verdict = engine.pasteVerdict(first, part, { into: undefined });
  if (!verdict.ok) throw new Error(verdict.why);
  const pasted = verdict.edit(first, sequentialIds(first.elements));
  const entered = Object.values(pasted.elements).flatMap((element, at) =>
    Object.entries({ wwid: 32, wwn: 15, port: 15 }).flatMap(([field, digits]) =>
      fieldValue(element, field) === '' ? { ...element, [field]: `3${String(at).padStart(digits, '6')}` } : [],
    ),
  );
  // A paste leaves waivers behind, and the GlusterFS template needs its own.
  const waivers = Object.values(second.waivers).flatMap((waiver) =>
    Object.values(pasted.elements)
      .filter(({ type }) => type === second.elements[waiver.elementId]!.type)
      .map(({ id }) => [`${waiver.ruleId} ${id}`, { ...waiver, elementId: id }] as const),
  );
  return {
    design: { ...putElements(pasted, entered), waivers: { ...first.waivers, ...Object.fromEntries(waivers) } },
    isFirst: (id: string) => id in first.elements,
  };
}

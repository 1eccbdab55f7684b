import { memoize } from '#core/lazy.ts';
import { candidateValues } from '#core/model/candidateValues.ts';
import { editLineageKey, withElements } from '#core/model/changedElements.ts';
import { TARGET_OS, type Design, type TargetOs } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementBase, ElementId } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { placeholderFields, unknownFields, withPlaceholders } from '#core/model/unknownFields.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { GroupAnalysis } from './groupAnalysis.ts';

const SYSTEMS = Object.keys(TARGET_OS) as TargetOs[];
/** There is a variant for each target OS. In a few more, only the candidates of the kinds advance, so that no other value hides their effect. */
const ROUNDS = Array.from({ length: SYSTEMS.length + 3 }, (_, round) => round);
const isPlain = (round: number): boolean => round >= SYSTEMS.length;

/** The variants of an imported design. `groups` are its independent groups, including that of the shared elements. */
export type VaryPlaceholders = (design: Design, groups: readonly GroupAnalysis[]) => readonly Design[];

/**
 * Creates a function that gives the unknown fields of a design other values. Some variants also have the elements that the files may
 * have left out. A result that differs in a variant depends on a placeholder.
 * After an edit, the variants reuse the elements of all unchanged groups.
 */
export function createVariants(kinds: readonly Kind[]): VaryPlaceholders {
  const variedIn = memoize(({ index }: GroupAnalysis) => {
    const isSharedOnly = index.elements.every(({ type }) => index.catalog.get(type)?.isShared);
    return index.elements
      .filter((one) => placeholderFields(one).length > 0 && (isSharedOnly || !index.catalog.get(one.type)?.isShared))
      .map((element) => ({ element, versions: versionsOf(element, index, kinds) }));
  });
  const unlistedIn = memoize((group: GroupAnalysis) => kinds.flatMap((kind) => kind.unlistedElements?.(group) ?? []));
  const latestByHistory = new WeakMap<object, readonly Design[]>();
  return (design, groups) => {
    const varied = groups.flatMap(variedIn).filter(({ element }) => unknownFields(element, design).length > 0);
    const isOsUnknown = design.imported?.targetOsUnknown === true;
    if (varied.length === 0 && !isOsUnknown) return [];
    const unlisted = groups
      .flatMap(unlistedIn)
      .flatMap(({ cause, elements }) => (unknownFields(cause, design).length > 0 ? elements : []));
    const latest = latestByHistory.get(editLineageKey(design));
    const variants = ROUNDS.map((round) => {
      const elements: Record<ElementId, ElementBase> = { ...design.elements };
      for (const { element, versions } of varied) elements[element.id] = versions[round] ?? element;
      for (const patch of round % 2 === 1 && !isPlain(round) ? unlisted : [])
        elements[patch.id] = patched(elements[patch.id], patch);
      const previous = latest?.[round];
      return {
        ...design,
        targetOs: (isOsUnknown ? SYSTEMS[round] : undefined) ?? design.targetOs,
        elements: previous ? asEditOf(previous, elements) : elements,
      };
    });
    latestByHistory.set(editLineageKey(design), variants);
    return variants;
  };
}

/** The element in each variant. A kind may supply the candidates of a field, which then advance in step for all its elements. */
function versionsOf(element: ElementBase, index: DesignIndex, kinds: readonly Kind[]): readonly ElementBase[] {
  const choices = placeholderFields(element).map((field) => {
    const own = kinds.map((kind) => kind.placeholderCandidates?.(element, field, index)).find(Boolean);
    if (own) return (round: number) => own[(isPlain(round) ? round - SYSTEMS.length + 1 : round) % own.length];
    const values = candidateValues(element, field, index);
    // The first variants try each value for all elements alike. The others mix them.
    return (round: number) => {
      const at = round < values.length ? round : hash(`${round} ${field} ${element.order}`) % values.length;
      return { [field]: values.length === 0 ? fieldValue(element, field) : values[isPlain(round) ? 0 : at] };
    };
  });
  return ROUNDS.map((round) =>
    withPlaceholders(element, Object.fromEntries(choices.flatMap((choose) => Object.entries(choose(round) ?? {})))),
  );
}

const patchedVersions = memoize((patch: object) => memoize((element: ElementBase) => ({ ...element, ...patch })));

/** The same arguments give the same object, so that the group of the element counts as unchanged. */
function patched(element: ElementBase | undefined, patch: object): ElementBase {
  return element ? patchedVersions(patch)(element) : (patch as ElementBase);
}

/** The same elements, recorded as an edit of an earlier variant, so that the analysis reuses its results. */
function asEditOf(previous: Design, elements: Design['elements']): Design['elements'] {
  const changed = Object.values(elements).filter((element) => previous.elements[element.id] !== element);
  const deleted = Object.keys(previous.elements).filter((id) => !Object.hasOwn(elements, id));
  return withElements(previous, changed, deleted).elements;
}

/** FNV-1a, without the low bits, which mix poorly. */
function hash(text: string): number {
  let value = 0x81_1c_9d_c5;
  for (let at = 0; at < text.length; at += 1) value = Math.imul(value ^ text.charCodeAt(at), 0x01_00_01_93);
  return value >>> 8;
}

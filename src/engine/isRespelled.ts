import { changedElements } from '#core/model/changedElements.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import { Mount } from '#kinds/common/index.ts';
import type { Structure } from './groupAnalysis.ts';

/**
 * True if two designs differ only in slashes at the end of mount points, in a way that no failure can tell. Such a slash does not change what a mount
 * contains. It can change which mounts have the same path, and the resources that a cluster gets, so those are compared.
 */
export function isRespelled(before: Structure, after: Structure): boolean {
  const { removed, added } = changedElements(before.design.elements, after.design.elements);
  const aspects: readonly ((side: Structure) => unknown)[] = [settingsOf, twinsOf, resourcesOf];
  return (
    isSameValue(removed.map(withoutSlashes), added.map(withoutSlashes)) &&
    aspects.every((aspect) => isSameValue(aspect(before), aspect(after)))
  );
}

/** The name of a mount follows its path. */
function withoutSlashes(element: ElementBase): object {
  return isA(Mount, element) ? { ...element, name: '', path: element.path.replace(/(?<!\/|^)\/+$/, '') } : element;
}

function settingsOf({ design }: Structure): object {
  return { ...design, elements: undefined };
}

function twinsOf({ index }: Structure): readonly (readonly string[])[] {
  return [...groupBy(index.all(Mount), ({ path }) => path).values()].map((twins) => twins.map(({ id }) => id));
}

/** The resources with their order and constraints, without the texts that repeat a path. */
function resourcesOf({ managed }: Structure): string {
  return JSON.stringify(managed.map((resource) => ({ ...resource, parameters: null, title: null, identity: null })));
}

import { changeStorage } from '#convert/changeStorage.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import { engine } from '#engine/engine.ts';
import { storageTypes } from '#templates/wizards/index.ts';

/** Each pair of storage types. Their ids are also those of their templates. */
export const CONVERSIONS = storageTypes.flatMap((from) =>
  storageTypes.filter((to) => to !== from).map((to) => [from.id, to.id]),
);

/** The design with the storage of its cluster changed. */
export function converted(design, typeId) {
  const { id: elementId } = Object.values(design.elements).find(({ type }) => type === 'cluster');
  const type = storageTypes.find(({ id }) => id === typeId);
  const result = changeStorage(engine, design, { elementId, type }, sequentialIds(design.elements));
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

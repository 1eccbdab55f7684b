import type { Design } from '../model/design.ts';
import type { ElementCatalog } from '../model/element.ts';
import { configurationMistakes } from '../model/imported.ts';
import { putElements } from './edit.ts';

/** The design without the faults that its imported status shows. */
export function markRepaired(design: Design, catalog: ElementCatalog): Design {
  const changed = Object.values(design.elements).flatMap((given) => {
    const element = catalog.get(given.type)?.asRepaired?.(given) ?? given;
    const { imported } = element;
    if (!imported?.mistakes?.some(({ isStatus }) => isStatus)) return element === given ? [] : element;
    return { ...element, imported: { ...imported, mistakes: configurationMistakes(imported) } };
  });
  return putElements(design, changed);
}

import type { Design } from '../model/design.ts';
import { indexDesign } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId, ElementType, FieldsOf } from '../model/element.ts';
import { nextOrder, putElements, withFields } from './edit.ts';

/** A design that is changed step by step. The design that it starts from is not modified. */
export interface WorkingCopy {
  readonly design: Design;
  /** Removes and returns the added and changed elements that are not merged into the design yet. */
  takePending(): readonly ElementBase[];
  has(id: ElementId): boolean;
  /** Adds an element after all others. */
  add<T extends ElementBase>(type: ElementType<T>, id: ElementId, name: string, fields: FieldsOf<T>): T;
  /** Changes fields of an element. An unknown id changes nothing. */
  patch(id: ElementId, fields: Readonly<Record<string, unknown>>): void;
  change(edit: (design: Design) => Design): void;
}

export function createWorkingCopy(catalog: ElementCatalog, start: Design): WorkingCopy {
  let design = start;
  let order: number | undefined;
  // Elements are merged in batches, so that large designs are not copied once per element.
  const pending = new Map<ElementId, ElementBase>();
  const takePending = (): readonly ElementBase[] => {
    const taken = [...pending.values()];
    pending.clear();
    return taken;
  };
  const current = (): Design => (design = putElements(design, takePending()));
  return {
    get design() {
      return current();
    },
    takePending,
    has: (id) => pending.has(id) || Object.hasOwn(design.elements, id),
    add: <T extends ElementBase>(type: ElementType<T>, id: ElementId, name: string, fields: FieldsOf<T>): T => {
      order ??= nextOrder(design, indexDesign(design, catalog).elements);
      const element = { id, type: type.type, name, order: order++, ...fields } as ElementBase as T;
      pending.set(id, element);
      return element;
    },
    patch: (id, fields) => {
      const element = pending.get(id) ?? design.elements[id];
      if (element) pending.set(id, withFields(element, fields));
    },
    change: (edit) => {
      design = edit(current());
      order = undefined;
    },
  };
}

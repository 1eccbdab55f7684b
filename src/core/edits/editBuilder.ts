import { changedElements } from '../model/changedElements.ts';
import { indexDesign, type DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementCatalog, ElementId, ElementType, FieldsOf } from '../model/element.ts';
import { putElements, removeElements, type Edit } from './edit.ts';
import { markedVersions } from './valueOrigins.ts';
import { createWorkingCopy } from './workingCopy.ts';

interface CommonFields {
  readonly name?: string;
  readonly note?: string | undefined;
  readonly frameId?: ElementId | undefined;
  readonly valueOrigins?: NonNullable<ElementBase['valueOrigins']>;
}

/** A mutable working copy of a design, for an edit that adds and changes several related elements. */
export interface EditBuilder {
  /** The index of the current state. Call it again after each change. */
  readonly index: DesignIndex;
  /** Adds an element after its siblings and returns it with its new id. */
  add<T extends ElementBase>(type: ElementType<T>, name: string, fields: FieldsOf<T>): T;
  /** Changes fields. Undefined removes an optional field. */
  patch<T extends ElementBase>(element: T, fields: Partial<FieldsOf<T>> & CommonFields): void;
  remove(ids: readonly ElementId[]): void;
}

/** Turns a function that uses an `EditBuilder` into a pure edit. The input design is not modified. */
export function buildEdit(catalog: ElementCatalog, draw: (builder: EditBuilder) => void): Edit {
  return (design, newId) => {
    const copy = createWorkingCopy(catalog, design);
    draw({
      get index() {
        return indexDesign(copy.design, catalog);
      },
      add: (type, name, fields) => {
        let id = newId(type.type);
        while (copy.has(id)) id = newId(type.type);
        return copy.add(type, id, name, fields);
      },
      patch: (element, fields) => copy.patch(element.id, fields),
      remove: (ids) => copy.change((current) => removeElements(catalog, current, ids)),
    });
    // The last changes and the marks are merged together, which saves a copy of the design.
    const pending = copy.takePending();
    const versions = [...changedElements(design.elements, copy.design.elements).added, ...pending];
    const changed = [...new Map(versions.map((element) => [element.id, element])).values()];
    return putElements(copy.design, [...pending, ...markedVersions(catalog, design, changed, 'mark')]);
  };
}

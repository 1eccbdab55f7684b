import type { NewId } from '../core/edits/edit.ts';
import { isA, type ElementBase, type ElementId, type ElementType } from '../core/model/element.ts';
import { slugOf } from '../core/model/slug.ts';
import type { ImportProblem } from './draft.ts';

/** Collects the elements of a draft in sibling order. */
export interface DraftBuilder {
  readonly elements: readonly ElementBase[];
  readonly problems: readonly ImportProblem[];
  add<T extends ElementBase>(
    type: ElementType<T>,
    name: string,
    fields: Omit<T, keyof ElementBase | 'type'>,
  ): ElementId;
  /** The elements of a type so far, including those of earlier graphs in the same import. */
  all<T extends ElementBase>(type: ElementType<T>): readonly T[];
  report(place: string, message: string): void;
  /** A host name made from a label, different from all that it gave before: letters, digits and hyphens (RFC 1123). */
  hostName(label: string): string;
}

/** Starts an empty draft whose elements follow the `earlier` ones and repeat none of their host names. */
export function createDraftBuilder(newId: NewId, earlier: readonly ElementBase[] = []): DraftBuilder {
  const elements: ElementBase[] = [];
  const problems: ImportProblem[] = [];
  const hosts = new Set(earlier.flatMap((element) => ('hostName' in element ? [element.hostName] : [])));
  return {
    elements,
    problems,
    add: (type, name, fields) => {
      const id = newId(type.type);
      elements.push({ id, type: type.type, name, order: earlier.length + elements.length, ...fields } as ElementBase);
      return id;
    },
    all: (type) => [...earlier, ...elements].filter((element) => isA(type, element)),
    report: (place, message) => problems.push({ place, message }),
    hostName: (label) => {
      const stem = slugOf(label);
      let name = stem;
      for (let count = 2; hosts.has(name); count += 1) name = `${stem}-${count}`;
      hosts.add(name);
      return name;
    },
  };
}

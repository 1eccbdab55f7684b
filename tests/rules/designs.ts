import { putElements } from '../../src/core/edits/edit.ts';
import type { Design, TargetOs } from '../../src/core/model/design.ts';
import type { ElementBase, ElementId } from '../../src/core/model/element.ts';
import { engine } from '../../src/engine/engine.ts';
import { type Builder } from '../../src/templates/builder.ts';
import { emptyBuilder } from '../support/builder.ts';
import { drbd9Design } from '../support/drbdVariants.ts';

/** Makes one design of a rule's table, when its test runs. */
export type MakeDesign = () => Design;

/** Fields to change by element id; `null` deletes the element and its dependents. */
export type Changes = Readonly<Record<ElementId, Readonly<Record<string, unknown>> | null>>;

/** A template. Its DRBD resources use DRBD 9, to which all settings apply; `templateDesign` gives the unmodified one. */
export function template(templateId: string): MakeDesign {
  return () => drbd9Design(templateId);
}

/** A template, or another design, with some fields changed and some elements deleted. An unknown id or field is a test error. */
export function change(base: string | MakeDesign, changes: Changes): MakeDesign {
  return () => {
    const design = start(base);
    for (const id of Object.keys(changes)) if (!design.elements[id]) throw new Error(`There is no element "${id}".`);
    const doomed = Object.keys(changes).filter((id) => changes[id] === null);
    const changed = Object.entries(changes).flatMap(([id, fields]) =>
      fields ? [withFields(design.elements[id]!, fields)] : [],
    );
    return engine.remove(putElements(design, changed), doomed);
  };
}

/** With a misspelled field or value, a correct example would test nothing. `undefined` clears a field. */
function withFields(element: ElementBase, fields: Readonly<Record<string, unknown>>): ElementBase {
  const changed = { ...element, ...fields };
  const { shape } = engine.catalog.get(changed.type)!.schema;
  for (const [name, value] of Object.entries(fields)) {
    if (!Object.hasOwn(shape, name)) throw new Error(`${element.id} has no field "${name}".`);
    if (value !== undefined && !shape[name].safeParse(value).success)
      throw new Error(`${element.id} cannot have the ${name} ${JSON.stringify(value)}.`);
  }
  return changed;
}

/** A template, or another design, with further elements. */
export function extend(base: string | MakeDesign, add: (build: Builder) => void): MakeDesign {
  return () => {
    const design = start(base);
    const build = emptyBuilder();
    add(build);
    const taken = build.elements.find((element) => design.elements[element.id]);
    if (taken) throw new Error(`The element "${taken.id}" is there already.`);
    const behind = Object.keys(design.elements).length;
    return putElements(
      design,
      build.elements.map((element) => ({ ...element, order: element.order + behind })),
    );
  };
}

/** A design built from scratch. */
export function draw(add: (build: Builder) => void): MakeDesign {
  return extend(() => engine.newDesign('Test'), add);
}

/** The same design for the lab. */
export function inLab(base: MakeDesign): MakeDesign {
  return () => ({ ...base(), profile: 'lab' });
}

/** A template, or another design, for another target OS. */
export function onTarget(targetOs: TargetOs, base: string | MakeDesign): MakeDesign {
  return () => ({ ...start(base), targetOs });
}

function start(base: string | MakeDesign): Design {
  return typeof base === 'string' ? template(base)() : base();
}

import type { Edit, NewId } from '../../core/edits/edit.ts';
import type { Verdict } from '../../core/edits/verdict.ts';
import type { Design } from '../../core/model/design.ts';
import type { ElementId } from '../../core/model/element.ts';
import type { Engine } from '../../engine/createEngine.ts';

/** Builds as an architect would: each gesture asks for a verdict first. A gesture that is refused throws a `BuildError`. */
export interface Hands {
  /** The design as it is after the last gesture. */
  readonly design: Design;
  /** Drops an item of the palette, and gives the first element that came into being. */
  drop(item: string, targetId?: ElementId): ElementId;
  move(id: ElementId, targetId: ElementId): void;
  link(fromId: ElementId, toId: ElementId): void;
  /** Chooses an entry of the element's menu by its id. */
  act(id: ElementId, actionId: string): void;
  set(id: ElementId, field: string, value: unknown): void;
  rename(id: ElementId, name: string): void;
  /** The element of the type that was added last. */
  newest(type: string): ElementId;
}

/** Why a gesture cannot be made, as a sentence; `parameter`: which one of the stamp would have to be another, if that is known. */
export class BuildError extends Error {
  readonly parameter: string | undefined;

  constructor(why: string, parameter?: string) {
    super(why);
    this.parameter = parameter;
  }
}

/** A design in the hands of somebody who builds on it. */
export function takeInHands(engine: Engine, start: Design, newId: NewId): Hands {
  let design = start;
  const apply = (edit: Edit): ElementId | undefined => {
    const before = design.elements;
    design = edit(design, newId);
    return Object.keys(design.elements).find((id) => !Object.hasOwn(before, id));
  };
  const carryOut = (verdict: Verdict): ElementId | undefined => {
    if (!verdict.ok) throw new BuildError(verdict.why);
    return apply(verdict.edit);
  };
  return {
    get design() {
      return design;
    },
    drop: (item, targetId) => {
      const added = carryOut(engine.dropVerdict(design, { new: item }, targetId));
      if (added === undefined) throw new Error(`Dropping ${item} adds nothing.`);
      return added;
    },
    move: (id, targetId) => void carryOut(engine.dropVerdict(design, { move: id }, targetId)),
    link: (fromId, toId) => void carryOut(engine.connectVerdict(design, fromId, toId)),
    act: (id, actionId) => {
      const action = engine.actions(design, id).find((each) => each.id === actionId);
      if (!action) throw new BuildError(`${design.elements[id]?.name ?? id} does not offer that here.`);
      apply(action.edit);
    },
    set: (id, field, value) => void carryOut(engine.fieldVerdict(design, id, field, value)),
    rename: (id, name) => void apply(engine.rename(id, name)),
    newest: (type) => {
      const found = engine.analyze(design).index.elements.findLast((element) => element.type === type);
      if (!found) throw new Error(`There is no ${type}.`);
      return found.id;
    },
  };
}

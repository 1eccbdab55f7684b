import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { eventsIn } from '#core/model/views.ts';

/** The editor state outside the document: the selection and the scenario. */
export interface Session {
  readonly selection: readonly ElementId[];
  readonly events: readonly ScenarioEvent[];
}

interface Taken {
  readonly before: Session;
  readonly after: Session;
}

/** What an edit removed from the selection and the scenario, keyed by the design before that edit. Undo restores it. */
const taken = new WeakMap<Design, Taken>();

/** Removes missing elements from the selection and the scenario. */
export function pruneSession(design: Design, { selection, events }: Session): Session {
  const known = (id: ElementId): boolean => Object.hasOwn(design.elements, id);
  return {
    selection: selection.every(known) ? selection : selection.filter(known),
    events: eventsIn(design, events),
  };
}

/** The session after an edit. What is pruned is remembered with the previous design, for undo. */
export function sessionAfterEdit(from: Design, to: Design, session: Session): Session {
  const after = pruneSession(to, session);
  taken.set(from, { before: session, after });
  return after;
}

/**
 * The session after an undo. Restored elements regain their selection, and undoing an addition restores the earlier selection.
 * Failures of restored elements return to the scenario, unless it has changed since.
 */
export function sessionAfterUndo(from: Design, to: Design, session: Session): Session {
  const { before, after } = taken.get(to) ?? { before: session, after: session };
  const comesBack = before.selection.some((id) => !Object.hasOwn(from.elements, id));
  const goesAgain = session.selection.some((id) => !Object.hasOwn(to.elements, id));
  return pruneSession(to, {
    selection: comesBack || goesAgain ? before.selection : session.selection,
    events: session.events === after.events ? before.events : session.events,
  });
}

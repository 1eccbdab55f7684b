import type { Design } from '#core/model/design.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { eventsIn, viewAt, viewName, viewsOf } from '#core/model/views.ts';

/** The view on the screen, by its position, and the scenario that is simulated in it. */
export interface ShownView {
  readonly viewPosition: number;
  readonly events: readonly ScenarioEvent[];
}

/** The saved scenario of the view at a position. */
export function savedScenario(design: Design, position: number): readonly ScenarioEvent[] {
  return eventsIn(design, viewAt(design, position).scenario);
}

export function firstView(design: Design): ShownView {
  return { viewPosition: 0, events: savedScenario(design, 0) };
}

/** Goes to a view of the same or a later design. A scenario that is not saved stays, unless the saved one changes. */
export function goToView(from: Design, to: Design, shown: ShownView, viewPosition: number): ShownView {
  const scenario = savedScenario(to, viewPosition);
  const isSame = isSameValue(savedScenario(from, shown.viewPosition), scenario);
  return { viewPosition, events: isSame ? shown.events : scenario };
}

/** What to show after an edit or its undo. A change to the views alone shows the changed view. Otherwise the view stays, wherever it is now. */
export function followViews(from: Design, to: Design, shown: ShownView): ShownView {
  const [before, after] = [viewsOf(from), viewsOf(to)];
  const name = viewName(viewAt(from, shown.viewPosition));
  const changed = from.elements === to.elements ? after.filter((view) => !before.includes(view)) : [];
  const next =
    changed.find((view) => viewName(view) === name) ?? changed.at(-1) ?? after.find((view) => viewName(view) === name);
  return goToView(from, to, shown, next ? after.indexOf(next) : Math.min(shown.viewPosition, after.length - 1));
}

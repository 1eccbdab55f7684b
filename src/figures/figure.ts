import type { Defect } from '#core/model/defect.ts';
import { once } from '#core/lazy.ts';
import { describeDefects } from '#core/model/defect.ts';
import { describeScenario } from '#core/model/describeScenario.ts';
import { shownTitle, type Design, type View } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { isSameValue } from '#core/model/isSameValue.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { deletedNames, eventsIn, settingsOf, styleOf } from '#core/model/views.ts';
import { NO_FINDINGS } from '#core/rules/rule.ts';
import { describeCaveat } from '#core/simulation/caveat.ts';
import { readInSteps, runSteps, type Steps } from '#core/steps.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { patchDiagram } from '#diagram/model/patchDiagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { Engine } from '#engine/addRules.ts';
import { startInSteps } from '#engine/analysis.ts';
import type { Analysis, EditorEngine } from '#engine/createEngine.ts';
import { drawPart, emptyPart } from '#engine/drawPart.ts';
import { findCaveats } from '#engine/findCaveats.ts';
import { failedWith, Site } from '#kinds/common/index.ts';
import { describeDeleted } from './describeDeleted.ts';

/** A view as it is exported, before layout. */
export interface Figure {
  readonly view: View;
  readonly style: DrawingStyle;
  readonly diagram: Diagram;
  /** With a failure scenario, the same diagram without it. In Workbench, its boxes give the figure's boxes their places. */
  readonly healthy: (() => Diagram) | undefined;
  /** The failure scenario in words. Empty if there is none. */
  readonly scenario: string;
  /** True if it cannot show what its view was saved for. It then has no caption. */
  readonly isOutdated: boolean;
  /** Whether the figure is limited to some elements, and whether none of them is drawn. */
  readonly scope: 'whole' | 'part' | 'nothing';
  /** Where the figure may not show what its author meant. */
  readonly warnings: readonly string[];
}

/** What replaces the view's own values. */
export interface FigureOptions {
  /** The faults of a running system, which a figure without a scenario is to show. */
  readonly faults?: readonly Defect[];
  readonly style?: DrawingStyle | undefined;
  readonly events?: readonly ScenarioEvent[] | undefined;
  readonly only?: readonly ElementId[] | undefined;
  /** Whether Workbench marks elements that have findings. Default: true. */
  readonly hasBadges?: boolean | undefined;
}

/** An engine without the rules draws figures without badges. */
export type FigureEngine = Pick<EditorEngine, 'analyze'> &
  Pick<Engine, 'draw'> & { readonly simulate: EditorEngine['analyze'] };

/** Builds the figure of a view. */
export function figureOf(engine: FigureEngine, design: Design, view: View, options: FigureOptions = {}): Figure {
  return runSteps(buildFigure(engine, design, view, options));
}

function* buildFigure(engine: FigureEngine, design: Design, view: View, options: FigureOptions): Steps<Figure> {
  const {
    style = styleOf(design, view) ?? 'docs',
    events = eventsIn(design, view.scenario),
    only = view.selection,
  } = options;
  // Without a scenario, a figure shows the design as it is meant, and badges mark its errors.
  const analysis =
    events.length === 0 ? engine.analyze(design, undefined, options.faults) : engine.simulate(design, events);
  const draw = function* (state: Analysis, hasBadges: boolean): Steps<Diagram> {
    yield* startInSteps(state);
    const whole = engine.draw(state, hasBadges ? undefined : NO_FINDINGS, view);
    if (only === undefined) return whole;
    yield* readInSteps(whole, 'name', 'status', 'boxes', 'cards');
    return drawPart(whole, state.index, only) ?? emptyPart(whole);
  };
  const drawn = yield* draw(analysis, style === 'workbench' && (options.hasBadges ?? true));
  const isEmpty = only !== undefined && drawn.cards.cards.length + drawn.boxes.length + drawn.groups.length === 0;
  const scenario = describeScenario(events, analysis.index, view.appearance);
  const [lostEvents, lostElements] = [
    options.events ? [] : deletedNames(design, { ...view, selection: [] }),
    options.only ? [] : deletedNames(design, { ...view, scenario: [] }),
  ];
  // A location that holds nothing can still fail.
  const isVoid =
    !options.events &&
    events.some(({ type, elementId }) => type !== 'recover' && isEmptyLocation(elementId, analysis.index));
  const { caption: _, ...uncaptioned } = view;
  const problems = [
    ...(lostEvents.length > 0 ? [describeDeleted(lostEvents, 'scenario')] : []),
    ...(isVoid ? ['The scenario concerns a location that holds nothing.'] : []),
    ...(isEmpty ? ['None of the selected elements is shown.'] : []),
  ];
  const notes = [...(scenario === '' ? [] : [`Scenario: ${scenario}.`]), ...problems];
  return {
    view: problems.length > 0 ? uncaptioned : view,
    isOutdated: problems.length > 0,
    style,
    diagram: patchDiagram(drawn, {
      title: view.name === undefined ? drawn.title : `${shownTitle(design)}: ${view.name}`,
      notes: [...notes.map((text) => ({ text })), ...drawn.notes],
    }),
    healthy: events.length === 0 ? undefined : once(() => runSteps(draw(engine.analyze(design), false))),
    scenario,
    scope: only === undefined ? 'whole' : isEmpty ? 'nothing' : 'part',
    warnings: [
      ...(lostElements.length > 0 ? [describeDeleted(lostElements, 'selection')] : []),
      ...problems,
      ...describeDefects(analysis.defects),
      ...(events.length === 0 ? [] : new Set(findCaveats(analysis).map(describeCaveat))),
    ],
  };
}

function isEmptyLocation(id: ElementId, index: DesignIndex): boolean {
  return index.find(Site, id) !== undefined && [...failedWith(id, index)].every((one) => index.find(Site, one));
}

/** What a figure shows, in place of the view's own values. */
export interface FigureChoice extends Omit<FigureOptions, 'events'> {
  /** Default: the whole design, with the diagram settings of its first view. */
  readonly view?: View;
}

/** The figure of a view, in the state of an analysis. */
export function figureIn(engine: FigureEngine, analysis: Analysis, choice: FigureChoice): Figure {
  return runSteps(figureInSteps(engine, analysis, choice));
}

export function figureInSteps(
  engine: FigureEngine,
  { design, events }: Analysis,
  { view = settingsOf(design.view), ...options }: FigureChoice,
): Steps<Figure> {
  const isSaved = isSameValue(events, eventsIn(design, view.scenario));
  return buildFigure(engine, design, view, { ...options, events: isSaved ? undefined : events });
}

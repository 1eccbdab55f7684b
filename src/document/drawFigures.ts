import { putElements } from '#core/edits/edit.ts';
import { once } from '#core/lazy.ts';
import { appearanceAt, calloutIdOf } from '#core/model/appearance.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { ElementId } from '#core/model/element.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import type { Design, View } from '#core/model/design.ts';
import type { ScenarioEvent } from '#core/model/simulationState.ts';
import { settingsOf, styleFields, styleOf, viewName, viewsOf } from '#core/model/views.ts';
import { succeed, type Result } from '#core/result.ts';
import type { PublishedDrawing } from '#diagram/image/publishDrawing.ts';
import { imageDrawing } from '#diagram/image/printImage.ts';
import type { Diagram } from '#diagram/model/diagram.ts';
import { layersHiddenIn, presetForHiddenLayers } from '#diagram/model/layerPresets.ts';
import { READABLE_SIZE } from '#diagram/model/page.ts';
import { patchDiagram } from '#diagram/model/patchDiagram.ts';
import { figureOf, type Figure } from '#figures/figure.ts';
import { layOutFigure, type LayOut } from '#figures/layOutFigure.ts';
import { altTextOf } from '#figures/printPages.ts';
import type { FigureBlock } from '#formats/document.ts';
import { failedWith, Server } from '#kinds/common/index.ts';
import type { Facts } from './facts.ts';
import { fitFigure, splitFigure, type Picture, type Room } from './fitFigure.ts';

/** A figure that Graphviz could not lay out. */
export class LayoutFailure extends Error {}

/** Draws the figures of a document. Each function can throw a `LayoutFailure`. */
export interface Illustrator {
  /** For the author: which views are left out, and which of the figures so far have another style than their view. */
  warnings(): readonly string[];
  /** A figure that has its own legend, in as many parts as it needs. */
  draw(figure: Figure, caption: string): Promise<readonly FigureBlock[]>;
  view(view: View): Promise<readonly FigureBlock[]>;
  /** The views that can still show what they were saved for. */
  readonly views: readonly View[];
  /** What fits a height in millimeters: the first whole view, an overview, another whole view, or a part of the design. */
  main(height: number): Promise<{ readonly view: View; readonly block: FigureBlock } | undefined>;
  /** The state after some events, on one page: of the whole design, or else of the servers around them. Empty if neither fits. */
  failure(events: readonly ScenarioEvent[], caption: string): Promise<readonly FigureBlock[]>;
}

interface Drawn {
  readonly drawing: PublishedDrawing;
  /** In the style in which it is drawn. */
  readonly figure: Figure;
  /** True if that is not the style of its view. */
  readonly isReplaced: boolean;
}

export function createIllustrator(
  { engine, analysis, healthy: { defects }, examples }: Facts,
  page: Room,
  layOut: LayOut,
  onFigure: () => void,
): Illustrator {
  const { design } = analysis;
  const { width: pageWidth } = page;
  const inWorkbench = new Set<string>();
  const observed = new Set(analysis.findings.flatMap(({ isObserved, message }) => (isObserved ? message : [])));
  const faults = defects.filter(({ message, effect }) => effect && observed.has(message));
  const captionOf = ({ view: { caption, name }, scenario }: Figure): string => {
    const usual = faults.length > 0 ? 'The running system, with its faults' : 'The design in normal operation';
    return caption?.trim() || `${name ?? (scenario === '' ? usual : 'The design after a failure')}.`;
  };
  const figureFor = (view: View): Figure =>
    figureOf(
      engine,
      withoutFootnotes(design, view),
      { ...view, pageWidth: Math.floor(pageWidth) },
      { hasBadges: false, ...(faults.length > 0 && { faults }) },
    );
  const withMarks = (diagram: Diagram, { style }: Figure): Diagram =>
    patchDiagram(
      diagram,
      examples.mark(
        style === 'workbench'
          ? { cards: diagram.cards }
          : { groups: diagram.groups, boxes: diagram.boxes, arrows: diagram.arrows },
      ),
    );
  const drawingIn = async (figure: Figure, hasLegend: boolean): Promise<Result<Drawn, string>> => {
    const { diagram, healthy, style } = figure;
    const laidOut = await layOutFigure(
      { ...figure, diagram: withMarks(diagram, figure), healthy: healthy && once(() => withMarks(healthy(), figure)) },
      layOut,
    );
    if (!laidOut.ok) return laidOut;
    const drawing = imageDrawing(laidOut.value.layout, laidOut.value.diagram, { style, theme: 'light' }, { hasLegend });
    return succeed({ drawing, figure, isReplaced: false });
  };
  const drawingOf = async (figure: Figure, hasLegend = true, room = page): Promise<Drawn> => {
    const own = await drawingIn(figure, hasLegend);
    // Graphviz does not wrap its rows to the page, and refuses a very large graph.
    const isReplaced = figure.style === 'docs' && !(own.ok && fitFigure(own.value.drawing, room));
    const drawn = isReplaced ? await drawingIn({ ...figure, style: 'workbench' }, hasLegend) : own;
    if (!drawn.ok) throw new LayoutFailure(`View “${viewName(figure.view)}”: ${drawn.error}`);
    onFigure();
    return { ...drawn.value, isReplaced };
  };
  const known = new Map<View, Promise<Drawn>>();
  const drawingOfView = (view: View): Promise<Drawn> => {
    const drawing = known.get(view) ?? drawingOf(figureFor(view));
    known.set(view, drawing);
    return drawing;
  };
  const blockOf = ({ figure, isReplaced }: Drawn, picture: Picture, caption: string): FigureBlock => {
    if (isReplaced) inWorkbench.add(captionOf(figure).replace(/\.$/, ''));
    return { type: 'figure', ...picture, description: altTextOf(figure), caption };
  };
  const blocksOf = (drawn: Drawn, caption = captionOf(drawn.figure)): FigureBlock[] =>
    splitFigure(drawn.drawing, page).map((picture, at, { length }) =>
      blockOf(drawn, picture, length === 1 ? caption : `${caption} Part ${at + 1} of ${length}.`),
    );
  const firstThatFits = async (views: readonly View[], room: Room): ReturnType<Illustrator['main']> => {
    for (const view of views) {
      // The overview has no other place, so it gives up its style to fit this one.
      const drawn = await (view === overview ? drawingOf(figureFor(view), true, room) : drawingOfView(view));
      const picture = fitFigure(drawn.drawing, room);
      if (picture) return { view, block: blockOf(drawn, picture, captionOf(drawn.figure)) };
    }
    return undefined;
  };
  const current = viewsOf(design).filter((view) => !(view.scenario ?? view.selection) || !figureFor(view).isOutdated);
  const wholeViews = current.filter(({ selection, scenario = [] }) => !selection && scenario.length === 0);
  const { shownLayers: _, ...settings } = settingsOf(design.view);
  const layers = engine.kinds.flatMap((kind) => kind.layers);
  const hiddenLayers = layersHiddenIn('overview', layers);
  const overview: View = {
    ...settings,
    ...styleFields(styleOf(design, design.view) ?? 'docs'),
    hiddenLayers,
    caption: 'Overview of the design.',
  };
  const servers = analysis.index.all(Server);
  // An overview that the author has saved comes before Quorate's, which would repeat it.
  const saved = wholeViews.filter((view) => presetForHiddenLayers(view.hiddenLayers, layers) === 'overview');
  const wholes = servers.length > MAX_WHOLE_SERVERS ? [] : [...new Set(wholeViews.toSpliced(1, 0, ...saved, overview))];
  /** The servers around some elements: those of their independent groups, and then fewer. */
  const partsAround = (ids: readonly ElementId[]): readonly ElementId[][] => {
    const hit = servers.filter(({ id }) =>
      ids.some(
        (one) => ancestorsOf(analysis.index, one).some((up) => up.id === id) || failedWith(one, analysis.index).has(id),
      ),
    );
    const parts = [
      hit.flatMap(({ id }) =>
        analysis
          .groupOf(id)
          .index.all(Server)
          .map((server) => server.id),
      ),
      hit.flatMap(({ id }) => managerOn(id, analysis.managers)?.serverIds ?? id),
      hit.map(({ id }) => id),
    ].map((part) => [...new Set(part)]);
    return parts.filter(
      ({ length }, at) => length > 0 && length < (parts[at - 1] ?? servers).length && length <= MAX_WHOLE_SERVERS,
    );
  };
  return {
    warnings: () => [
      ...viewsOf(design).flatMap((view) =>
        current.includes(view) ? [] : `The view “${viewName(view)}” is left out. ${figureFor(view).warnings.join(' ')}`,
      ),
      ...[...inWorkbench].map(
        (name) =>
          `The figure “${name}” is in the Workbench style, because its Graphviz picture is too large to print with text of ${READABLE_SIZE} pt.`,
      ),
    ],
    views: current,
    draw: async (figure, caption) => blocksOf(await drawingOf(figure, false), caption),
    view: async (view) => blocksOf(await drawingOfView(view)),
    main: (height) => {
      const parts = partsAround(servers.slice(0, 1).map(({ id }) => id)).filter(({ length }) => length > 1);
      const views = parts.map((selection) => ({
        ...overview,
        selection,
        caption: `A part of the design: ${selection.length} of its ${servers.length} servers.`,
      }));
      return firstThatFits([...wholes, ...views], { ...page, height });
    },
    failure: async (scenario, caption) => {
      const { selection: _s, name: _n, ...first } = wholeViews[0] ?? design.view;
      const parts = partsAround(scenario.map(({ elementId }) => elementId)).map((selection) => ({ selection }));
      const views = [...(wholes.length > 0 ? [{}] : []), ...parts].flatMap((part) =>
        [first, overview].map((view) => ({ ...view, ...part, scenario, caption })),
      );
      const fitting = await firstThatFits(views, page);
      return fitting ? [fitting.block] : [];
    },
  };
}

/** More servers than these do not fit one page, so that layout is not tried. */
const MAX_WHOLE_SERVERS = 24;

/** The text of the document has the notes. Only callouts stay in a figure. */
function withoutFootnotes(design: Design, { appearance }: View): Design {
  const annotated = Object.values(design.elements).filter(
    ({ id, note }) => note !== undefined && !appearanceAt(appearance, calloutIdOf(id))?.callout,
  );
  const { note, ...rest } = design;
  return annotated.length === 0 && note === undefined
    ? design
    : putElements(
        rest,
        annotated.map((element) => ({ ...element, note: '' })),
      );
}

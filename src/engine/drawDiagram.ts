import { lookChoiceOf } from '#core/model/look.ts';
import { lazyObject } from '#core/lazy.ts';
import { ancestorsOf } from '#core/model/ancestorsOf.ts';
import type { Design, ViewSettings } from '#core/model/design.ts';
import type { Finding } from '#core/rules/rule.ts';
import { markFootnotes } from '#diagram/cards/footnotes.ts';
import { elementsIn } from '#diagram/model/cardDiagram.ts';
import type { Diagram, DiagramNote } from '#diagram/model/diagram.ts';
import { placeFindings, withWorstFindings } from '#diagram/model/placeFindings.ts';
import type { DrawContext, Kind, ViewContext } from '#kinds/contract/kind.ts';
import { numberNotes } from './collectNotes.ts';
import { docsViewOf } from './docsView.ts';
import { drawContent, type DiagramContent } from './drawContent.ts';
import { coloredTypes, seriesColors, type SeriesColors } from './seriesColors.ts';

/** The diagram of a whole design in the state that `view` holds, without any cache. A style is computed when it is first read. */
export function drawDiagram(
  kinds: readonly Kind[],
  view: ViewContext,
  design: Design,
  findings: readonly Finding[],
): Diagram {
  const context = drawContext(view, design.view, seriesColors(coloredTypes(kinds), [view.index]));
  const content = drawContent(kinds, context, docsViewOf(kinds, design.view, [view.index], lookChoiceOf(design)));
  return toDiagram(content, design, numberNotes(design, content.notes), findings);
}

export function drawContext(view: ViewContext, settings: ViewSettings, colors: SeriesColors): DrawContext {
  const colorOf: DrawContext['colorOf'] = (id) => colors.get(id ?? '') ?? 0;
  const { index, paths, simulation, managed, managers, offerOf, afterLossOf } = view;
  return { index, paths, simulation, managed, managers, offerOf, afterLossOf, settings, colorOf };
}

/** The part of the content that a diagram is made from. */
export interface DiagramSources extends Pick<DiagramContent, 'name' | 'direction' | 'status' | 'docs' | 'cards'> {
  readonly context: Pick<DrawContext, 'index' | 'settings'>;
}

/** Builds a diagram from the content that the element kinds drew, plus the title, notes and findings. */
export function toDiagram(
  content: DiagramSources,
  design: Pick<Design, 'title' | 'look'>,
  notes: readonly DiagramNote[],
  findings: readonly Finding[],
): Diagram {
  const { index, settings } = content.context;
  return lazyObject<Diagram>({
    name: () => content.name,
    title: () => design.title,
    look: () => lookChoiceOf(design),
    direction: () => content.direction,
    titles: () => settings.titles,
    lines: () => settings.lines,
    frames: () => settings.frames,
    placement: () => ({
      ...settings,
      containers: new Map(
        (settings.grid === undefined ? [] : index.elements).map(({ id }) => [
          id,
          ancestorsOf(index, id).flatMap((one) => [one.id, ...(one.frameId === undefined ? [] : [one.frameId])]),
        ]),
      ),
    }),
    groups: () => content.docs.groups,
    boxes: () => content.docs.boxes,
    arrows: () => content.docs.arrows,
    status: () =>
      findings.length === 0
        ? content.status
        : withWorstFindings(content.status, placeFindings(findings, index, content.docs.drawn)),
    cards: () => {
      const placed = findings.length === 0 ? new Map() : placeFindings(findings, index, elementsIn(content.cards));
      return markFootnotes(
        { ...content.cards, findings: placed, grid: settings.grid, clients: settings.clients ?? 'automatic' },
        notes,
      );
    },
    notes: () => notes,
    types: () => Object.fromEntries(index.elements.map(({ id, type }) => [id, type])),
  });
}

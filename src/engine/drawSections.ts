import { lookChoiceOf } from '#core/model/look.ts';
import { createKeyedCache } from '#core/keyedCache.ts';
import { lazyObject, memoize, once } from '#core/lazy.ts';
import { ownerOf, type Appearance } from '#core/model/appearance.ts';
import type { Position, View } from '#core/model/design.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { settingsOf } from '#core/model/views.ts';
import type { Finding } from '#core/rules/rule.ts';
import { addRelations } from '#diagram/cards/addRelations.ts';
import { joinCards, withoutShared } from '#diagram/cards/joinCards.ts';
import { linkIdOf, type ResolvedCards } from '#diagram/model/cardDiagram.ts';
import type { Diagram, DiagramNote } from '#diagram/model/diagram.ts';
import { asOneSection, type DiagramSection, type SectionedDiagram } from '#diagram/model/sections.ts';
import type { Kind } from '#kinds/contract/kind.ts';
import type { Analysis, GroupAnalysis } from './analysis.ts';
import { numberNotes } from './collectNotes.ts';
import { docsViewOf, indexesOf, type DocsView } from './docsView.ts';
import { drawContent, type DiagramContent } from './drawContent.ts';
import { drawContext, toDiagram, type DiagramSources } from './drawDiagram.ts';
import { drawPart, emptyPart } from './drawPart.ts';
import { coloredTypes, seriesColors, type SeriesColors } from './seriesColors.ts';
import type { ElementId } from '#core/model/element.ts';

/** Draws designs from the contents of their independent groups, which are reused across edits. */
export interface Drawer {
  /** Draws the whole design as one diagram. */
  draw(analysis: Analysis, findings: readonly Finding[], view: View): Diagram;
  /** One section per group. Groups that show the same shared element, such as a network or rack, are joined into one section. So is a view's selection. */
  drawSections(analysis: Analysis, view: View): SectionedDiagram;
  /** What the kinds draw for the group of an element. */
  partsAround(analysis: Analysis, view: View, id: ElementId): DiagramContent['parts'];
}

export function createDrawer(kinds: readonly Kind[]): Drawer {
  const types = coloredTypes(kinds);
  const coloredIn = memoize((index: DesignIndex) => types.flatMap((type) => index.all(type).map(({ id }) => id)));
  const contents = createKeyedCache<GroupAnalysis, DiagramContent>();
  const sections = createKeyedCache<DiagramContent, DiagramSection>();

  const drawGroups = perView((analysis, view): DrawnGroups => {
    const { design, groups } = analysis;
    const { positions, appearance, grid: _grid, ...settings } = settingsOf(view);
    const docsView = docsViewOf(kinds, view, indexesOf(analysis), lookChoiceOf(design));
    const settingsKey = JSON.stringify([settings, docsView, design.imported && Object.keys(design.waivers)]);
    // A group's content outlasts the design, and would keep it in memory.
    const record = { waivers: design.waivers, ...(design.imported && { imported: design.imported }) };
    const colors = seriesColors(
      types,
      groups.map((group) => group.index),
    );
    // Pass a group only its own positions, appearance and colors, so that changes to other groups do not redraw it.
    const contentOf = (group: GroupAnalysis): DiagramContent => {
      const placed = positions && positionsIn(positions)(group.index);
      const [styled, colored] = [appearance && appearanceIn(appearance)(group.index), coloredIn(group.index)];
      return contents(group, [settingsKey, placed?.key, styled?.key, ...colored.map((id) => colors.get(id))], () => {
        const ownColors = new Map(colored.map((id) => [id, colors.get(id) ?? 0]));
        const ownSettings = {
          ...settings,
          ...(placed?.key && { positions: placed.own }),
          ...(styled?.key && { appearance: styled.own }),
        };
        return drawContent(kinds, drawContext(group.view, ownSettings, ownColors), docsView, record);
      });
    };
    const [shared, own] = [contentOf(groups[0]), groups.slice(1).map(contentOf)];
    const ownNotes = own.flatMap(({ notes }) => notes.filter(({ element }) => !groups[0].index.get(element.id)));
    const notes = numberNotes(design, [...shared.notes, ...ownNotes]);
    const cards = once(() => {
      const arrows = new Map([shared, ...own].flatMap((content) => content.arrows).map((one) => [linkIdOf(one), one]));
      const hidden = new Set(own.flatMap(({ concealed }) => [...concealed.endIds]));
      return addRelations(
        joinContents(shared, own),
        [...arrows.values()].filter(({ from, to }) => !hidden.has(from) && !hidden.has(to)),
        (id) => analysis.groupOf(id).index,
      );
    });
    return { shared, own, colors, docsView, notes, cards };
  });

  const draw: Drawer['draw'] = (analysis, findings, view) => {
    const { design } = analysis;
    const { colors, docsView, notes, cards } = drawGroups(analysis, view);
    // The docs style is drawn without the group cache: its single Graphviz layout takes far longer than drawing the whole design.
    const whole = once(() => drawContent(kinds, drawContext(analysis.view, view, colors), docsView));
    const content = lazyObject<DiagramSources>({
      context: () => ({ index: analysis.index, settings: view }),
      name: () => whole().name,
      direction: () => docsView.direction,
      status: () => whole().status,
      docs: () => whole().docs,
      cards,
    });
    return toDiagram(content, design, notes, findings);
  };

  const drawSections = perView((analysis, view): SectionedDiagram => {
    if (view.selection) {
      const whole = draw(analysis, [], view);
      return asOneSection(drawPart(whole, analysis.index, view.selection) ?? emptyPart(whole), analysis.index);
    }
    const { shared, own, notes } = drawGroups(analysis, view);
    // A row can put boxes of different groups side by side.
    const hasRows = view.grid !== undefined || Object.values(view.positions ?? {}).some(({ row }) => row !== undefined);
    if (shared.hasVisibleParts || hasRows) return asOneSection(draw(analysis, [], view), analysis.index);
    const marked = groupBy(notes, ({ cardAnchorId: id }) => (id === undefined ? undefined : analysis.groupOf(id)));
    const byGroup = new Map(
      analysis.groups.map((group, at) => {
        const content = own[at - 1] ?? shared;
        const ownNotes: readonly DiagramNote[] = marked.get(group) ?? [];
        const numbers = ownNotes.map(({ number }) => number);
        return [group, sections(content, numbers, () => toSection(content, ownNotes))];
      }),
    );
    const empty = toSection(shared, []);
    return {
      title: analysis.design.title,
      look: lookChoiceOf(analysis.design),
      notes,
      sections: [...byGroup.values()],
      sectionOf: (id) => byGroup.get(analysis.groupOf(id)) ?? empty,
    };
  });
  const partsAround: Drawer['partsAround'] = (analysis, view, id) => {
    const { shared, own } = drawGroups(analysis, view);
    return (own[analysis.groups.indexOf(analysis.groupOf(id)) - 1] ?? shared).parts;
  };
  return { draw, drawSections, partsAround };
}

/** Caches a result for each pair of an analysis and a view. */
function perView<T extends object>(compute: (analysis: Analysis, view: View) => T): typeof compute {
  const cache = memoize((analysis: Analysis) => memoize((view: View) => compute(analysis, view)));
  return (analysis, view) => cache(analysis)(view);
}

interface DrawnGroups {
  readonly shared: DiagramContent;
  /** The content of each group, in order, except the first group, which holds the shared elements. */
  readonly own: readonly DiagramContent[];
  readonly colors: SeriesColors;
  readonly docsView: DocsView;
  readonly notes: readonly DiagramNote[];
  cards(): ResolvedCards;
}

function joinContents(shared: DiagramContent, own: readonly DiagramContent[]): ResolvedCards {
  const groups = own.map(({ cards, context: { index } }) =>
    withoutShared(cards, (id) => index.catalog.get(index.get(ownerOf(id))?.type ?? '')?.isShared === true),
  );
  const shown = new Set([
    ...groups.flatMap(({ sharedIds }) => sharedIds),
    ...own.flatMap(({ concealed }) => concealed.occupiedIds),
  ]);
  return joinCards(shared.cardsBeside(shown), groups);
}

function toSection(content: DiagramContent, notes: readonly DiagramNote[]): DiagramSection {
  return { diagram: toDiagram(content, { title: '' }, notes, []), index: content.context.index };
}

/** The entries of a record that belong to the elements of an index. The key is undefined if there are none. */
function entriesIn<T>(
  all: Readonly<Record<string, T>>,
): (index: DesignIndex) => { key: string | undefined; own: typeof all } {
  const byOwner = groupBy(Object.entries(all), ([key]) => ownerOf(key));
  return memoize((index: DesignIndex) => {
    const own = index.elements.flatMap(({ id }) => byOwner.get(id) ?? []);
    return { key: own.length === 0 ? undefined : JSON.stringify(own), own: Object.fromEntries(own) };
  });
}

const positionsIn = memoize(entriesIn<Position>);
const appearanceIn = memoize(entriesIn<Appearance>);

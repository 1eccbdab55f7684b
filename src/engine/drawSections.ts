import { createKeyedCache } from '../core/keyedCache.ts';
import { memoize } from '../core/lazy.ts';
import type { ViewSettings } from '../core/model/design.ts';
import type { DesignIndex } from '../core/model/designIndex.ts';
import { groupBy } from '../core/model/groupBy.ts';
import type { DiagramNote } from '../diagram/model/diagram.ts';
import { asOneSection, type DiagramSection, type SectionedDiagram } from '../diagram/model/sections.ts';
import type { Kind } from '../kinds/contract/kind.ts';
import type { Analysis, GroupAnalysis } from './analysis.ts';
import { numberNotes } from './collectNotes.ts';
import { drawContent, type DiagramContent } from './drawContent.ts';
import { drawContext, drawDiagram, toDiagram } from './drawDiagram.ts';
import { coloredTypes, seriesColors } from './seriesColors.ts';

type Positions = NonNullable<ViewSettings['positions']>;

/**
 * Creates the function that draws a design as one section for each independent group, and reuses the sections of unchanged
 * groups. A shared element that is shown, such as a network or a rack, makes the whole design one section.
 */
export function createSectionDrawer(kinds: readonly Kind[]): (analysis: Analysis) => SectionedDiagram {
  const types = coloredTypes(kinds);
  const coloredIn = memoize((index: DesignIndex) => types.flatMap((type) => index.all(type).map(({ id }) => id)));
  const contents = createKeyedCache<GroupAnalysis, DiagramContent>();
  const sections = createKeyedCache<DiagramContent, DiagramSection>();

  return memoize((analysis: Analysis): SectionedDiagram => {
    const { design, groups } = analysis;
    const { positions, memberLayouts: _memberLayouts, ...settings } = design.view;
    const settingsKey = JSON.stringify(settings);
    const colors = seriesColors(
      types,
      groups.map((group) => group.index),
    );
    // A group gets only its own positions and colors, so that changes to the others do not affect it.
    const contentOf = (group: GroupAnalysis): DiagramContent => {
      const placed = positions && positionsIn(positions)(group.index);
      const colored = coloredIn(group.index);
      return contents(group, [settingsKey, placed?.key, ...colored.map((id) => colors.get(id))], () => {
        const ownColors = new Map(colored.map((id) => [id, colors.get(id) ?? 0]));
        const ownSettings = placed?.key === undefined ? settings : { ...settings, positions: placed.positions };
        return drawContent(kinds, drawContext(group.view, ownSettings, ownColors));
      });
    };
    const shared = contentOf(groups[0]);
    if (shared.hasVisibleParts) {
      return asOneSection(drawDiagram(kinds, analysis.view, design, []), analysis.index);
    }

    const drawn = groups.map((group) => ({ group, content: contentOf(group) }));
    const notes = numberNotes(
      design,
      drawn.flatMap(({ content }) => content.notes),
    );
    const marked = groupBy(notes, ({ cardAnchorId: id }) => (id === undefined ? undefined : analysis.groupOf(id)));
    const byGroup = new Map<GroupAnalysis, DiagramSection>();
    for (const { group, content } of drawn) {
      const own: readonly DiagramNote[] = marked.get(group) ?? [];
      const numbers = own.map(({ number }) => number);
      byGroup.set(
        group,
        sections(content, numbers, () => toSection(content, own)),
      );
    }
    const empty = toSection(shared, []);
    return {
      title: design.title,
      notes,
      sections: [...byGroup.values()],
      sectionOf: (id) => byGroup.get(analysis.groupOf(id)) ?? empty,
    };
  });
}

function toSection(content: DiagramContent, notes: readonly DiagramNote[]): DiagramSection {
  return { diagram: toDiagram(content, '', notes, []), index: content.context.index };
}

/** The positions of the elements in an index. The key is undefined if there are none. */
const positionsIn = memoize((all: Positions) =>
  memoize((index: DesignIndex): { readonly key: string | undefined; readonly positions: Positions } => {
    const own = index.elements.flatMap(({ id }) => {
      const position = Object.hasOwn(all, id) ? all[id] : undefined;
      return position ? [[id, position] as const] : [];
    });
    return { key: own.length === 0 ? undefined : JSON.stringify(own), positions: Object.fromEntries(own) };
  }),
);

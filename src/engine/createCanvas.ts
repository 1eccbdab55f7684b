import { memoize } from '../core/lazy.ts';
import type { Design, ViewSettings } from '../core/model/design.ts';
import type { DesignIndex } from '../core/model/designIndex.ts';
import { arrangeCanvas } from '../diagram/canvas/arrangeCanvas.ts';
import { arrangeSection } from '../diagram/canvas/arrangeSection.ts';
import type { CanvasPart } from '../diagram/canvas/canvasPart.ts';
import type { CanvasSection, CanvasTree } from '../diagram/canvas/canvasTree.ts';
import type { Kind } from '../kinds/contract/kind.ts';
import type { Analyze, GroupAnalysis } from './analysis.ts';

const NO_LAYOUTS: NonNullable<ViewSettings['memberLayouts']> = {};

/** Creates the cache of canvas trees. After an edit, only the sections of the changed groups are arranged again. */
export function createCanvas(kinds: readonly Kind[], analyze: Analyze): (design: Design) => CanvasTree {
  const sharedParts = (index: DesignIndex): readonly CanvasPart[] =>
    kinds.flatMap((kind) => kind.edits.sharedCanvas?.(index) ?? []);
  // The member layouts are the only view setting that a section depends on.
  const sectionsFor = memoize((_layouts: typeof NO_LAYOUTS) => new WeakMap<GroupAnalysis, CanvasSection>());
  return memoize((design: Design) => {
    const analysis = analyze(design);
    const known = sectionsFor(design.view.memberLayouts ?? NO_LAYOUTS);
    const sectionOf = (group: GroupAnalysis): CanvasSection => {
      let section = known.get(group);
      if (!section) {
        const { index } = group;
        const parts = [...sharedParts(index), ...kinds.flatMap((kind) => kind.edits.canvas?.(index) ?? [])];
        known.set(group, (section = arrangeSection(index, parts, design.view)));
      }
      return section;
    };
    return arrangeCanvas(analysis.index, sharedParts(analysis.index), {
      sections: analysis.groups.map(sectionOf),
      sectionOf: (id) => sectionOf(analysis.groupOf(id)),
    });
  });
}

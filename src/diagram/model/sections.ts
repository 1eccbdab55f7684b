import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import type { Diagram } from './diagram.ts';

/** A part of a diagram that shares nothing with the other parts. It stays the same object while it is unchanged. */
export interface DiagramSection {
  /** The section's diagram. It has no title or findings, and only the notes that have a footnote mark in this section. */
  readonly diagram: Diagram;
  /** Covers at least the elements of the section. */
  readonly index: DesignIndex;
}

/** A design's diagram split into sections, so that an edit redraws only the affected section. */
export interface SectionedDiagram extends Pick<Diagram, 'title' | 'notes' | 'look'> {
  readonly sections: readonly DiagramSection[];
  /** The only section that can show an element. */
  sectionOf(elementId: ElementId): DiagramSection;
}

export function asOneSection(diagram: Diagram, index: DesignIndex): SectionedDiagram {
  const [section, { title, notes, look }] = [{ diagram, index }, diagram];
  return { title, notes, look, sections: [section], sectionOf: () => section };
}

import type { Design } from '#core/model/design.ts';
import { SECTION_PLACES, type OwnSection, type SectionPlace } from '#core/model/documentSettings.ts';
import type { ElementCatalog } from '#core/model/element.ts';
import type { Document, Section } from '#formats/document.ts';
import { parseProse } from '#formats/parseProse.ts';
import { oneLine } from '#formats/plainText.ts';
import { withoutSecrets } from '#secrets/designSecrets.ts';

/** The part of a document that Quorate writes. */
export interface Chapters extends Omit<Document, 'cover' | 'sections'> {
  readonly sections: readonly (Section & { readonly place: SectionPlace })[];
  /** For the author. They are not printed. */
  readonly warnings: readonly string[];
}

export type DesignDocument = Document & Pick<Chapters, 'warnings'>;

/** Quorate's sections and the author's, in the order of the document. */
export function sectionOrder(own: readonly OwnSection[] = []): (SectionPlace | OwnSection)[] {
  const after = (place?: SectionPlace): OwnSection[] => own.filter((one) => one.after === place);
  return [...after(), ...SECTION_PLACES.flatMap((place) => [place, ...after(place)])];
}

/** The own sections of an order, each with the place that it has there. */
export function ownSectionsIn(order: readonly (SectionPlace | OwnSection)[]): OwnSection[] {
  return order.flatMap((one, at) => {
    if (typeof one === 'string') return [];
    const after = order.slice(0, at).findLast((other) => typeof other === 'string');
    return { title: one.title, text: one.text, ...(after && { after }) };
  });
}

export function titleOfOwn({ title }: OwnSection): string {
  return oneLine(title) || 'Notes';
}

/** Adds the cover and the author's sections. That is quick enough for each key that is typed. */
export function withOwnText(chapters: Chapters, design: Design, catalog: ElementCatalog, date: string): DesignDocument {
  const { customer, author, revision, ownSections } = withoutSecrets(design, catalog).document ?? {};
  const sections = sectionOrder(ownSections)
    .flatMap((one): readonly Section[] =>
      typeof one === 'string'
        ? chapters.sections.filter(({ place }) => place === one)
        : [{ title: titleOfOwn(one), blocks: parseProse(one.text) }],
    )
    .filter(({ blocks }) => blocks.length > 0);
  const subtitle = 'Design document';
  return { ...chapters, cover: { subtitle, customer, author, revision, date }, sections };
}

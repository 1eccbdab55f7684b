import { PAPER_SIZES, type PaperSize } from '#core/model/documentSettings.ts';
import { typefaceOf, type Typeface } from './fonts.ts';

/** A document, independent of the output format. */
export interface Document {
  readonly title: string;
  readonly paper: PaperSize;
  /** Default: `USUAL_PAGE_LOOK`. */
  readonly look?: PageLook;
  /** Present if the first page is a cover, which also lists the contents. */
  readonly cover?: Cover;
  readonly sections: readonly Section[];
}

/** The font of HTML and Word, and their colors as #rrggbb. */
export interface PageLook {
  readonly font: Typeface;
  /** Headings, and minor text. */
  readonly accent: string;
  readonly muted: string;
  /** The lines of a table, and the fill of its first row. */
  readonly rule: string;
  readonly header: string;
}

export const USUAL_PAGE_LOOK: PageLook = {
  font: typefaceOf('Arial'),
  accent: '#1F3A5F',
  muted: '#555555',
  rule: '#B4BCC6',
  header: '#E8EDF3',
};

export type Page = Pick<Document, 'paper' | 'look'>;

export interface Cover {
  readonly subtitle: string;
  readonly customer?: string | undefined;
  readonly author?: string | undefined;
  readonly revision?: string | undefined;
  /** As YYYY-MM-DD. */
  readonly date: string;
}

/** The margin on each side of a page, in millimeters. */
export const PAGE_MARGIN = 20;

/** The size of a page within its margins, in millimeters. */
export function textAreaOf(paper: PaperSize): { readonly width: number; readonly height: number } {
  const { width, height } = PAPER_SIZES[paper];
  return { width: width - 2 * PAGE_MARGIN, height: height - 2 * PAGE_MARGIN };
}

/** A part of a report, independent of the output format. Texts have no markup, except as spans. */
export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
  /** True if the section starts a new page when printed. */
  readonly startsPage?: boolean;
}

export type Block =
  | { readonly type: 'heading'; readonly text: string }
  | ({ readonly type: 'paragraph' } & Passage)
  | ListBlock
  /** The first row is the header. The printers number the tables that have a caption. */
  | { readonly type: 'table'; readonly rows: readonly (readonly string[])[]; readonly caption?: string }
  | FigureBlock
  | StackedBar;

/** Text that may have line breaks. `lead` is set in bold before it, with a space between. */
export interface Passage {
  readonly lead?: string | undefined;
  readonly text: string;
  /** The same text with its markup, if it has any. */
  readonly spans?: readonly Span[];
}

/** Text that is clean to print, a line break, or markup within a line. */
export type Span =
  | string
  | { readonly type: 'strong' | 'em'; readonly spans: readonly Span[] }
  | { readonly type: 'link'; readonly url: string; readonly spans: readonly Span[] };

export function textOf(spans: readonly Span[]): string {
  return spans.map((span) => (typeof span === 'string' ? span : textOf(span.spans))).join('');
}

export interface ListBlock {
  readonly type: 'list';
  readonly items: readonly (Passage & { readonly lists?: readonly ListBlock[] })[];
  /** The number of the first item. Without it, the items have bullets. */
  readonly start?: number;
}

/** A diagram that Quorate has drawn. The printers number the figures, and print each at its size. */
export interface FigureBlock {
  readonly type: 'figure';
  readonly svg: string;
  /** In CSS pixels. A figure fits the text area, with room for its caption. */
  readonly width: number;
  readonly height: number;
  /** The alternative text. */
  readonly description: string;
  readonly caption: string;
}

export interface StackedBar {
  readonly type: 'bar';
  readonly parts: readonly { readonly label: string; readonly value: number; readonly color: string }[];
}

export function paragraph(text: string): Block {
  return { type: 'paragraph', text };
}

/** A table block, or no block if there are no rows. */
export function table(header: readonly string[], rows: readonly (readonly string[])[], caption?: string): Block[] {
  return rows.length === 0
    ? []
    : [{ type: 'table', rows: [header, ...rows], ...(caption !== undefined && { caption }) }];
}

/** A bulleted list, or no block if there are no items. */
export function list(items: readonly Passage[]): Block[] {
  return items.length === 0 ? [] : [{ type: 'list', items }];
}

import { z } from '../schema.ts';
import { MAX_NAME_LENGTH } from './nameLength.ts';

/** The sections of the design document, in order, with their titles. */
export const DOCUMENT_SECTIONS = {
  summary: 'Summary',
  design: 'How it works',
  failures: 'What happens when something fails',
  requirements: 'What to provide',
  risks: 'Risks and assumptions',
  appendix: 'Appendix: all failures',
} as const;
export type DocumentSection = keyof typeof DOCUMENT_SECTIONS;
export const SECTION_IDS = Object.keys(DOCUMENT_SECTIONS) as [DocumentSection, ...DocumentSection[]];

/** What an own section can follow. The chapter on options is printed if further designs are given. */
export const SECTION_PLACES = [
  'summary',
  'options',
  'design',
  'failures',
  'requirements',
  'risks',
  'appendix',
] as const;
export type SectionPlace = (typeof SECTION_PLACES)[number];

export const MAX_OPTIONS = 3;
export const MAX_OWN_SECTIONS = 20;
export const MAX_OWN_TEXT_LENGTH = 20_000;

/** A section that the author has written. */
export interface OwnSection {
  readonly title: string;
  /** In Markdown. */
  readonly text: string;
  /** Default: it comes before the summary. */
  readonly after?: SectionPlace;
}

/** A warning or an info that the document leaves out. */
export interface OmittedFinding {
  readonly ruleId: string;
  readonly elementId: string;
}

/** The paper sizes, in millimeters. */
export const PAPER_SIZES = {
  a4: { label: 'A4', width: 210, height: 297 },
  letter: { label: 'US Letter', width: 215.9, height: 279.4 },
} as const;
export type PaperSize = keyof typeof PAPER_SIZES;

/** What the author has chosen for the design document. */
export interface DocumentSettings {
  readonly customer?: string;
  readonly author?: string;
  readonly revision?: string;
  /** Default: A4. */
  readonly paper?: PaperSize;
  /** Default: all but the appendix. */
  readonly sections?: readonly DocumentSection[];
  readonly ownSections?: readonly OwnSection[];
  readonly omittedFindings?: readonly OmittedFinding[];
}

const name = z.string().max(MAX_NAME_LENGTH);
const line = name.exactOptional();

export const documentSettingsSchema = z.strictObject({
  customer: line,
  author: line,
  revision: line,
  paper: z.enum(['a4', 'letter']).exactOptional(),
  sections: z.array(z.enum(SECTION_IDS)).max(SECTION_IDS.length).exactOptional(),
  ownSections: z
    .array(
      z.strictObject({
        title: name,
        text: z.string().max(MAX_OWN_TEXT_LENGTH),
        after: z.enum(SECTION_PLACES).exactOptional(),
      }),
    )
    .max(MAX_OWN_SECTIONS)
    .exactOptional(),
  omittedFindings: z.array(z.strictObject({ ruleId: name, elementId: name })).exactOptional(),
});

/** The chosen sections, in the order of the document. */
export function sectionsOf({ sections }: DocumentSettings = {}): readonly DocumentSection[] {
  return SECTION_IDS.filter((id) => sections?.includes(id) ?? id !== 'appendix');
}

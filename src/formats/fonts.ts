/** What is known of a font by its name. No font file is read, and a machine that lacks the font takes the next of `family`. */
export interface Typeface {
  readonly name: string;
  /** The value of `font-family` in SVG and CSS. */
  readonly family: string;
  /** A font that is at least as wide, and whose widths the WebAssembly build of Graphviz knows. */
  readonly measuredAs: string;
  /** How much wider than Helvetica its text is at most, on average. */
  readonly stretch: number;
}

const SANS = 'Helvetica,Arial,sans-serif';
const SERIF = 'Times,serif';

const SORTS: readonly (readonly [names: RegExp, fallback: string, measuredAs: string, stretch: number])[] = [
  [/mono|courier|consol|code\b|menlo/i, 'Courier,monospace', 'Courier', 1.3],
  [/verdana|dejavu sans|vera sans|lucida|montserrat|poppins/i, SANS, 'Verdana', 1.15],
  [/^(times|tinos|liberation serif)/i, SERIF, 'Times-Roman', 1],
  [/(?<!sans.)serif|georgia|garamond|cambria|palatino|baskerville|bookman/i, SERIF, 'Georgia', 1],
  [/^(helvetica|arial|arimo|liberation sans)$/i, SANS, 'Helvetica', 1],
];

/** The fonts that most machines have, or have a substitute for. */
export const COMMON_FONTS = [
  'Helvetica',
  'Arial',
  'Calibri',
  'Segoe UI',
  'Open Sans',
  'Roboto',
  'Verdana',
  'DejaVu Sans',
  'Times',
  'Georgia',
  'Courier',
] as const;

/** `name` must match `FONT_NAME`. */
export function typefaceOf(name: string): Typeface {
  const [, fallback = SANS, measuredAs = 'Open Sans', stretch = 1.04] = SORTS.find(([names]) => names.test(name)) ?? [];
  return { name, family: fallback.startsWith(`${name},`) ? fallback : `'${name}',${fallback}`, measuredAs, stretch };
}

/** The name under which Windows and macOS have the font. */
export function officeName({ name }: Typeface): string {
  return name === 'Times' ? 'Times New Roman' : name === 'Courier' ? 'Courier New' : name;
}

export const HELVETICA = typefaceOf('Helvetica');

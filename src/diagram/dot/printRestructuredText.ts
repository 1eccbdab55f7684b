/** A DOT graph as a reStructuredText block for Sphinx. */
export function printRestructuredText(dot: string, title: string): string {
  const body = dot
    .trimEnd()
    .split('\n')
    .map((line) => (line === '' ? '' : `   ${line}`));
  return [printGraphvizDirective({ alt: title, caption: title }), '', ...body, ''].join('\n');
}

/**
 * The directive of sphinx.ext.graphviz with its options. `file` must be a plain file name. Sphinx parses the caption as inline markup, and copies
 * the alternative text into an HTML attribute without escaping it.
 */
export function printGraphvizDirective(options: {
  readonly file?: string;
  readonly alt: string;
  readonly caption: string;
}): string {
  const alt = oneLine(options.alt).replace(/["<>]|&(?=[#\w]+;)/g, (mark) => LOOKALIKES[mark] ?? '');
  const caption = escapeRest(oneLine(options.caption));
  return [
    `.. graphviz::${options.file === undefined ? '' : ` ${options.file}`}`,
    ...(alt === '' ? [] : [`   :alt: ${alt}`]),
    ...(caption === '' ? [] : [`   :caption: ${caption}`]),
  ].join('\n');
}

const LOOKALIKES: Readonly<Record<string, string>> = { '"': '”', '<': '‹', '>': '›', '&': '& ' };

/** An image with its caption. `file` must be a plain file name. */
export function printFigureDirective({
  file,
  alt,
  caption,
}: Readonly<Record<'file' | 'alt' | 'caption', string>>): string {
  const paragraph = oneLine(caption) === '' ? '' : `\n\n   ${escapeRestLine(caption)}`;
  return `.. figure:: ${file}\n   :alt: ${oneLine(alt)}${paragraph}`;
}

export function printRestHeading(text: string, mark: '=' | '-'): string {
  const title = escapeRestLine(text);
  // The line must be as wide as the title, in which some characters take two columns.
  const width = [...title].reduce((sum, one) => sum + (one < '\u1100' ? 1 : 2), 0);
  return `${title}\n${mark.repeat(Math.max(4, width))}`;
}

/** Escapes a whole line. An escaped space, which is not shown, keeps it from starting a list, a table or a directive. */
function escapeRestLine(text: string): string {
  const line = escapeRest(oneLine(text));
  return /^[\p{L}\p{N}]+(?: |$)/u.test(line) ? line : `\\ ${line}`;
}

/** A Markdown image reference (CommonMark 6.4). `file` must be a plain file name. */
export function printMarkdownImage(file: string, title: string): string {
  const words = oneLine(title).replace(/[\\[\]*_`<>!&#|~]/g, '\\$&');
  return `![${words}](${file})\n`;
}

/**
 * A DOT graph as an AsciiDoc block, which Asciidoctor Diagram renders to `<name>.svg`. `name` must be a plain file name. No DOT
 * line can equal the closing delimiter, because newlines in labels are escaped.
 */
export function printAsciidoc(dot: string, name: string, title: string): string {
  const words = oneLine(title);
  const alt = words === '' ? '' : `,alt="${escapeAsciidoc(words)}"`;
  return [`[graphviz,target="${name}",format="svg"${alt}]`, '----', dot.trimEnd(), '----', ''].join('\n');
}

/**
 * Escapes quotes and references such as `{author}` for a quoted attribute. A backslash before them or at the end would break the escaping, so it is
 * removed.
 */
function escapeAsciidoc(text: string): string {
  return text
    .replace(/\\+$/, '')
    .replace(/\\*"/g, '\\"')
    .replace(/\\*\{(?=[\p{L}\p{N}_][\p{L}\p{N}_-]*\}|(?:set|counter2?):)/gu, '\\{');
}

function escapeRest(text: string): string {
  return text.replace(/[\\*`|_@]|:(?=\S)/g, '\\$&');
}

function oneLine(text: string): string {
  return text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
}

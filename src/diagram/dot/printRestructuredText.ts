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

/** A section title. A backslash keeps its first character from starting a list, a table or a directive. */
export function printRestHeading(text: string, mark: '=' | '-'): string {
  const title = escapeRest(oneLine(text))
    .replace(/^[^\p{L}\p{N}\\]/u, '\\$&')
    .replace(/^(\w+)([.)])/, '$1\\$2');
  // The line must be as wide as the title, in which some characters take two columns.
  const width = [...title].reduce((sum, one) => sum + (one < '\u1100' ? 1 : 2), 0);
  // A title of backslashes alone would be taken for a line.
  return `${/^\\*$/.test(title) ? `\\ ${title}` : title}\n${mark.repeat(Math.max(4, width + (title.startsWith('\\') ? 2 : 0)))}`;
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

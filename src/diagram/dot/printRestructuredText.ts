import { oneLine } from '#formats/plainText.ts';
import { escapeRest } from '#formats/restructuredText.ts';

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

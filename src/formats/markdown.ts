import { oneLine } from './plainText.ts';

/** Escapes text for one line of Markdown (CommonMark 2.4). */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\s\u0000-\u001f\u007f]+/g, ' ').replace(/[\\`*_[\]<>#|~&]/g, '\\$&');
}

/** Escapes multi-line text as one paragraph with hard line breaks. Lines after the first begin with `indent`. */
export function escapeMarkdownLines(text: string, indent = ''): string {
  return text
    .split(/\r\n?|\n/)
    .map((line) => escapeMarkdown(line).trim())
    .filter((line) => line !== '')
    .map(escapeLineStart)
    .join(`\\\n${indent}`);
}

/** Escapes what would begin a list, underline a heading or delimit a table. */
export function escapeLineStart(line: string): string {
  return line.replace(/^[-+=:]/, '\\$&').replace(/^(\d+)([.)])/, '$1\\$2');
}

/** A Markdown image reference (CommonMark 6.4). `file` must be a plain file name. */
export function printMarkdownImage(file: string, title: string): string {
  const words = oneLine(title).replace(/[\\[\]*_`<>!&#|~]/g, '\\$&');
  return `![${words}](${file})\n`;
}

/** Python-Markdown, which MkDocs uses, ignores a backslash before these characters. Its extensions read braces as attributes. */
export function withEntities(markdown: string): string {
  return markdown.replace(/\\.|[{}]/g, (found) =>
    /^(?:\\[<&~|=:]|[{}])$/.test(found) ? `&#${found.charCodeAt(found.length - 1)};` : found,
  );
}

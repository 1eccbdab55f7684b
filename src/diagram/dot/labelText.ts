import { dotText } from '#formats/dot/dotText.ts';

/** Escapes the text of a label. An empty first line gets a blank, because it corrupts the memory of Graphviz 16. */
export function labelText(text: string): string {
  return dotText(text).replace(/^\\n/, ' \\n');
}

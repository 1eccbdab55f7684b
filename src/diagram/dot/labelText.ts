import type { DotAttributes } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';

/** Escapes the text of a label. An empty first line gets a blank, because it corrupts the memory of Graphviz 16. */
export function labelText(text: string): string {
  return dotText(text).replace(/^\\n/, ' \\n');
}

/** The usual label of a line that the author has labeled, from which the DOT import learns what the line is. The blank keeps it from being empty. */
export function originalLabelOf({
  originalLabel,
}: {
  readonly originalLabel?: readonly string[] | undefined;
}): DotAttributes {
  return originalLabel ? [['original', ` ${dotText(originalLabel.join('\n'))}`]] : [];
}

import type { DotAttributes } from '#formats/dot/dotAst.ts';
import { dotText } from '#formats/dot/dotText.ts';
import type { Link } from '../model/cardDiagram.ts';
import type { DrawnArrow } from '../model/diagram.ts';

/** Escapes the text of a label. An empty first line gets a blank, because it corrupts the memory of Graphviz 16. */
export function labelText(text: string): string {
  return dotText(text).replace(/^\\n/, ' \\n');
}

/**
 * The usual label of a line that the author has labeled, from which the DOT import learns what the line is. A name, path or address in it is not
 * in the picture, so only a label in fixed words is written. The blank keeps it from being empty.
 */
export function originalLabelOf(line: DrawnArrow | Link): DotAttributes {
  const { meaning, originalLabel } = line;
  if (!originalLabel || meaning === 'plain' || meaning === 'dependency' || meaning === 'member') return [];
  const isFixed = ('part' in line ? ['access', 'replication'] : ['vote', 'path']).includes(meaning);
  const words = isFixed ? originalLabel : meaning === 'replication' && originalLabel.length > 0 ? ['replication'] : [];
  return [['original', ` ${dotText(words.join('\n'))}`]];
}

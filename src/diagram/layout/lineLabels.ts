import { singleLine } from '../../formats/dot/dotText.ts';
import type { Card, Link } from '../model/cardDiagram.ts';
import { wrapText } from './measureText.ts';
import { FONTS, widthOf } from './typesetCard.ts';

const MAX_WIDTH = 260;

/** The link with its label broken into lines that are drawn as they are. */
export function withWrappedLabel(link: Link): Link {
  return { ...link, label: link.label.flatMap((line) => wrapText(singleLine(line), MAX_WIDTH, FONTS.detail, 3)) };
}

/** The room for a label, in steps. */
export function labelWidth(lines: readonly string[]): number {
  return Math.ceil(Math.max(0, ...lines.map((line) => widthOf(line, 'detail'))) / 8) * 8;
}

/** The name of a network and its subnet, on one line. */
export function busLabel({ title, subtitles }: Card): string {
  return wrapText(singleLine([title, ...subtitles].join(' · ')), 2 * MAX_WIDTH, FONTS.detail, 1)[0] ?? '';
}

/** The room for that label, and for the word "failed" or a finding's badge after it. */
export function busLabelWidth(network: Card): number {
  return labelWidth([busLabel(network)]) + (network.state === 'failed' ? 56 : 20);
}

import { singleLine } from '#formats/dot/dotText.ts';
import type { Card, Link, Row } from '../model/cardDiagram.ts';
import { wrapText } from '#formats/measureText.ts';
import { FONTS, widthOf } from './typesetCard.ts';

const MAX_WIDTH = 260;

/** Returns the link with its label wrapped into its final lines. */
export function withWrappedLabel(link: Link): Link {
  return {
    ...link,
    label: link.label.flatMap((line) => wrapText(singleLine(line), MAX_WIDTH, FONTS.detail, Infinity)),
  };
}

/** The label of a link that does not run straight between the rows at which it ends. */
export function detourLabelOf({ label, detourLabel, from, meaning }: Link): readonly string[] {
  if (meaning === 'replication' && label.length > 1) return [label.join(', ')];
  return label.length > 0 || detourLabel === undefined || from.rowId === undefined ? label : [singleLine(detourLabel)];
}

/** The width reserved for a label, rounded up to a multiple of 8 points. */
export function labelWidth(lines: readonly string[]): number {
  return Math.ceil(Math.max(0, ...lines.map((line) => widthOf(line, 'detail'))) / 8) * 8;
}

/** The name of a network and its subnet, on one line. */
export function busLabel({ title, subtitles }: Card): string {
  return singleLine([title, ...subtitles].join(' · '));
}

/** The width reserved for a network's label and for the word "failed" or a badge after it. */
export function busNameWidth(network: Card): number {
  return labelWidth([busLabel(network)]) + (network.state === 'failed' ? 56 : 20);
}

/** The gap before each switch on a network, and the room for its icon. */
export const BUS_SWITCH = { gap: 8, textLeft: 22 } as const;

/** The name of a switch on a network, with its state if it has failed. */
export function switchLabel({ label, state }: Row): string {
  const name = singleLine(label);
  return state.tone === 'plain' ? name : `${name} · ${state.word}`;
}

export function switchWidth(row: Row): number {
  return BUS_SWITCH.textLeft + labelWidth([switchLabel(row)]) + 4;
}

/** The room for the name of a network and the switches after it. */
export function busLabelWidth(network: Card): number {
  return network.rows.reduce((sum, row) => sum + BUS_SWITCH.gap + switchWidth(row), busNameWidth(network));
}

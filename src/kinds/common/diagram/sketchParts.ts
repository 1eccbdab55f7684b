import type { DiagramPart } from '#diagram/model/diagram.ts';
import type { DrawContext } from '#kinds/contract/kind.ts';
import { Arrow, Box, Frame } from '../model/elements/index.ts';

/** Describes the author's boxes, frames and arrows. */
export function sketchParts({ index }: DrawContext): DiagramPart[] {
  return [...index.all(Frame).map(plainFrame), ...index.all(Box).map(boxCard), ...index.all(Arrow).map(plainLink)];
}

function plainFrame({ id: elementId, name, siteId, color: tint }: Frame): DiagramPart {
  const docs = { group: 'frame' } as const;
  return { part: 'frame', elementId, role: 'plain', name, title: name, memberIds: [], siteId, tint, docs };
}

function boxCard({
  id,
  name,
  description = '',
  address = '',
  availabilityPercent,
  icon,
  color,
  order,
  siteId,
}: Box): DiagramPart {
  const subtitles = [
    ...linesOf(description),
    ...linesOf(address),
    ...(availabilityPercent === undefined ? [] : [`${availabilityPercent} % available`]),
  ];
  return { part: 'card', elementId: id, role: 'box', icon, name, title: name, subtitles, order, siteId, tint: color };
}

function plainLink({ id: elementId, name, fromId: from, toId: to, direction, line, color }: Arrow): DiagramPart {
  const look = { heads: direction, label: linesOf(name), line, tint: color };
  return { part: 'link', elementId, from, to, meaning: 'plain', ...look, docs: { label: name } };
}

function linesOf(text: string): string[] {
  return text.split(/\r?\n/).filter((line) => line.trim() !== '');
}

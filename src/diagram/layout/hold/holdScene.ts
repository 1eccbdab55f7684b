import { boundsOf, moveScene, type PlacedBus, type Rect, type Scene } from '../scene.ts';
import { fitCard } from './fitCard.ts';
import { hasSamePlaces } from './hasSamePlaces.ts';
import { holdLinks } from './holdLinks.ts';

/**
 * Puts the frames, cards and networks of a workbench scene where they are in the healthy one, and routes the lines that have changed. Undefined if
 * the two scenes have different cards or rows.
 */
export function holdScene(own: Scene, healthy: Scene): Scene | undefined {
  const [places, ownPlaces] = [placesIn(healthy), placesIn(own)];
  if (hasSamePlaces(ownPlaces, places)) return own;
  if (ownPlaces.size !== places.size || [...ownPlaces.keys()].some((key) => !places.has(key))) return undefined;
  const healthySpans = new Map(healthy.spans.map((one) => [one.span.id, one]));
  const healthyCards = new Map(healthy.cards.map((one) => [one.card.elementId, one]));
  const healthyBuses = new Map(healthy.buses.map((one) => [one.network.elementId, one]));
  const spans = own.spans.map((one) => ({
    ...(healthySpans.get(one.span.id) ?? one),
    span: one.span,
    parent: one.parent,
  }));
  const cards = own.cards.flatMap((one) => fitCard(one, healthyCards.get(one.card.elementId) ?? one) ?? []);
  const buses = own.buses.map((one) => holdBus(one, healthyBuses.get(one.network.elementId) ?? one));
  const links = cards.length === own.cards.length && holdLinks(own.links, healthy.links, { spans, cards, buses });
  return links ? { spans, cards, buses, links } : undefined;
}

/** The rectangles of the frames and cards and the names of the networks, relative to the corner of the picture. */
function placesIn(scene: Scene): ReadonlyMap<string, Rect> {
  const { x, y } = boundsOf(scene);
  const { spans, cards, buses } = moveScene(scene, -x, -y);
  return new Map([
    ...spans.map(({ span, rect }) => [`frame ${span.id}`, rect] as const),
    ...cards.map(({ card, rect }) => [`card ${card.elementId}`, rect] as const),
    ...buses.map(({ network, label }) => [`network ${network.elementId}`, { ...label, width: 0 }] as const),
  ]);
}

/** The name of a failed network is longer, and covers more of its line. */
function holdBus({ network, label: { width }, parent }: PlacedBus, { from, to, label }: PlacedBus): PlacedBus {
  const isInline = from[0] === label.x + label.width;
  return { network, parent, label: { ...label, width }, from: isInline ? [label.x + width, from[1]] : from, to };
}

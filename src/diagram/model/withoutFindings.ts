import type { Diagram } from './diagram.ts';

/** The diagram without finding badges. The legend, tooltips and description then do not mention findings either. */
export function withoutFindings(diagram: Diagram): Diagram {
  const status = new Map([...diagram.status].map(([id, { worst: _worst, ...rest }]) => [id, rest]));
  return { ...diagram, status, cards: { ...diagram.cards, findings: new Map() } };
}

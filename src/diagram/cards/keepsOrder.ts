import type { Block } from './arrangement.ts';

/**
 * The pairs of neighboring blocks of one rank whose order is fixed: machines follow the design, and so do the switches.
 * Volumes and networks go wherever they cause the fewest crossings.
 */
export function keepsOrder(blocks: readonly Block[]): (readonly [Block, Block])[] {
  const machines = blocks.filter(({ cards: [{ role }] }) => role === 'server' || role === 'storage');
  const switches = blocks.filter(({ cards: [{ role, icon }] }) => role === 'fabric' && icon === 'switch');
  return [machines, switches].flatMap((row) => row.slice(1).map((right, at) => [row[at] ?? right, right] as const));
}

import type { Pool } from './elements.ts';

export const GLUSTERD_PORT = '24007';

/** The lowest brick port in the packaged glusterd.vol. */
const FIRST_PORT = 49_152;

/** The number of additional ports if the design specifies no last port. */
const FURTHER_PORTS = 99;

/** The TCP port range of bricks. glusterd picks ports at random, so the firewall must open the whole range. */
export function brickPorts(pool: Pool | undefined): { readonly first: number; readonly last: number } {
  const first = pool?.firstPort ?? FIRST_PORT;
  return { first, last: pool?.lastPort ?? first + FURTHER_PORTS };
}

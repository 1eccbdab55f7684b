import type { DiagramLayer } from '#diagram/model/diagram.ts';

/** The diagram layers that the author can hide. */
export const layers: readonly DiagramLayer[] = [];

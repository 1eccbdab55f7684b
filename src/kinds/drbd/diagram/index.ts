import type { DiagramLayer, DiagramPart } from '../../../diagram/model/diagram.ts';
import type { ViewContext } from '../../contract/kind.ts';
import { drawReplication } from './drawReplication.ts';
import { markRoles } from './markRoles.ts';

/** Layers of the figure that the author may hide. */
export const layers: readonly DiagramLayer[] = [];

/** Draws the elements of this kind. */
export function diagram(context: ViewContext): readonly DiagramPart[] {
  return [...drawReplication(context), ...markRoles(context)];
}

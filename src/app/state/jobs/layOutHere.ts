import type { LayOut } from '#figures/layOutFigure.ts';

/** Runs Graphviz in this thread, as the command does. Most jobs do not need it, so it is loaded on demand. */
export const layOutHere: LayOut = {
  arrange: async (diagram) => (await import('#platform/layout/layoutDiagram.ts')).layoutDiagram(diagram),
  drawDot: async (dot) => (await import('#platform/layout/graphviz.ts')).drawDot(dot),
};

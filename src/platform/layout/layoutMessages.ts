import type { Result } from '#core/result.ts';
import type { GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { Layout, Rankings, LayoutGraph, Ranking } from '#diagram/layout/layout.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';

/** A request from the page to the layout worker. */
export type LayoutRequest =
  | { readonly ask: 'layout'; readonly dots: readonly string[] }
  | { readonly ask: 'place'; readonly graphs: readonly LayoutGraph[]; readonly rankings: Rankings }
  | { readonly ask: 'draw'; readonly dot: string }
  | { readonly ask: 'read'; readonly dot: string };

export type LayoutResponse =
  | { readonly ask: 'layout'; readonly rankings: readonly Result<Ranking, string>[] }
  | { readonly ask: 'place'; readonly layouts: readonly Layout[] }
  | { readonly ask: 'draw'; readonly picture: Result<GraphvizPicture, string> }
  | { readonly ask: 'read'; readonly graph: Result<DotGraph, string> };

import type { Result } from '#core/result.ts';
import type { Layout } from '#diagram/layout/layout.ts';
import type { LayoutJob } from '#diagram/layout/layoutJobs.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';

/** A request from the page to the layout worker. */
export type LayoutRequest =
  | { readonly ask: 'layout'; readonly jobs: readonly LayoutJob[] }
  | { readonly ask: 'read'; readonly dot: string };

export type LayoutResponse =
  | { readonly ask: 'layout'; readonly layouts: readonly Result<Layout, string>[] }
  | { readonly ask: 'read'; readonly graph: Result<DotGraph, string> };

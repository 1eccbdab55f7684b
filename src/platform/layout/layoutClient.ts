import { once } from '#core/lazy.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { LayoutGraph, Ranking, Rankings } from '#diagram/layout/layout.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { createLatestQueue } from '../workers/latestQueue.ts';
import { createWorkerPool, type WorkerPort } from '../workers/workerPool.ts';
import type { LayoutRequest, LayoutResponse } from './layoutMessages.ts';
import { cacheEntryOf } from '#diagram/layout/layOutGraph.ts';

/** The time limit for a layout, in milliseconds. Past it, the worker is replaced. */
export const LAYOUT_TIMEOUT_MS = 5000;

/** After this many milliseconds a layout may be hanging, so a spare worker is started. */
const SLOW_LAYOUT = 200;

const MAX_RANKINGS = 2_000;

export type LayoutPort = WorkerPort<LayoutRequest, LayoutResponse>;

/** Requests layouts from a worker. Only the latest request is answered, results are cached, and a hung worker is replaced. */
export interface LayoutClient {
  /** Warms up Graphviz before the first request. */
  prepare(): void;
  /** The rankings, if all are cached. It sends no request. */
  known(dots: readonly string[]): Rankings | undefined;
  /** Ranks graphs. On failure, the error is a message, or undefined if a newer request from the same `asker` superseded this one. */
  rank(dots: readonly string[], asker?: string): Promise<Result<Rankings, string | undefined>>;
  /** Places and routes graphs, so that `layOutGraph` finds them in its cache. It fails like `rank`. */
  place(
    graphs: readonly LayoutGraph[],
    rankings: Rankings,
    asker?: string,
  ): Promise<Result<Rankings, string | undefined>>;
  /** Parses untrusted DOT text. */
  readDot(dot: string): Promise<Result<DotGraph, string>>;
}

/** Creates a client for the workers that `spawn` starts. A spare worker is started during a slow layout. */
export function createLayoutClient(spawn: () => LayoutPort, stored?: () => Rankings): LayoutClient {
  const cache = once(() => new Map(stored?.()));
  const pool = createWorkerPool(spawn, { spareAfter: SLOW_LAYOUT });
  const queue = createLatestQueue(pool, {
    longest: LAYOUT_TIMEOUT_MS,
    tooLong: 'Diagram layout timed out.',
    crashed: 'The layout engine crashed.',
  });
  const cached = (dots: readonly string[]): Map<string, Ranking> =>
    new Map(
      dots.flatMap((dot) => {
        const ranking = cache().get(dot);
        return ranking ? [[dot, ranking]] : [];
      }),
    );
  return {
    prepare: () => pool.prepare(),
    known: (dots) => (dots.every((dot) => cache().has(dot)) ? cached(dots) : undefined),
    rank: async (dots, asker) => {
      const rankings = cached(dots);
      const missing = dots.filter((dot) => !rankings.has(dot));
      if (missing.length === 0) return succeed(rankings);
      const { answer, problem } = await queue.submit({ ask: 'layout', dots: missing }, { asker });
      if (answer?.ask !== 'layout') return fail(problem);
      if (cache().size > MAX_RANKINGS) cache().clear();
      for (const [at, dot] of missing.entries()) {
        const ranking = answer.rankings[at] ?? fail('The layout is incomplete.');
        if (!ranking.ok) return ranking;
        for (const map of [rankings, cache()]) map.set(dot, ranking.value);
      }
      return succeed(rankings);
    },
    place: async (graphs, rankings, asker) => {
      if (graphs.length === 0) return succeed(rankings);
      const { answer, problem } = await queue.submit({ ask: 'place', graphs, rankings }, { asker });
      if (answer?.ask !== 'place') return fail(problem);
      for (const [at, graph] of graphs.entries()) cacheEntryOf(graph).layout ??= answer.layouts[at];
      return succeed(rankings);
    },
    readDot: async (dot) => {
      const { answer, problem } = await queue.submit({ ask: 'read', dot });
      return answer?.ask === 'read' ? answer.graph : fail(problem ?? 'The layout engine did not respond.');
    },
  };
}

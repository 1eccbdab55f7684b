import { once } from '#core/lazy.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import type { GraphvizPicture } from '#diagram/drawing/readGraphviz.ts';
import type { LayoutGraph, Ranking, Rankings } from '#diagram/layout/layout.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { createLatestQueue } from '../workers/latestQueue.ts';
import { createWorkerPool, type WorkerPort } from '../workers/workerPool.ts';
import type { LayoutRequest, LayoutResponse } from './layoutMessages.ts';
import { cacheEntryOf } from '#diagram/layout/layOutGraph.ts';

/** The time limit for a layout, in milliseconds. Past it, the worker is replaced. */
export const LAYOUT_TIMEOUT_MS = 5000;

/** The time limit for downloading and compiling Graphviz, which is not counted as part of the first layout. */
const START_TIMEOUT_MS = 60_000;

/** After this many milliseconds a layout may be hanging, so a spare worker is started. */
const SLOW_LAYOUT = 200;

const MAX_RANKINGS = 2_000;

/** The latest pictures are kept up to this total length of their DOT. */
const MAX_DRAWN_LENGTH = 500_000;

export type LayoutPort = WorkerPort<LayoutRequest, LayoutResponse, 'started'>;

/** Requests layouts from a worker. Only the latest request is answered, results are cached, and a hung worker is replaced. */
export interface LayoutClient {
  /** Warms up Graphviz before the first request. */
  prepare(): void;
  /** Whether a request waits for Graphviz to be downloaded and compiled. */
  isStarting(): boolean;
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
  /** The picture of a graph, if it was drawn recently. It sends no request. */
  drawn(dot: string): GraphvizPicture | undefined;
  /** Lets Graphviz draw a graph. It fails like `rank`. */
  draw(dot: string, asker?: string): Promise<Result<GraphvizPicture, string | undefined>>;
  /** Parses untrusted DOT text. */
  readDot(dot: string): Promise<Result<DotGraph, string>>;
}

/** Creates a client for the workers that `spawn` starts. A spare worker is started during a slow layout. */
export function createLayoutClient(spawn: () => LayoutPort, stored?: () => Rankings): LayoutClient {
  const cache = once(() => new Map(stored?.()));
  const pictures = new Map<string, GraphvizPicture>();
  const pool = createWorkerPool(spawn, { spareAfter: SLOW_LAYOUT });
  const queue = createLatestQueue(pool, {
    longest: LAYOUT_TIMEOUT_MS,
    longestStart: START_TIMEOUT_MS,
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
    isStarting: () => queue.isStarting(),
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
    drawn: (dot) => pictures.get(dot),
    draw: async (dot, asker) => {
      const known = pictures.get(dot);
      if (known) return succeed(known);
      const { answer, problem } = await queue.submit({ ask: 'draw', dot }, { asker });
      if (answer?.ask !== 'draw') return fail(problem);
      let length = dot.length;
      for (const old of [...pictures.keys()].toReversed())
        if ((length += old.length) > MAX_DRAWN_LENGTH) pictures.delete(old);
      if (answer.picture.ok) pictures.set(dot, answer.picture.value);
      return answer.picture;
    },
    readDot: async (dot) => {
      const { answer, problem } = await queue.submit({ ask: 'read', dot });
      return answer?.ask === 'read' ? answer.graph : fail(problem ?? 'The layout engine did not respond.');
    },
  };
}

import { fail, succeed, type Result } from '../../core/result.ts';
import type { Layout } from '../../diagram/layout/layout.ts';
import type { LayoutJob } from '../../diagram/layout/layoutJobs.ts';
import { packLayouts } from '../../diagram/layout/packLayouts.ts';
import type { DotGraph } from '../../formats/dot/dotGraph.ts';
import { createLatestQueue } from '../workers/latestQueue.ts';
import { createWorkerPool, type WorkerPort } from '../workers/workerPool.ts';
import { createLayoutCache } from './layoutCache.ts';
import type { LayoutRequest, LayoutResponse } from './layoutMessages.ts';

/** A layout that takes longer, in milliseconds, is given up and its worker replaced. */
export const LAYOUT_TIMEOUT_MS = 5000;

/** A layout at work for so long, in milliseconds, may be one that has to be stopped: a worker to go on with is started. */
const SLOW_LAYOUT = 200;

/** A worker that lays out. */
export type LayoutPort = WorkerPort<LayoutRequest, LayoutResponse>;

/** Asks for layouts: the newest question wins, answers are kept, a worker that hangs is replaced. */
export interface LayoutClient {
  /** Has the layout engine warmed up before the first question. */
  prepare(): void;
  /** The layout, if every part of it is known already; asks nothing. */
  known(jobs: readonly LayoutJob[]): Layout | undefined;
  /** The error is a sentence, or undefined if a newer question of the same `asker` took its place. */
  layout(jobs: readonly LayoutJob[], asker?: string): Promise<Result<Layout, string | undefined>>;
  /** Reads foreign DOT text. */
  readDot(dot: string): Promise<Result<DotGraph, string>>;
}

/** Makes a client over workers that `spawn` starts. A spare one stands by where a layout takes long. */
export function createLayoutClient(spawn: () => LayoutPort): LayoutClient {
  const cache = createLayoutCache();
  const pool = createWorkerPool(spawn, { spareAfter: SLOW_LAYOUT });
  const queue = createLatestQueue(pool, {
    longest: LAYOUT_TIMEOUT_MS,
    tooLong: 'Diagram layout timed out.',
    crashed: 'The layout engine crashed.',
  });
  return {
    prepare: () => pool.prepare(),
    known: (jobs) => {
      const layouts = cache.all(jobs);
      return layouts && packLayouts(layouts);
    },
    layout: async (jobs, asker) => {
      const missing = cache.missing(jobs);
      if (missing.length === 0) return succeed(packLayouts(cache.all(jobs) ?? []));
      const { answer, problem } = await queue.submit({ ask: 'layout', jobs: missing }, { asker });
      if (answer?.ask !== 'layout') return fail(problem);
      const lost = cache.learn(missing, answer.layouts);
      const layouts = cache.all(jobs);
      return layouts ? succeed(packLayouts(layouts)) : fail(lost ?? 'The layout is incomplete.');
    },
    readDot: async (dot) => {
      const { answer, problem } = await queue.submit({ ask: 'read', dot });
      return answer?.ask === 'read' ? answer.graph : fail(problem ?? 'The layout engine did not respond.');
    },
  };
}

import type { BundleImages } from '#bundle/assembleBundle.ts';
import type { BundleProgress, BundleRefusal } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import { fail, succeed, type Result } from '#core/result.ts';
import { createLatestQueue, type PendingRequest } from '#platform/workers/latestQueue.ts';
import { createWorkerPool } from '#platform/workers/workerPool.ts';
import type { BundlePort, BundleZip } from './bundleMessages.ts';
import { readBundle, type ReadFile } from './readBundle.ts';

/** Why a request failed. Undefined if a newer request from the same caller superseded it, or if it was canceled. */
type Failure = BundleRefusal | undefined;

/** Requests bundles from a worker. Only each caller's latest request is answered, and recent bundles are cached. */
export interface BundleClient {
  /** The cached files, if any. It sends no request. */
  known(design: Design): readonly ReadFile[] | undefined;
  read(design: Design, asking: PendingRequest<BundleProgress>): Promise<Result<readonly ReadFile[], Failure>>;
  zip(
    design: Design,
    images: BundleImages,
    asking?: PendingRequest<BundleProgress>,
  ): Promise<Result<BundleZip, Failure>>;
}

/** The cache size: enough for the current bundle, the bundle of the last save, and a few undo steps. */
const MAX_KEPT = 4;
/** The time limit for a bundle, in milliseconds. A thousand servers take a fraction of it. */
const BUNDLE_TIMEOUT_MS = 120_000;

/** Creates a client that starts workers with `spawn` on demand. */
export function createBundleClient(spawn: () => BundlePort): BundleClient {
  const queue = createLatestQueue(createWorkerPool(spawn), {
    longest: BUNDLE_TIMEOUT_MS,
    tooLong: 'Bundle generation timed out.',
    crashed: 'Bundle generation failed.',
  });
  const keys = new WeakMap<Design, number>();
  const kept: { readonly design: Design; readonly files: readonly ReadFile[] }[] = [];
  let lastKey = 0;
  const keyOf = (design: Design): number => {
    const key = keys.get(design) ?? (lastKey += 1);
    keys.set(design, key);
    return key;
  };
  return {
    known: (design) => {
      const at = kept.findIndex((one) => one.design === design);
      // Move it to the front of the LRU cache.
      if (at > 0) kept.unshift(...kept.splice(at, 1));
      return at === -1 ? undefined : kept[0]?.files;
    },
    read: async (design, asking) => {
      const question = { key: keyOf(design), design };
      const { answer, problem } = await queue.submit(question, asking);
      if (answer?.ask !== 'read') return fail(asRefusal(problem));
      if (!answer.bundle.ok) return answer.bundle;
      const files = readBundle(answer.bundle.value);
      kept.unshift({ design, files });
      kept.splice(MAX_KEPT);
      return succeed(files);
    },
    zip: async (design, zip, asking) => {
      const { answer, problem } = await queue.submit({ key: keyOf(design), design, zip }, asking);
      return answer?.ask === 'zip' ? answer.zip : fail(asRefusal(problem));
    },
  };
}

function asRefusal(problem: string | undefined): Failure {
  return problem === undefined ? undefined : { message: problem, elementId: undefined };
}

import { useCallback, useEffect, useState } from 'react';
import type { BundleProgress, BundleRefusal } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import type { BundleWork } from './packing.ts';
import { bundleService } from './service/bundleService.ts';
import type { ReadFile } from './service/readBundle.ts';

/** The state of a design's bundle. During a build, `files` are those of the previous design. */
export type BundleState =
  | ({ readonly phase: 'building'; readonly files: readonly ReadFile[] | undefined } & BundleWork)
  | { readonly phase: 'ready'; readonly files: readonly ReadFile[] }
  | { readonly phase: 'failed'; readonly refusal: BundleRefusal; readonly retry: () => void };

/** The debounce time in milliseconds between an edit and the next build. */
const PAUSE_MS = 150;
const NOT_BEGUN: BundleProgress = { doing: 'Starting', done: 0 };
const CANCELED: BundleRefusal = { message: 'Bundle generation was canceled.', elementId: undefined };

interface Seen {
  readonly design: Design;
  readonly progress: BundleProgress;
  readonly refusal?: BundleRefusal;
}

/** Builds a design's bundle in a worker whenever the design changes. Each `asker` (calling component) has one request at a time. */
export function useBundle(design: Design | undefined, asker: string): BundleState | undefined {
  const [seen, setSeen] = useState<Seen>();
  const [last, setLast] = useState<readonly ReadFile[]>();
  const [attempt, setAttempt] = useState(() => new AbortController());
  const retry = useCallback(() => {
    setSeen(undefined);
    setAttempt(new AbortController());
  }, []);
  const known = design && bundleService.known(design);
  const isCanceled = seen?.design === design && seen?.refusal === CANCELED;
  useEffect(() => {
    if (!design || isCanceled || bundleService.known(design)) return undefined;
    let isWanted = true;
    const timer = setTimeout(() => {
      const see = (progress: BundleProgress, refusal?: BundleRefusal): void => {
        if (isWanted) setSeen({ design, progress, ...(refusal ? { refusal } : {}) });
      };
      void bundleService.read(design, { asker, onProgress: see, signal: attempt.signal }).then((files) => {
        if (files.ok) see({ doing: 'Done', done: 1 });
        else if (files.error) see(NOT_BEGUN, files.error);
      });
    }, PAUSE_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [design, asker, attempt, isCanceled]);

  if (known && known !== last) setLast(known);
  if (!design) return undefined;
  if (known) return { phase: 'ready', files: known };
  const current = seen?.design === design ? seen : undefined;
  if (current?.refusal) return { phase: 'failed', refusal: current.refusal, retry };
  const cancel = (): void => {
    attempt.abort();
    setAttempt(new AbortController());
    setSeen({ design, progress: NOT_BEGUN, refusal: CANCELED });
  };
  return { phase: 'building', files: last, progress: current?.progress ?? NOT_BEGUN, cancel };
}

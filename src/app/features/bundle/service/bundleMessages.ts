import type { BundleImages } from '../../../../bundle/assembleBundle.ts';
import type { BundleProgress, BundleRefusal } from '../../../../bundle/printBundle.ts';
import type { Design } from '../../../../core/model/design.ts';
import type { Result } from '../../../../core/result.ts';
import type { WorkerPort } from '../../../../platform/workers/workerPool.ts';
import type { PackedBundle } from './packBundle.ts';

/** What the page asks of the worker: the files to read, or the zip. The same key stands for the same design. */
export interface BundleRequest {
  readonly key: number;
  readonly design: Design;
  /** Pictures of a zip; undefined for files to read. */
  readonly zip?: BundleImages;
}

/** A finished zip, and how many files it holds. */
export interface BundleZip {
  readonly bytes: Uint8Array;
  readonly count: number;
}

export type BundleResponse =
  | { readonly ask: 'read'; readonly bundle: Result<PackedBundle, BundleRefusal> }
  | { readonly ask: 'zip'; readonly zip: Result<BundleZip, BundleRefusal> };

/** A worker that prints bundles. */
export type BundlePort = WorkerPort<BundleRequest, BundleResponse, BundleProgress>;

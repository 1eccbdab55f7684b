import type { OpenPorts } from '#bundle/runbook/deployment.ts';
import type { BundleImages } from '#bundle/assembleBundle.ts';
import type { BundleProgress, BundleRefusal } from '#bundle/printBundle.ts';
import type { Design } from '#core/model/design.ts';
import type { Result } from '#core/result.ts';
import type { WorkerPort } from '#platform/workers/workerPool.ts';
import type { PackedBundle } from './packBundle.ts';

/** A request to the worker, for the text files or the ZIP archive. Equal keys mean the same design. */
export interface BundleRequest {
  readonly key: number;
  readonly design: Design;
  /** The image options for a ZIP archive. Undefined requests the text files. */
  readonly zip?: BundleImages;
  /** Requests only the ports that the bundle opens, for the design document. */
  readonly onlyPorts?: true;
}

/** A finished zip, and how many files it holds. */
export interface BundleZip {
  readonly bytes: Uint8Array;
  readonly count: number;
}

export type BundleResponse =
  | { readonly ask: 'ports'; readonly ports: OpenPorts }
  | { readonly ask: 'read'; readonly bundle: Result<PackedBundle, BundleRefusal> }
  | { readonly ask: 'zip'; readonly zip: Result<BundleZip, BundleRefusal> };

export type BundlePort = WorkerPort<BundleRequest, BundleResponse, BundleProgress>;

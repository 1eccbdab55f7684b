import { createBundleClient } from './bundleClient.ts';
import type { BundlePort } from './bundleMessages.ts';

export function spawnBundleWorker(): Worker {
  // Vite finds the worker by exactly this expression.
  return new Worker(new URL('./bundleWorker.ts', import.meta.url), { type: 'module' });
}

/** The one bundle client of the page, shared by the view and the downloads. */
export const bundleService = createBundleClient(() => spawnBundleWorker() as unknown as BundlePort);

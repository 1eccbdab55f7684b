import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type * as Resvg from '@resvg/resvg-wasm';

let loading: Promise<typeof Resvg> | undefined;

/** Loads the SVG renderer, once for each process. */
export function loadResvg(): Promise<typeof Resvg> {
  return (loading ??= initialize());
}

async function initialize(): Promise<typeof Resvg> {
  const resvg = await import('@resvg/resvg-wasm');
  try {
    await resvg.initWasm(await readFile(createRequire(import.meta.url).resolve('@resvg/resvg-wasm/index_bg.wasm')));
  } catch (error) {
    // The program that calls the API may use the same module, which can be initialized only once.
    if (!String(error).includes('Already initialized')) throw error;
  }
  return resvg;
}

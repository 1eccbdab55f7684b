import type { Rankings } from '#diagram/layout/layout.ts';
import { savePreference } from '../persistence/preferences.ts';
import { createLayoutClient, type LayoutPort } from './layoutClient.ts';
import templateLayouts from './templateLayouts.json?raw';
import { readRankings, serializeRankings } from './storedLayouts.ts';

const KEY = 'quorate-layouts';
/** A cache key prefix. This module's URL changes with the worker's code, so layouts from another Graphviz version are ignored. */
const BUILD = `${import.meta.url}\n`;

/** The one layout client of the page, shared by the diagram on the screen, exports and DOT import. */
export const layoutService = createLayoutClient(
  // Vite finds the worker by exactly this expression.
  () => new Worker(new URL('./layoutWorker.ts', import.meta.url), { type: 'module' }) as unknown as LayoutPort,
  () => new Map([...readRankings(templateLayouts), ...readRankings(savedLayouts())]),
);

/** Saves the layouts of the open design, so that its diagram appears without Graphviz when the page is opened again. */
export function saveLayouts(rankings: Rankings): void {
  const text = serializeRankings(rankings);
  if (text !== savedLayouts()) savePreference(KEY, BUILD + text);
}

function savedLayouts(): string {
  try {
    const text = localStorage.getItem(KEY) ?? '';
    return text.startsWith(BUILD) ? text.slice(BUILD.length) : '';
  } catch {
    return '';
  }
}

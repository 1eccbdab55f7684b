import type { Plugin } from 'vite';

/** Ends each module. V8 gives an object fast properties once it is used as a prototype. */
const REPLACE_GETTERS = `
for (const name in __vite_ssr_exports__)
  Object.defineProperty(__vite_ssr_exports__, name, { value: __vite_ssr_exports__[name], writable: true });
for (const _ in Object.create(__vite_ssr_exports__)) break;`;

/**
 * Vite's module runner reads every imported name through a getter, which V8 does not inline. The source has no import cycle,
 * so the exports of a module are final at its end, and can be plain values.
 */
export const plainExports: Plugin = {
  name: 'plain-exports',
  transform: {
    filter: { id: { include: 'src/**/*.ts', exclude: '**/*.test.ts' }, code: { exclude: /^export let /m } },
    handler: (code) => ({ code: code + REPLACE_GETTERS, map: null }),
  },
};

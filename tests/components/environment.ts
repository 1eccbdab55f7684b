import { builtinEnvironments } from 'vitest/runtime';

const happyDom = builtinEnvironments['happy-dom'];

/** Graphviz asks for a canvas when it loads. The app never lets it measure with one. */
const canvasAdapter = { getContext: () => ({}) };

/** happy-dom, with modules that are compiled as for the other unit tests, so that they come from the same cache. */
// oxlint-disable-next-line import/no-default-export -- Vitest requires it.
export default {
  ...happyDom,
  viteEnvironment: 'ssr',
  setup: (global) => happyDom.setup(global, { happyDOM: { settings: { canvasAdapter } } }),
};

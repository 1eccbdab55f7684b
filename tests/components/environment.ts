import { builtinEnvironments } from 'vitest/runtime';

/** happy-dom, with modules that are compiled as for the other unit tests, so that they come from the same cache. */
// oxlint-disable-next-line import/no-default-export -- Vitest requires it.
export default { ...builtinEnvironments['happy-dom'], viteEnvironment: 'ssr' };

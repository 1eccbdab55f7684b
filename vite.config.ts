import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { CONTENT_SECURITY_POLICY } from './src/platform/hostHeaders.ts';
import { BROWSERS } from './vite.browsers.ts';
import { manual } from './vite.manual.ts';
import { offlineWorker } from './vite.offline.ts';

/** Writes the policy into the built page, so that it holds on any static host. The dev server needs inline scripts. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: CONTENT_SECURITY_POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/** The file that a rule page goes into; null for every other module. */
function rulePagesOf(moduleId: string): string | null {
  const kind = /\/kinds\/(\w+)\/rules\/[^/]+\/README\.md\?raw$/.exec(moduleId)?.[1];
  return kind === undefined ? null : `rules-${kind}`;
}

export default defineConfig({
  appType: 'mpa',
  base: './',
  plugins: [react(), tailwindcss(), contentSecurityPolicy(), manual(), offlineWorker()],
  worker: { format: 'es' },
  build: {
    target: Object.entries(BROWSERS).map(([name, version]) => name + version),
    modulePreload: { polyfill: false },
    license: { fileName: 'third-party-licenses.md' },
    chunkSizeWarningLimit: 1000,
    rollupOptions: {
      input: ['index.html', 'view.html'],
      output: {
        codeSplitting: {
          groups: [
            // One file compresses better than the dozens that lazy imports would split the start page into.
            { name: 'start', tags: ['$initial'], test: (id) => !/\/src\/\w+\.tsx$|\.html$/.test(id) },
            // The same for what the first diagram needs. A group includes the static imports of its modules.
            { name: 'editor', test: /\/shell\/(Editor|DesignStatus)\.tsx$/ },
            // A file for the rule pages of each kind: one for each page would be hundreds to fetch for a search or for work offline.
            { name: rulePagesOf, debugName: 'rule pages' },
          ],
        },
      },
    },
  },
  server: { host: '127.0.0.1' },
});

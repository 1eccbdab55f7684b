// The import boundaries of the project. checkImports.mjs enforces them, and rejects any cycle between folders.
import { readFileSync } from 'node:fs';

const KINDS = JSON.parse(readFileSync(new URL('../src/kinds/registry.json', import.meta.url), 'utf8')).map(
  ({ id }) => id,
);

/**
 * The subfolders of each folder, lowest layer first. A subfolder may import only those before it. Names in a nested list are
 * independent of each other. `*` matches any one folder.
 */
export const LAYERS = {
  src: [
    'core',
    'formats',
    ['diagram', 'secrets'],
    ['bundle', 'import'],
    'compare',
    ['kinds', 'platform'],
    ['clipboard', 'templates'],
    'engine',
    ['convert', 'figures', 'hosts', 'improve', 'plan'],
    'document',
    ['api', 'app'],
    'cli',
  ],
  'src/core': [
    'model',
    ['claims', 'network', 'search'],
    ['edits', 'storage'],
    'resources',
    'simulation',
    ['resilience', 'rules'],
  ],
  'src/kinds': ['contract', 'common', KINDS.filter((id) => id !== 'common')],
  'src/kinds/*': ['model', 'simulation', 'diagram', 'edits', 'generate', ['explain', 'import', 'resilience', 'rules']],
  'src/app': ['ui', 'state', 'commands', 'components', 'features', 'shell', 'viewer'],
  lab: ['support', 'plan', 'hosts', 'devices', 'stages'],
};

/**
 * The folders of `src` that use the browser or Node.js. Every other one is pure, also a new one.
 * tests/boundaries fails if tsconfig.core.json or .oxlintrc.json exempts other folders.
 */
const IMPURE = ['api', 'app', 'cli', 'platform'];

const PURE = new RegExp(`^src/(?!(${IMPURE.join('|')})/)[^/]+/`);
const TEST = /\.test\.tsx?$/;

/** Imports from a file matching `from` to one matching `to` are forbidden, unless `except` allows them. */
export const RESTRICTIONS = [
  {
    reason: 'the engine is pure: it uses no platform code and only these packages',
    from: PURE,
    to: /^(?!src\/)|^src\/platform\//,
    except: (from, to) =>
      /^(diff|fflate|flatqueue|jsonc-parser|ipaddr\.js|lucide|marked|papaparse|smol-toml|@scure\/base|@rgrove\/parse-xml|@noble\/hashes\/.+)$/.test(
        to,
      ) ||
      (/^docx(\/layout)?$/.test(to) && from === 'src/formats/printers/printDocx.ts') ||
      (to === 'zod' && from === 'src/core/schema.ts'),
  },
  {
    reason:
      'a kind is imported through its index.ts, the index.ts of explain, generate, import or resilience, or model/version.ts',
    from: /^src\//,
    to: /^src\/kinds\/(?!contract\/)\w+\/(?!index\.ts$)/,
    except: (from, to) =>
      from.split('/')[2] === to.split('/')[2] ||
      // The import of configuration shares its hosts, networks and devices between the kinds.
      (from.includes('/import/config/') && to.startsWith('src/kinds/common/import/config/')) ||
      (/^src\/kinds\/\w+\.ts$/.test(from) &&
        /\/((explain|generate|import|import\/config|resilience)\/index|model\/version)\.ts$/.test(to)),
  },
  {
    reason: 'only the templates use a kind other than common directly; everything else uses the contract',
    from: /^src\/(?!kinds\/|templates\/)/,
    to: /^src\/kinds\/(?!contract\/|common\/)\w+\//,
  },
  {
    reason: 'the platform adapters do not depend on the UI',
    from: /^src\/platform\//,
    to: /^(react|react-dom|zustand)(\/|$)/,
  },
  {
    reason: 'the CLI and the API run without a browser',
    from: /^src\/(api|cli)\//,
    to: /^(?!src\/|node:)|^src\/(app|platform)\//,
    except: (_, to) =>
      /^(package\.json|fflate|sirv|@resvg\/resvg-wasm)$|\/(decodeFile|decodeConfigFiles|readHostFile|hostHeaders|graphviz|layoutDiagram|readDot|today)\.ts$/.test(
        to,
      ),
  },
  {
    reason: 'stores are made with createStore, so that tests can reset them',
    from: /^src\/app\/(?!ui\/createStore\.ts$)/,
    to: /^zustand$/,
  },
  { reason: 'the app runs in a browser', from: /^src\/(app\/|\w+\.tsx$)/, to: /^node:|^src\/(api|cli)\// },
  {
    reason: 'the app generates bundles in a worker',
    from: /^src\/(app\/|\w+\.tsx$)(?!.*Worker\.ts$)/,
    to: /^src\/(engine\/(generator|listPorts)|kinds\/generators|plan\/planChange)\.ts$/,
  },
  {
    reason: 'source code does not import test code',
    from: /^src\//,
    to: /\.test\.tsx?$|^(tests|e2e|bench|lab)\/|^(vitest|fast-check)$/,
  },
];

/** The files in `tests` that e2e tests may import. The rules for e2e tests apply to them too. */
export const E2E_HELPERS =
  /^tests\/(support\/(folder|full|longestWait|shared|skips|v8Flags)|import\/(editedFiles|formatSamples|plantedSecrets))\.ts$/;
const E2E = new RegExp(`^e2e/|${E2E_HELPERS.source}`);

/** Tests are exempt from the layers and from the restrictions above. These apply to them instead. */
export const TEST_RESTRICTIONS = [
  { reason: 'only tests of the app import the app', from: /^src\/(?!app\/)/, to: /^src\/app\// },
  {
    reason: 'e2e tests use the built product, not its source',
    from: E2E,
    to: /^src\/(?!app\/ui\/testIds\.ts$)/,
  },
  {
    reason: 'e2e tests use the built product, so they import only the helpers that do not load its source',
    from: E2E,
    to: /^tests\//,
    except: (_, to) => E2E_HELPERS.test(to),
  },
];

export const isTest = (file) => TEST.test(file) || E2E.test(file);

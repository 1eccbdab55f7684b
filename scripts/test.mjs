// npm test: installs what is missing, then checks, builds and runs the unit, integration and e2e tests.
// Usage: node scripts/test.mjs [unit | integration | e2e] [--full] [filters and options for Vitest or Playwright]
// `remaining` continues `npm test` with the browser tests that it leaves out, and prints the summary of both.
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from './build.mjs';
import { installBrowser, installDependencies, installFirefox, installTools, TOOL_PATH } from './install.mjs';
import { project, run, runTool } from './run.mjs';
import {
  printSummary,
  readPlaywrightReport,
  readVitestReport,
  saveRun,
  takeRun,
  unexpectedSkips,
} from './testReport.mjs';

const isCi = process.env['CI'] === 'true';
const results = join(project, 'test-results');
const savedRun = join(results, 'npm-test.json');
const buildStamp = join(project, 'node_modules/.cache/quorate/built');

const [only, ...filters] = process.argv.slice(2).filter((arg) => arg !== '--full');
if (process.argv.includes('--full')) process.env['QUORATE_FULL'] = 'true';

/** @type {import('./testReport.mjs').StageResult[]} */
const stages = [];

/** Runs and records a stage; `work` returns its test files and its other problems. True if there were no problems. */
async function stage(name, work) {
  console.log(`\n=== ${name}`);
  const started = Date.now();
  const { files = [], problems = [] } = await work();
  stages.push({ name, seconds: (Date.now() - started) / 1000, files, problems });
  return problems.length === 0;
}

/** A missing tool or browser is a warning, but a failure with CI=true. */
function missing(message) {
  console.log(`!!! ${message}`);
  return isCi ? [message] : [];
}

function testOutcome(runner, code, files) {
  const crashed = code !== 0 && files.every(({ failed }) => failed === 0);
  const problems = crashed ? [`${runner} exited with code ${code}`] : [];
  return { files, problems: [...problems, ...(isCi && filters.length === 0 ? unexpectedSkips(files) : [])] };
}

/** With `quiet`, the output is held back until the end, so that it does not mix with that of another stage. */
async function vitest(projects, { quiet = false } = {}) {
  const report = join(results, `${projects[0]}.json`);
  rmSync(report, { force: true });
  const args = [
    ...projects.map((name) => `--project=${name}`),
    '--reporter=dot',
    '--reporter=json',
    `--outputFile.json=${report}`,
    // A filter may match files of one project only.
    ...(filters.length > 0 ? ['--passWithNoTests', ...filters] : []),
  ];
  const { code, output } = await runTool('vitest', ['run', ...args], { env: { PATH: TOOL_PATH }, quiet });
  if (quiet) console.log(`\n=== Output of ${projects.join(', ')}\n${output}`);
  return testOutcome('Vitest', code, readVitestReport(report));
}

/** Whether this script has built dist since the last change to a file that goes into it. */
function isBuildCurrent() {
  if (!existsSync(buildStamp) || !existsSync(join(project, 'dist'))) return false;
  const built = statSync(buildStamp).mtimeMs;
  const below = (folder) => readdirSync(join(project, folder), { recursive: true }).map((path) => join(folder, path));
  const rootFiles = readdirSync(project, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? entry.name : [],
  );
  return [...rootFiles, ...['src', 'public', 'scripts', 'docs'].flatMap(below)]
    .filter((path) => !path.endsWith('.test.ts'))
    .every((path) => statSync(join(project, path)).mtimeMs < built);
}

const buildStage = () =>
  stage('build', async () => {
    if (only !== undefined && isBuildCurrent()) return {};
    rmSync(buildStamp, { force: true });
    if (!(await build())) return { problems: ['the build'] };
    mkdirSync(dirname(buildStamp), { recursive: true });
    writeFileSync(buildStamp, '');
    return {};
  });

const checkStage = () =>
  stage('check', async () => {
    const { code } = await run(process.execPath, ['scripts/check.mjs']);
    return { problems: code === 0 ? [] : ['npm run check'] };
  });

const toolsStage = () =>
  stage('install tools', async () => {
    const lack = await installTools();
    // Each integration test skips itself if its own tools are missing, so that the others still run.
    return { problems: lack === '' ? [] : missing(`Some integration tests cannot run: ${lack}`) };
  });

let hasChromium = false;
const browsersStage = () =>
  stage('install browsers', async () => {
    hasChromium = (await installBrowser()) !== undefined;
    const problems = [
      ...(hasChromium ? [] : missing('No Chromium was found or could be installed; set CHROMIUM_PATH.')),
      ...((await installFirefox()) ? [] : missing('No Firefox was found or could be installed; set FIREFOX_PATH.')),
    ];
    return { problems };
  });

const unitStage = () => stage('unit', () => vitest(['unit', 'unit-rules', 'unit-isolated']));
const integrationStage = () => stage('integration', () => vitest(['integration']));
const daemonStage = () => stage('integration with daemons', () => vitest(['daemons'], { quiet: true }));

async function e2eStage({ isRemaining = false } = {}) {
  if (!hasChromium) return;
  await stage(isRemaining ? 'remaining e2e' : 'e2e', async () => {
    const report = join(results, isRemaining ? 'e2e-remaining.json' : 'e2e.json');
    rmSync(report, { force: true });
    const { code } = await runTool('playwright', ['test', ...filters], {
      env: { QUORATE_REMAINING: String(isRemaining) },
    });
    return testOutcome('Playwright', code, readPlaywrightReport(report));
  });
}

const PLANS = {
  async unit() {
    if (await buildStage()) await unitStage();
  },
  async integration() {
    await toolsStage();
    await Promise.all([integrationStage(), daemonStage()]);
  },
  async e2e() {
    await browsersStage();
    if (await buildStage()) await e2eStage();
  },
  async remaining() {
    // `npm test` has installed the browser and built, or has reported why it could not.
    if (!existsSync(buildStamp)) return;
    hasChromium = (await import('./findBrowser.mjs')).findBrowser() !== undefined;
    await e2eStage({ isRemaining: true });
  },
};

async function runEverything() {
  rmSync(results, { recursive: true, force: true });
  const built = checkStage().then(buildStage);
  const installed = toolsStage().then(browsersStage);
  // The daemon tests mostly wait, so they run in the background of the other stages. The unit tests need the build.
  await Promise.all([
    installed.then(daemonStage),
    Promise.all([built, installed]).then(unitStage).then(integrationStage),
  ]);
  if (await built) await e2eStage();
}

if (only !== undefined && !Object.hasOwn(PLANS, only)) {
  console.error('To filter tests, use npm run test:unit, test:integration or test:e2e: npm run test:unit -- fencing');
  process.exit(2);
}

const earlier = only === 'remaining' ? takeRun(savedRun) : { stages: [], seconds: 0 };
const started = Date.now();
if (await installDependencies()) await (only === undefined ? runEverything() : PLANS[only]());
else stages.push({ name: 'npm ci', seconds: 0, files: [], problems: ['npm ci'] });
const seconds = earlier.seconds + (Date.now() - started) / 1000;
if (only === undefined) saveRun(savedRun, stages, seconds);
process.exitCode = printSummary([...earlier.stages, ...stages], seconds) ? 0 : 1;

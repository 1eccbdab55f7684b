// npm test: checks, builds, and runs the unit tests and the core browser tests. It installs only npm packages and a browser.
// Usage: node scripts/test.mjs [unit | integration | e2e] [--full] [filters and options for Vitest or Playwright]
//        node scripts/test.mjs --part NAME
// `remaining` continues `npm test` with all other tests, and prints the summary of both.
import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildIfOutdated } from './build.mjs';
import { installDependencies } from './install.mjs';
import { installBrowser, installFirefox, installWebKit } from './installBrowsers.mjs';
import { installTools, TOOL_PATH } from './installTools.mjs';
import { project, run, runTool } from './run.mjs';
import { PARTS } from './testParts.mjs';
import {
  printSummary,
  readPlaywrightReport,
  readSkipReasons,
  readVitestReport,
  saveRun,
  takeRun,
  unexpectedSkips,
} from './testReport.mjs';

/** The budgets of the stages in minutes, on 2 cores of 2 GHz. They are reported, and never fail a run. */
const BUDGETS = { check: 1.5, unit: 3.5, 'e2e, core': 1, engine: 8, integration: 7.5, 'e2e, extended': 8.5 };

const isCi = process.env['CI'] === 'true';
const results = join(project, 'test-results');
const savedRun = join(results, 'npm-test.json');
const skipLog = join(results, 'skips.txt');

const words = process.argv.slice(2).filter((arg) => arg !== '--full');
const isPart = words[0] === '--part';
if (isPart && !Object.hasOwn(PARTS, words[1])) {
  console.error(`Name one part: npm run test:full -- --part NAME\n${Object.keys(PARTS).join(' ')}`);
  process.exit(2);
}
const fullPart = isPart ? PARTS[words[1]] : undefined;
if (fullPart?.slice) process.env['QUORATE_SLICE'] = fullPart.slice;
const [only, ...filters] = fullPart ? [fullPart.plan, ...fullPart.args, ...words.slice(2)] : words;
const isFull = isPart || process.argv.includes('--full');
if (isFull) process.env['QUORATE_FULL'] = 'true';
process.env['QUORATE_SKIP_LOG'] = skipLog;

/** @type {import('./testReport.mjs').StageResult[]} */
const stages = [];

/** Runs and records a stage; `work` returns its test files and its other problems. True if there were no problems. */
async function stage(name, work) {
  console.log(`\n=== ${name}`);
  const started = Date.now();
  const { files = [], problems = [] } = await work();
  const budget = isFull || filters.length > 0 ? undefined : BUDGETS[name];
  stages.push({ name, seconds: (Date.now() - started) / 1000, budget, files, problems });
  return problems.length === 0 && files.every(({ failed }) => failed === 0);
}

/** A missing tool or browser is a warning, but a failure with CI=true. */
function missing(message) {
  console.log(`!!! ${message}`);
  appendFileSync(skipLog, `${message}\n`);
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

const buildStage = () => stage('build', async () => ({ problems: (await buildIfOutdated()) ? [] : ['the build'] }));

/** A failure fails the run but does not stop it, so that a badly formatted line does not hide what the tests report. */
async function checkStage() {
  await stage('check', async () => {
    const { code } = await run(process.execPath, ['scripts/check.mjs']);
    return { problems: code === 0 ? [] : ['npm run check'] };
  });
  return true;
}

const toolsStage = () =>
  stage('install tools', async () => {
    const lack = await installTools();
    // Each integration test skips itself if its own tools are missing, so that the others still run.
    return { problems: lack === '' ? [] : missing(`Some integration tests cannot run: ${lack}`) };
  });

/** A variable that names no working browser is a mistake, and always a failure. */
function missingBrowser(variable, message, isRequired) {
  const named = process.env[variable];
  if (named) return [`${variable} is ${named}, which is not a browser that starts here.`];
  const advice = `${message}: install it, or set ${variable}.`;
  return isRequired ? [advice] : missing(advice);
}

let hasChromium = false;
const chromiumStage = () =>
  stage('install Chromium', async () => {
    hasChromium = (await installBrowser()) !== undefined;
    return {
      problems: hasChromium ? [] : missingBrowser('CHROMIUM_PATH', 'The browser tests need Chromium', only === 'e2e'),
    };
  });

const firefoxStage = () =>
  stage('install Firefox', async () => ({
    problems: (await installFirefox()) ? [] : missingBrowser('FIREFOX_PATH', 'One test needs Firefox', false),
  }));

const webKitStage = () =>
  !isFull ||
  stage('install WebKit', async () => ({
    problems: (await installWebKit()) ? [] : missing('One test needs WebKitWebDriver and Xvfb: install them.'),
  }));

const vitestStage =
  (name, ...projects) =>
  () =>
    stage(name, () => vitest(projects));
const ENGINE = ['engine', 'components', 'isolated'];

/** The daemon tests mostly wait, so they run beside the other integration tests. */
const integrationStage = together(
  () => stage('integration', () => vitest(['integration'])),
  () => stage('integration with daemons', () => vitest(['daemons'], { quiet: true })),
);

/** `part` is a project of playwright.config.ts. Without it, all browser tests run. */
const e2eStage = (part) => async () =>
  !hasChromium ||
  stage(part ? `e2e, ${part}` : 'e2e', async () => {
    const name = part ? `e2e-${part}` : 'e2e';
    const report = join(results, `${name}.json`);
    rmSync(report, { force: true });
    const { code } = await runTool('playwright', ['test', ...(part ? [`--project=${part}`] : []), ...filters], {
      env: { QUORATE_RESULTS: join(results, name) },
    });
    return testOutcome('Playwright', code, readPlaywrightReport(report));
  });

function together(...steps) {
  return async () => (await Promise.all(steps.map((step) => step()))).every(Boolean);
}

const DEFAULT = [together(checkStage, buildStage, chromiumStage), vitestStage('unit', 'unit'), e2eStage('core')];
const REMAINING = [
  vitestStage('engine', ...ENGINE),
  toolsStage,
  firefoxStage,
  webKitStage,
  integrationStage,
  e2eStage('extended'),
];

/** The steps of each command, cheapest first. A run stops at the first step that fails. */
const PLANS = {
  unit: [buildStage, vitestStage('unit and engine', 'unit', ...ENGINE)],
  integration: [toolsStage, buildStage, integrationStage],
  tools: [toolsStage, buildStage, vitestStage('integration', 'integration')],
  daemons: [toolsStage, vitestStage('integration with daemons', 'daemons')],
  e2e: [chromiumStage, firefoxStage, webKitStage, buildStage, e2eStage()],
  remaining: [chromiumStage, buildStage, ...REMAINING],
};

if (only !== undefined && !Object.hasOwn(PLANS, only)) {
  console.error('To filter tests, use npm run test:unit, test:integration or test:e2e: npm run test:unit -- fencing');
  process.exit(2);
}

const earlier = only === 'remaining' ? takeRun(savedRun) : { stages: [], seconds: 0 };
const started = Date.now();
if (only !== 'remaining') rmSync(only === undefined ? results : skipLog, { recursive: true, force: true });
mkdirSync(results, { recursive: true });

const npmStage = () => stage('npm ci', async () => ({ problems: (await installDependencies()) ? [] : ['npm ci'] }));
for (const step of [npmStage, ...(PLANS[only] ?? [...DEFAULT, ...(isFull ? REMAINING : [])])]) {
  if (!(await step())) break;
}

const seconds = earlier.seconds + (Date.now() - started) / 1000;
if (only === undefined) saveRun(savedRun, stages, seconds);
if (only === undefined && !isFull) {
  console.log('\nFor the other tests, use npm run test:unit and npm run test:e2e.');
  console.log('For the tests with cluster software, use npm run test:integration, which installs that software.');
}
process.exitCode = printSummary([...earlier.stages, ...stages], seconds, readSkipReasons(skipLog)) ? 0 : 1;

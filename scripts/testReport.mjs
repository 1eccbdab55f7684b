import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { project } from './run.mjs';

/**
 * @typedef {import('./testReport.d.mts').StageResult} StageResult
 */

/** Ends the title of a suite that is skipped because shared material is missing; see tests/support/shared.ts. */
export const WITHOUT_SHARED = '[shared material is missing]';

const SLOWEST_FILES = 10;
const LAST_LINES = 5;

const readJson = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined);
const sum = (items, key) => items.reduce((total, item) => total + item[key], 0);

/** The first line of an error message. */
const headline = (message = '') => stripVTControlCharacters(message).trim().split('\n')[0].slice(0, 300);

/** The first and the last lines of a message before its stack. A script's output, given as a message, ends with the cause. */
function gist(message = '') {
  const [text] = stripVTControlCharacters(message).split(/^\s+at /m);
  const rest = text.trim().split('\n').slice(1);
  return [headline(text), ...rest.slice(-LAST_LINES).map(headline)].join(' | ');
}

/** Each test has a `status`, and a `fullName` that includes the titles of its suites. */
function fileResult(path, milliseconds, tests, cause) {
  const count = (wanted) => tests.filter(({ status }) => status === wanted).length;
  const skips = tests.filter(({ status }) => status !== 'passed' && status !== 'failed');
  return {
    file: relative(project, path),
    seconds: milliseconds / 1000,
    passed: count('passed'),
    failed: count('failed'),
    skipped: skips.length,
    excused: skips.filter(({ fullName }) => fullName.includes(WITHOUT_SHARED)).length,
    cause,
  };
}

/** Reads Vitest's JSON report. A file that fails outside its tests (on import or in a hook) counts as one failure. */
export function readVitestReport(report) {
  return (readJson(report)?.testResults ?? []).map((result) => {
    const { name, status, message, startTime, endTime, assertionResults } = result;
    const first = assertionResults.find((test) => test.status === 'failed');
    const cause = first ? `${first.fullName}: ${gist(first.failureMessages[0])}` : headline(message);
    const tests = status === 'failed' && !first ? [...assertionResults, { status, fullName: name }] : assertionResults;
    return fileResult(name, endTime - startTime, tests, cause);
  });
}

/** Reads Playwright's JSON report. */
export function readPlaywrightReport(report) {
  const STATUS = { expected: 'passed', unexpected: 'failed', flaky: 'failed', skipped: 'skipped' };
  const testsOf = ({ specs = [], suites = [] }, outer = '') => [
    ...specs.flatMap(({ title, tests }) => tests.map((test) => ({ ...test, title, fullName: outer + title }))),
    ...suites.flatMap((suite) => testsOf(suite, `${outer}${suite.title} `)),
  ];
  return (readJson(report)?.suites ?? []).map((suite) => {
    const tests = testsOf(suite);
    const milliseconds = sum(
      tests.flatMap(({ results }) => results),
      'duration',
    );
    const first = tests.find(({ status }) => STATUS[status] === 'failed');
    const error = first?.results.find((result) => result.error)?.error;
    const place = error?.location ? ` (${relative(project, error.location.file)}:${error.location.line})` : '';
    return fileResult(
      join(project, 'e2e', suite.file),
      milliseconds,
      tests.map(({ status, fullName }) => ({ status: STATUS[status], fullName })),
      first ? `${first.title}: ${headline(error?.message)}${place}` : '',
    );
  });
}

/** Where everything has to run, only the tests on outside material (tests/support/shared.ts) may be skipped. */
export function unexpectedSkips(files) {
  return files
    .filter(({ skipped, excused }) => skipped > excused)
    .map(({ file, skipped, excused }) => `${file} skipped ${skipped - excused} of its tests`);
}

/** Why tests were skipped, each reason once; see tests/support/skips.ts. */
export function readSkipReasons(log) {
  return existsSync(log) ? [...new Set(readFileSync(log, 'utf8').trim().split('\n'))] : [];
}

/** Saves the results of `npm test` for the run that continues it. */
export function saveRun(file, stages, seconds) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ stages, seconds }));
}

/** Reads and deletes what `saveRun` wrote, so that no later run counts it. Without it, `npm test` counts as failed. */
export function takeRun(file) {
  const run = readJson(file);
  rmSync(file, { force: true });
  const unfinished = { name: 'npm test', seconds: 0, files: [], problems: ['npm test did not finish'] };
  return run ?? { stages: [unfinished], seconds: 0 };
}

function formatCounts(files, problems) {
  const skipped = sum(files, 'skipped');
  const failed = sum(files, 'failed') + problems.length;
  return `${sum(files, 'passed')} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

function formatDuration(seconds) {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`.padStart(7);
}

const formatShare = (seconds, total) =>
  formatDuration(seconds) + `${Math.round((100 * seconds) / total)} %`.padStart(7);

/**
 * Prints the slowest files, the duration, budget and counts of each stage, the first failure in each file, and the totals as the last line.
 * @param {StageResult[]} stages
 * @param {number} seconds the duration of the whole run
 * @param {readonly string[]} [skipReasons]
 * @returns {boolean} whether tests ran and nothing failed
 */
export function printSummary(stages, seconds, skipReasons = []) {
  const files = stages.flatMap((stage) => stage.files);
  const problems = stages.flatMap((stage) => stage.problems);
  // Vitest counts the tests that a name filter leaves out as skipped.
  const hasRunNothing = sum(files, 'passed') + sum(files, 'failed') === 0 && skipReasons.length === 0;
  if (problems.length === 0 && hasRunNothing) problems.push('no test matched');

  console.log('\n=== Slowest files (min:s)');
  for (const slow of files.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_FILES)) {
    console.log(`${formatDuration(slow.seconds)}  ${slow.file}`);
  }
  console.log('\n=== Stages (min:s; some overlap)\n   time  share  budget  share');
  const budget = stages.reduce((total, stage) => total + (stage.budget ?? 0), 0);
  const columns = (part) =>
    `${formatShare(part.seconds, seconds)} ${part.budget ? formatShare(part.budget * 60, budget * 60) : ' '.repeat(14)}`;
  for (const stage of stages) {
    const status = stage.problems.length > 0 ? 'failed' : 'ok';
    const outcome = stage.files.length > 0 ? formatCounts(stage.files, stage.problems) : status;
    console.log(`${columns(stage)}  ${stage.name}: ${outcome}`);
  }
  console.log(`${columns({ seconds, budget })}  total\n`);
  for (const reason of skipReasons) console.log(`SKIPPED: ${reason}`);
  for (const { file, cause } of files.filter(({ failed }) => failed > 0)) console.log(`FAILED: ${file}: ${cause}`);
  for (const problem of problems) console.log(`FAILED: ${problem}`);
  console.log(formatCounts(files, problems));
  return problems.length === 0 && sum(files, 'failed') === 0;
}

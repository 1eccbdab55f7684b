import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { project } from './run.mjs';

/**
 * @typedef {{ file: string, seconds: number, passed: number, failed: number, skipped: number, cause: string }} FileResult
 * @typedef {{ name: string, seconds: number, files: FileResult[], problems: string[] }} StageResult
 */

const SLOWEST_FILES = 10;

const readJson = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined);
const sum = (items, key) => items.reduce((total, item) => total + item[key], 0);

/** The first line of an error message. */
const headline = (message = '') => stripVTControlCharacters(message).trim().split('\n')[0].slice(0, 300);

function fileResult(path, milliseconds, statuses, cause) {
  const count = (wanted) => statuses.filter((status) => status === wanted).length;
  const [passed, failed] = [count('passed'), count('failed')];
  const skipped = statuses.length - passed - failed;
  return { file: relative(project, path), seconds: milliseconds / 1000, passed, failed, skipped, cause };
}

/** Reads Vitest's JSON report. A file that fails outside its tests (on import or in a hook) counts as one failure. */
export function readVitestReport(report) {
  return (readJson(report)?.testResults ?? []).map((result) => {
    const { name, status, message, startTime, endTime, assertionResults } = result;
    const statuses = assertionResults.map((test) => test.status);
    if (status === 'failed' && !statuses.includes('failed')) statuses.push('failed');
    const first = assertionResults.find((test) => test.status === 'failed');
    const cause = first ? `${first.fullName}: ${headline(first.failureMessages[0])}` : headline(message);
    return fileResult(name, endTime - startTime, statuses, cause);
  });
}

/** Reads Playwright's JSON report. */
export function readPlaywrightReport(report) {
  const STATUS = { expected: 'passed', unexpected: 'failed', flaky: 'failed', skipped: 'skipped' };
  const testsOf = ({ specs = [], suites = [] }) => [
    ...specs.flatMap(({ title, tests }) => tests.map((test) => ({ ...test, title }))),
    ...suites.flatMap(testsOf),
  ];
  return (readJson(report)?.suites ?? []).map((suite) => {
    const tests = testsOf(suite);
    const milliseconds = sum(
      tests.flatMap(({ results }) => results),
      'duration',
    );
    const first = tests.find(({ status }) => STATUS[status] === 'failed');
    return fileResult(
      join(project, 'e2e', suite.file),
      milliseconds,
      tests.map(({ status }) => STATUS[status]),
      first ? `${first.title}: ${headline(first.results.find(({ error }) => error)?.error.message)}` : '',
    );
  });
}

/** Where everything has to run, only the tests on outside material (tests/support/shared.ts) may be skipped. */
export function unexpectedSkips(files) {
  return files
    .filter(({ file, skipped }) => skipped > 0 && !/\bhasShared\b/.test(readFileSync(join(project, file), 'utf8')))
    .map(({ file, skipped }) => `${file} skipped ${skipped} of its tests`);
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

/**
 * Prints the slowest files, the duration and counts of each stage, the first failure in each file, and the totals as the last line.
 * @param {StageResult[]} stages
 * @param {number} seconds the duration of the whole run
 * @returns {boolean} whether tests ran and nothing failed
 */
export function printSummary(stages, seconds) {
  const files = stages.flatMap((stage) => stage.files);
  const problems = stages.flatMap((stage) => stage.problems);
  if (problems.length === 0 && files.length === 0) problems.push('no test matched');

  console.log('\n=== Slowest files (min:s)');
  for (const slow of files.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST_FILES)) {
    console.log(`${formatDuration(slow.seconds)}  ${slow.file}`);
  }
  console.log('\n=== Stages (min:s; some overlap)');
  for (const stage of stages) {
    const status = stage.problems.length > 0 ? 'failed' : 'ok';
    const outcome = stage.files.length > 0 ? formatCounts(stage.files, stage.problems) : status;
    console.log(`${formatDuration(stage.seconds)}  ${stage.name}: ${outcome}`);
  }
  console.log(`${formatDuration(seconds)}  total\n`);
  for (const { file, cause } of files.filter(({ failed }) => failed > 0)) console.log(`FAILED: ${file}: ${cause}`);
  for (const problem of problems) console.log(`FAILED: ${problem}`);
  console.log(formatCounts(files, problems));
  return problems.length === 0 && sum(files, 'failed') === 0;
}

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  printSummary,
  readPlaywrightReport,
  readVitestReport,
  saveRun,
  takeRun,
  unexpectedSkips,
  type StageResult,
} from '../../scripts/testReport.mjs';
import { sharedSuite } from '../support/shared.ts';

function scratchFile(content?: unknown): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'report.json');
  if (content !== undefined) writeFileSync(file, JSON.stringify(content));
  return file;
}

function silenced(method: 'log' | 'warn'): unknown[][] {
  const spy = vi.spyOn(console, method).mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  return spy.mock.calls;
}

/** For each runner: what its report gives for a file with one skipped test in each of these suites. */
const RUNNERS = {
  Vitest: (suites: readonly string[]) => {
    const assertionResults = suites.map((title) => ({ fullName: `${title} a test`, status: 'skipped' }));
    const name = join(import.meta.dirname, '../integration/multipath.test.ts');
    return readVitestReport(scratchFile({ testResults: [{ name, startTime: 0, endTime: 1, assertionResults }] }));
  },
  Playwright: (titles: readonly string[]) => {
    const specs = [{ title: 'a test', tests: [{ status: 'skipped', results: [] }] }];
    const suites = titles.map((title) => ({ title, specs }));
    return readPlaywrightReport(scratchFile({ suites: [{ title: 'file', file: 'files.spec.ts', suites }] }));
  },
};

test('the cause of a failure includes the end of a long message, without the stack', () => {
  const failureMessages = [`AssertionError: start\n1\n2\n3\n4\n5\n  apply.sh: not healthy\n    at run (a.ts:1:1)`];
  const assertionResults = [{ fullName: 'a test', status: 'failed', failureMessages }];
  const testResults = [{ name: 'a.ts', startTime: 0, endTime: 1, assertionResults }];
  expect(readVitestReport(scratchFile({ testResults }))[0].cause).toBe(
    'a test: AssertionError: start | 2 | 3 | 4 | 5 | apply.sh: not healthy',
  );
});

describe.each(Object.entries(RUNNERS))('a skip in %s', (_, read) => {
  const lackingShared = (): string => {
    silenced('warn');
    vi.stubEnv('QUORATE_SKIP_LOG', undefined);
    onTestFinished(() => void vi.unstubAllEnvs());
    return sharedSuite('the corpus', ['no such file']).title;
  };

  test('is excused if its suite lacks shared material', () => {
    const files = read([lackingShared()]);
    expect([files[0]?.skipped, unexpectedSkips(files)]).toEqual([1, []]);
  });

  test('is not excused by another suite of its file', () => {
    expect(unexpectedSkips(read([lackingShared(), 'a tool']))).toEqual([
      expect.stringMatching(/ skipped 1 of its tests$/),
    ]);
  });

  test('is not excused if its suite has all that it reads', () => {
    const { title, isSkipped } = sharedSuite('a checker and a tool', []);
    expect([isSkipped, unexpectedSkips(read([title])).length]).toEqual([false, 1]);
  });
});

describe('a run that continues another', () => {
  const stage = (passed: number, failed: number): StageResult => ({
    name: 'tests',
    seconds: 1,
    files: [{ file: 'a.ts', seconds: 1, passed, failed, skipped: 0, excused: 0, cause: '' }],
    problems: [],
  });

  test('ends with the total of both, and fails if the first did', () => {
    const [file, printed] = [scratchFile(), silenced('log')];
    saveRun(file, [stage(5, 1)], 60);
    const { stages, seconds } = takeRun(file);
    expect([seconds, printSummary([...stages, stage(3, 0)], seconds)]).toEqual([60, false]);
    expect(printed.at(-1)).toEqual(['8 passed, 1 failed']);
  });

  test('fails if the first left no results, and never counts them twice', () => {
    const [file, printed] = [scratchFile(), silenced('log')];
    saveRun(file, [stage(5, 0)], 60);
    takeRun(file);
    expect(printSummary([...takeRun(file).stages, stage(3, 0)], 1)).toBe(false);
    expect(printed.at(-1)).toEqual(['3 passed, 1 failed']);
  });
});

test('a run that skips every test fails, unless the platform is the reason', () => {
  silenced('log');
  const stages = [{ name: 'unit', seconds: 1, problems: [], files: RUNNERS.Vitest(['left out by a filter']) }];
  expect([printSummary(stages, 1), printSummary(stages, 1, ['They need root.'])]).toEqual([false, true]);
});

test('the summary shows the share of each stage beside its budget, and passes above the budget', () => {
  const printed = silenced('log');
  const files = [{ file: 'a.ts', seconds: 1, passed: 1, failed: 0, skipped: 0, excused: 0, cause: '' }];
  const stages = [
    { name: 'unit', seconds: 450, budget: 1, files, problems: [] },
    { name: 'check', seconds: 150, budget: 4, files: [], problems: [] },
  ];
  expect(printSummary(stages, 600)).toBe(true);
  expect(printed.join('\n')).toMatch(
    /7:30 +75 % +1:00 +20 % +unit.*\n +2:30 +25 % +4:00 +80 % +check.*\n +10:00 +100 % +5:00 +100 % +total/,
  );
});

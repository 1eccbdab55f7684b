export interface FileResult {
  readonly file: string;
  readonly seconds: number;
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  /** The skipped tests that lack shared material. */
  readonly excused: number;
  readonly cause: string;
}
export interface StageResult {
  readonly name: string;
  readonly seconds: number;
  /** In minutes. */
  readonly budget?: number;
  readonly files: readonly FileResult[];
  readonly problems: readonly string[];
}
export const WITHOUT_SHARED: string;
export function readVitestReport(report: string): FileResult[];
export function readPlaywrightReport(report: string): FileResult[];
export function unexpectedSkips(files: readonly FileResult[]): string[];
export function saveRun(file: string, stages: readonly StageResult[], seconds: number): void;
export function takeRun(file: string): { stages: StageResult[]; seconds: number };
export function printSummary(stages: readonly StageResult[], seconds: number, skipReasons?: readonly string[]): boolean;
export function readSkipReasons(log: string): string[];

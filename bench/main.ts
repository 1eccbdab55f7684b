import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from '../scripts/findBrowser.mjs';
import { compareBuilds } from './compareBuilds.ts';
import { PAGE_PARTS, PARTS, type Part } from './parts.ts';
import { printPage, printRawResults, RAW_RESULTS, type Report } from './report.ts';
import { round } from './statistics.ts';

/**
 * Runs the named parts and prints their results. Without names, runs those of the page and also writes the results to the file.
 * `--against FOLDER` compares the edits with those of the build in that folder instead.
 */
export async function main(args: readonly string[], file: string): Promise<void> {
  if (args[0] === '--against') return runComparison(args.slice(1));
  const unknown = args.filter((name) => !Object.hasOwn(PARTS, name));
  if (unknown.length > 0) {
    return refuse(`Unknown part: ${unknown.join(', ')}. The parts are ${Object.keys(PARTS).join(', ')}.`);
  }
  const text = await runParts(
    args.length === 0 ? Object.entries(PAGE_PARTS) : Object.entries(PARTS).filter(([name]) => args.includes(name)),
  );
  if (args.length > 0) return;
  await writeFile(file, text);
  console.log(`Written to ${file}.`);
}

async function runComparison([folder, word, ...rest]: readonly string[]): Promise<void> {
  if (folder === undefined || rest.length > 0 || !existsSync(join(folder, 'index.html'))) {
    return refuse(
      '--against takes the dist folder of another build, and optionally a word from the title of a design.',
    );
  }
  await withServer(folder, (other) =>
    runParts([['both builds', (browser, own) => compareBuilds(browser, { own, other }, word)]]),
  );
}

function currentCommit(): string {
  const { status, stdout } = spawnSync('git', ['describe', '--always', '--dirty', '--abbrev=8', '--exclude=*'], {
    encoding: 'utf8',
  });
  return status === 0 ? stdout.trim() : 'unknown';
}

function refuse(message: string): void {
  console.error(message);
  process.exitCode = 2;
}

/** Serves a build on a free port while `use` runs. */
async function withServer<T>(folder: string, use: (url: string) => Promise<T>): Promise<T> {
  const server = await preview({
    logLevel: 'warn',
    build: { outDir: resolve(folder) },
    preview: { host: '127.0.0.1', port: 4199 },
  });
  try {
    return await use(server.resolvedUrls?.local[0] ?? '');
  } finally {
    await server.close();
  }
}

/** Prints the results, and returns them as Markdown. */
async function runParts(parts: readonly (readonly [name: string, run: Part])[]): Promise<string> {
  const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
  try {
    const reports: Report[] = [];
    for (const [name, run] of parts) {
      console.log(`Measuring ${name} ...`);
      const started = performance.now();
      const report = await withServer('dist', (url) => run(browser, url));
      reports.push(report);
      for (const { what, edit, value, unit } of report.targets)
        console.log(`  ${what}${edit ? `, ${edit}` : ''}: ${round(value)} ${unit}`);
      console.log(`  ${Math.round((performance.now() - started) / 1000)} s`);
    }
    await writeFile(RAW_RESULTS, printRawResults(reports));
    const text = printPage(currentCommit(), machine(browser.version()), reports);
    console.log(`\n${printRawResults(reports)}\n${text}`);
    return text;
  } finally {
    await browser.close();
  }
}

function machine(browser: string): string {
  const [cpu] = cpus();
  const memory = Math.round(totalmem() / 1024 ** 3);
  return `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, ${memory} GiB; Node ${process.versions.node}; Chromium ${browser}`;
}

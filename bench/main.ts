import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { chromium, type Browser } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from '../scripts/findBrowser.mjs';
import { compareBuilds } from './compareBuilds.ts';
import { benchEdits } from './edits.ts';
import { benchHeap } from './heap.ts';
import { benchAgainstRelease } from './release.ts';
import { benchStart } from './start.ts';
import { benchWideApp } from './wideApp.ts';
import { benchWideCommands } from './wideCommands.ts';

/** Measures the built app at `url`, or the built command, and returns blocks of Markdown. */
type Part = (browser: Browser, url: string) => Promise<readonly string[]>;

const PROGRAM = resolve('dist/cli/quorate.js');

/** The sections of the page of results, by the name that selects them on the command line. `wide` selects every `wide-…`. */
const PARTS: Readonly<Record<string, Part>> = {
  edits: benchEdits,
  start: (browser) => benchStart(browser, PROGRAM),
  heap: benchHeap,
  commands: () => Promise.resolve(benchAgainstRelease(PROGRAM)),
  'wide-commands': () => Promise.resolve(benchWideCommands(PROGRAM)),
  'wide-app': benchWideApp,
};

/**
 * Runs the named parts and prints their results. Without names, runs all and also writes the results to the file.
 * `--against FOLDER` compares the edits with those of the build in that folder instead.
 */
export async function main(args: readonly string[], file: string): Promise<void> {
  if (args[0] === '--against') return runComparison(args.slice(1));
  const unknown = args.filter((word) => !Object.keys(PARTS).some((name) => selects(word, name)));
  if (unknown.length > 0) {
    return refuse(`Unknown part: ${unknown.join(', ')}. The parts are ${Object.keys(PARTS).join(', ')}.`);
  }
  const text = await runParts(
    Object.entries(PARTS).filter(([name]) => args.length === 0 || args.some((word) => selects(word, name))),
  );
  if (args.length > 0) return;
  await writeFile(file, text);
  console.log(`Written to ${file}.`);
}

function selects(word: string, name: string): boolean {
  return name === word || name.startsWith(`${word}-`);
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
    const blocks = [
      '# Performance',
      `These figures are from one run of \`npm run bench\`, on ${machine(browser.version())}.`,
    ];
    for (const [name, run] of parts) {
      console.log(`Measuring ${name} ...`);
      const own = await withServer('dist', (url) => run(browser, url));
      // Printed at once, so that a later failure loses nothing.
      console.log(`\n${own.join('\n\n')}\n`);
      blocks.push(...own);
    }
    return `${blocks.join('\n\n')}\n`;
  } finally {
    await browser.close();
  }
}

function machine(browser: string): string {
  const [cpu] = cpus();
  const memory = Math.round(totalmem() / 1024 ** 3);
  return `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, ${memory} GiB; Node ${process.versions.node}; Chromium ${browser}`;
}

import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { chromium, type Browser } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from '../scripts/findBrowser.mjs';
import { compareBuilds } from './compareBuilds.ts';
import { benchEdits } from './edits.ts';
import { benchHeap } from './heap.ts';
import { benchStart } from './start.ts';
import { benchWideApp } from './wideApp.ts';
import { benchWideCommands } from './wideCommands.ts';

/** Measures the built app at `url`, or the built command, and returns a heading and further blocks of Markdown. */
type Part = (browser: Browser, url: string) => Promise<readonly string[]>;

const PROGRAM = resolve('dist/cli/quorate.js');

/** The sections of the page of results, by the name that selects them on the command line. `wide` selects every `wide-…`. */
const PARTS: Readonly<Record<string, Part>> = {
  edits: benchEdits,
  start: (browser) => benchStart(browser, PROGRAM),
  heap: benchHeap,
  'wide-commands': () => Promise.resolve(benchWideCommands(PROGRAM)),
  'wide-app': benchWideApp,
};

/**
 * Runs the named parts, or all, and replaces their sections in the file. A run that QUORATE_ONLY limits is only printed.
 * `--against FOLDER` compares the edits with those of the build in that folder instead.
 */
export async function main(args: readonly string[], file: string): Promise<void> {
  if (args[0] === '--against') return runComparison(args.slice(1));
  const unknown = args.filter((word) => !Object.keys(PARTS).some((name) => selects(word, name)));
  if (unknown.length > 0) {
    return refuse(`Unknown part: ${unknown.join(', ')}. The parts are ${Object.keys(PARTS).join(', ')}.`);
  }
  const parts = Object.entries(PARTS).filter(([name]) => args.length === 0 || args.some((word) => selects(word, name)));
  for (const [name, part] of parts) {
    const section = await runPart(name, part);
    if (process.env['QUORATE_ONLY'] === undefined)
      await writeFile(file, withSection(await readFile(file, 'utf8'), section));
  }
}

/** The page with `section` in place of the one that has its heading. */
function withSection(page: string, section: string): string {
  const headingOf = (text: string): string => text.slice(0, text.indexOf('\n'));
  const sections = page.trimEnd().split(/\n\n(?=## )/);
  const at = sections.findIndex((own) => headingOf(own) === headingOf(section));
  return `${(at === -1 ? [...sections, section] : sections.with(at, section)).join('\n\n')}\n`;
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
    runPart('both builds', (browser, own) => compareBuilds(browser, { own, other }, word)),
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
async function runPart(name: string, part: Part): Promise<string> {
  const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
  try {
    console.log(`Measuring ${name} ...`);
    const blocks = await withServer('dist', (url) => part(browser, url));
    const section = [...blocks, `Measured on ${machine(browser.version())}.`].join('\n\n');
    console.log(`\n${section}\n`);
    return section;
  } finally {
    await browser.close();
  }
}

function machine(browser: string): string {
  const [cpu] = cpus();
  return `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, with Node ${process.versions.node} and Chromium ${browser}`;
}

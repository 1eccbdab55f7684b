import { writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { chromium } from '@playwright/test';
import { preview } from 'vite';
import { findBrowser } from '../scripts/findBrowser.mjs';
import { PARTS } from './parts.ts';
import { printReports, type Report } from './report.ts';
import { round } from './statistics.ts';

/** Runs the named parts and prints their results. Without names, runs all parts and also writes the results to the file. */
export async function main(names: readonly string[], file: string): Promise<void> {
  const unknown = names.filter((name) => !Object.hasOwn(PARTS, name));
  if (unknown.length > 0) {
    console.error(`Unknown part: ${unknown.join(', ')}. The parts are ${Object.keys(PARTS).join(', ')}.`);
    process.exitCode = 2;
    return;
  }
  const server = await preview({ logLevel: 'warn', preview: { host: '127.0.0.1', port: 4199 } });
  try {
    const text = await runParts(names, server.resolvedUrls?.local[0] ?? '');
    console.log(`\n${text}`);
    if (names.length > 0) return;
    await writeFile(file, text);
    console.log(`Written to ${file}.`);
  } finally {
    await server.close();
  }
}

async function runParts(names: readonly string[], url: string): Promise<string> {
  const browser = await chromium.launch({ executablePath: findBrowser() ?? '' });
  try {
    const reports: Report[] = [];
    for (const [name, run] of Object.entries(PARTS)) {
      if (names.length > 0 && !names.includes(name)) continue;
      console.log(`Measuring ${name} ...`);
      const started = performance.now();
      const report = await run(browser, url);
      reports.push(report);
      for (const { what, value, unit } of report.targets) console.log(`  ${what}: ${round(value)} ${unit}`);
      console.log(`  ${Math.round((performance.now() - started) / 1000)} s`);
    }
    return printReports(machine(browser.version()), reports);
  } finally {
    await browser.close();
  }
}

function machine(browser: string): string {
  const [cpu] = cpus();
  const memory = Math.round(totalmem() / 1024 ** 3);
  return `${cpus().length} × ${cpu?.model.trim() ?? 'unknown processor'}, ${memory} GiB; Node ${process.versions.node}; Chromium ${browser}`;
}

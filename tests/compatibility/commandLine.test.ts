import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { releasesWith, type Release } from '../../e2e/support/releases.ts';
import { callsFor, type Call } from './commands.ts';
import { observe, type Observation } from './observe.ts';
import { runIn } from '../cli/quorate.ts';

const RECORD_WITH = process.env['QUORATE_RECORD'];

type Recorded = Call & Observation;

const runReleased = async (cwd, args, input) =>
  spawnSync(process.execPath, [resolve(RECORD_WITH), ...args], { cwd, input, maxBuffer: 2 ** 28 });

/** A recorded call after the upgrade steps of the release notes. */
const upgraded = (call: Call): Call => ({ ...call, line: call.line.replace(/^tell /, 'simulate ') });

async function recordingOf(release: Release): Promise<readonly Recorded[]> {
  const file = `${release.folder}.cli.json`;
  if (RECORD_WITH !== undefined && !existsSync(file)) {
    const recorded: Recorded[] = [];
    for (const call of callsFor(release)) {
      const { status, format, parts } = await observe(runReleased, release, call);
      recorded.push({ ...call, status, format, parts });
    }
    writeFileSync(file, `${JSON.stringify(recorded, null, 2)}\n`);
  }
  return JSON.parse(readFileSync(file, 'utf8')) as Recorded[];
}

// The calls need this file.
for (const release of releasesWith('waivers-and-options.quorate.json')) {
  const recording = await recordingOf(release);
  describe(`the command line of release ${release.name}`, () => {
    test.each(recording.map((call) => [call.line, call] as const))('quorate %s', async (_, call) => {
      const { status, format, parts, text } = await observe(runIn, release, upgraded(call));
      const matches = (pattern: string): boolean => new RegExp(pattern, 'm').test(text);
      expect({
        status,
        format,
        missing: call.parts.filter((part) => !parts.includes(part)),
        notShown: (call.shows ?? []).filter((pattern) => !matches(pattern)),
        notHidden: (call.hides ?? []).filter(matches),
      }).toEqual({ status: call.status, format: call.format, missing: [], notShown: [], notHidden: [] });
    });
  });
}

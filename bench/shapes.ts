import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { printDesign } from '../src/core/model/printDesign.ts';
import { designOfDatabases, designOfPairs } from './designs.ts';

/** A family of designs that grow in one direction. */
export interface Shape {
  readonly name: string;
  /** What the size counts. */
  readonly unit: string;
  readonly usualSize: number;
  /** The design file. */
  text(size: number): string;
}

const GENERATOR = resolve(process.env['QUORATE_SHARED'] ?? '../shared', 'cases/sizes/gen.mjs');

function generated(name: string, unit: string, usualSize: number): Shape[] {
  const text = (size: number): string =>
    execFileSync(process.execPath, [GENERATOR, name, String(size)], { encoding: 'utf8', maxBuffer: Infinity });
  return existsSync(GENERATOR) ? [{ name, unit, usualSize, text }] : [];
}

/** Without the shared material, its shapes are left out. */
export const SHAPES: readonly Shape[] = [
  { name: 'pairs', unit: 'servers', usualSize: 10, text: (size) => printDesign(designOfPairs(size)) },
  ...generated('drbd', 'resources on one pair', 20),
  ...generated('san', 'LUNs on five servers', 4),
  ...generated('gluster', 'nodes in one pool', 30),
  ...generated('sites', 'servers in three sites', 9),
  ...generated('views', 'views of ten servers', 3),
  { name: 'nas', unit: 'databases on one filer', usualSize: 6, text: (size) => printDesign(designOfDatabases(size)) },
];

/** A design file with a slash after each mount point, which gives each mount a finding with a safe fix. */
export function withTrailingSlashes(text: string): string {
  return JSON.stringify(JSON.parse(text), (_, value: { type?: unknown; path?: string } | null) =>
    value?.type === 'mount' ? { ...value, path: `${value.path}/` } : value,
  );
}

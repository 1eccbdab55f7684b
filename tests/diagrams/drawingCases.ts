import { readFileSync } from 'node:fs';
import { engine } from '../../src/engine/engine.ts';
import { sharedPath } from '../support/shared.ts';

export const CASES = ['gluster', 'linode', 'pair', 'seafile', 'two-sites', 'two-sites-linked'];

const pathOf = (name) => `cases/drawing/${name}.quorate.json`;

export const CASE_PATHS = CASES.map(pathOf);

/** A design that was drawn in the app, as a user would draw it. */
export function caseNamed(name) {
  return engine.load(readFileSync(sharedPath(pathOf(name)), 'utf8')).value;
}

import { readFileSync } from 'node:fs';
import type { Design } from '../../src/core/model/design.ts';
import { engine } from '../../src/engine/engine.ts';
import { sharedPath } from './shared.ts';

/** Designs that were drawn in the app. Read them only in a suite of `describeShared` with this folder. */
export const TRIAL = 'cases/trial';
export const TRIAL_NAMES = ['grommunio', 'grommunio-san', 'moodle', 'ovirt', 'recovery', 'sap-nfs'];

export function trialDesign(name: string): Design {
  const loaded = engine.load(readFileSync(sharedPath(TRIAL, `${name}.quorate.json`), 'utf8'));
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
  return loaded.value;
}

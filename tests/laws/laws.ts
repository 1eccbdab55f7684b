import type { Design } from '../../src/core/model/design.ts';
import { law as comparison } from './comparison.law.ts';
import { law as copyIsRemote } from './copyIsRemote.law.ts';
import { law as errors } from './errors.law.ts';
import { law as fencingStopsTheNode } from './fencingStopsTheNode.law.ts';
import { law as fixes } from './fixes.law.ts';
import { law as harmfulValues } from './harmfulValues.law.ts';
import { law as importAgrees } from './importAgrees.law.ts';
import { law as lessIsNotBetter } from './lessIsNotBetter.law.ts';
import { law as knownState } from './knownState.law.ts';
import { law as linksShareNoPort } from './linksShareNoPort.law.ts';
import { law as namesAreLocal } from './namesAreLocal.law.ts';
import { law as oneState } from './oneState.law.ts';
import { law as recovery } from './recovery.law.ts';
import { law as sameFigures } from './sameFigures.law.ts';
import { law as waiver } from './waiver.law.ts';

/** A property of every design. It returns a sentence for each violation. */
export type Law = (design: Design) => readonly string[];

/** Each law lists its exceptions, with their reasons. */
export const laws = Object.entries({
  errors,
  fixes,
  comparison,
  recovery,
  // One design has one answer, and saying less never improves it.
  waiver,
  lessIsNotBetter,
  sameFigures,
  knownState,
  oneState,
  // Independence is physical.
  fencingStopsTheNode,
  linksShareNoPort,
  copyIsRemote,
  namesAreLocal,
  // A typed value gets the checks of an imported one.
  harmfulValues,
  importAgrees,
});

export function violationsOf(design: Design): readonly string[] {
  return laws.flatMap(([name, law]) => law(design).map((violation) => `${name}: ${violation}`));
}

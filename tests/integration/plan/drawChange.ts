// Draws a running system and a target for it from a seed.
import * as fc from 'fast-check';
import { isBlocking } from '../../../src/core/rules/runRules.ts';
import { engine } from '../../../src/engine/engine.ts';
import { findDifferences } from '../../../src/engine/findDifferences.ts';
import { planChange } from '../../../src/plan/planChange.ts';
import { elementsOf } from '../../import/findingsOf.ts';
import { variants } from '../../variants/index.ts';
import { deployedFiles, importDeployed } from './deployedFiles.ts';
import { applyFix, DESIGN_MISTAKES, EDITS, FILE_MISTAKES } from './edits.ts';
import { groupOf } from '../../../src/kinds/common/index.ts';
import { generate } from '../../support/generate.ts';

export const KINDS = [...Object.keys(EDITS), 'fix of a design', 'fix of a file', 'several edits'];

/** Which sides are imported, and the operating system. Only the files of an import can leave the system unknown. */
export const SETUPS = [
  { imports: 'neither', os: 'debian-12' },
  { imports: 'both', os: 'sles-15' },
  { imports: 'both', os: 'unknown' },
  { imports: 'neither', os: 'sles-15' },
  { imports: 'both', os: 'debian-12' },
  { imports: 'current', os: 'debian-12' },
  { imports: 'current', os: 'sles-15' },
];

/** Some edits suit only one attempt in several hundred, such as the removal of an export. */
const MAX_ATTEMPTS = 4_000;

/** Ends an attempt whose design does not suit the edit. */
class Unsuitable extends Error {}

function assume(condition) {
  if (!condition) throw new Unsuitable();
}

function pickerOf(seed) {
  let numbers = [];
  let batch = 0;
  return (items) => {
    assume(items.length > 0);
    if (numbers.length === 0) numbers = generate(fc.noBias(fc.nat()), 8_000, seed + batch++);
    return items[numbers.pop() % items.length];
  };
}

const compare = (first, second) =>
  findDifferences({ design: first, isConfig: first.imported !== undefined }, { design: second, isConfig: false });

const errorsOf = (design) => engine.analyze(design).findings.filter(isBlocking);

/** A variant with one Pacemaker cluster. GlusterFS has its own tests, with running daemons. */
function drawDesign(os, pick) {
  const { id, design: make } = pick(variants);
  const given = make();
  const [cluster] = elementsOf(given, 'cluster');
  assume(cluster && cluster.manager !== 'drbd-reactor' && elementsOf(given, 'gluster-volume').length === 0);
  // crm_simulate does not record that it has unfenced a node, so it would never come to rest.
  assume(!elementsOf(given, 'fence-device').some(({ agent }) => /scsi|mpath/.test(agent)));
  return { id, design: engine.setTargetOs(os === 'unknown' ? 'debian-12' : os)(given, () => 'unused') };
}

function editOf(kind, pick, sound) {
  if (kind === 'several edits')
    return (design) => [1, 2, 3].reduce((one) => pick(Object.values(EDITS))(one, pick), design);
  if (EDITS[kind]) return (design) => EDITS[kind](design, pick);
  const known = new Set(engine.analyze(sound).findings.map(({ ruleId }) => ruleId));
  return (design) => applyFix(design, pick, ({ ruleId }) => /^(?:cluster|drbd)\//.test(ruleId) && !known.has(ruleId));
}

/** True if two services of one group are in different groups in the target. */
function splitsGroup(design, target) {
  const [before, after] = [design, target].map((one) => engine.analyze(one).index);
  return elementsOf(design, 'service').some(({ id }) => {
    const members = groupOf(id, before)?.services ?? [];
    return new Set(members.flatMap((one) => groupOf(one.id, after) ?? [])).size > 1;
  });
}

function attempt(kind, { imports, os }, pick) {
  const { id, design: sound } = drawDesign(os, pick);
  const edit = editOf(kind, pick, sound);
  const design = kind === 'fix of a design' ? pick(DESIGN_MISTAKES)(sound, pick) : sound;
  assume(errorsOf(sound).length === 0);
  const lacking = kind === 'fix of a file' ? pick(FILE_MISTAKES) : '';
  const files = Object.fromEntries(
    Object.entries(deployedFiles(design)).map(([path, text]) => [path, text.replace(lacking, '')]),
  );
  const isImported = imports !== 'neither' || kind === 'fix of a file';
  const isEditedImport = imports === 'both' || kind === 'fix of a file';
  const current = isImported ? importDeployed(files, design, os !== 'unknown') : design;
  // Files do not keep a preferred server that a constraint overrides. With a drawn target, that would be a second change.
  if (isImported && !isEditedImport) assume(compare(current, design).length === 0);
  const start = isEditedImport ? current : design;
  const target = edit(start);
  const known = new Set(errorsOf(start).map(({ ruleId, elementId }) => ruleId + elementId));
  assume(errorsOf(target).every(({ ruleId, elementId }) => known.has(ruleId + elementId)));
  // An edit counts if the files would show it: in the bundle of a drawn target, or in a comparison with the imported files.
  const differences = compare(current, target);
  assume(differences.length > 0 && (isEditedImport || JSON.stringify(deployedFiles(target)) !== JSON.stringify(files)));
  const plan = planChange({ design: current, isConfig: isImported }, target);
  const edited = Object.values(target.elements).filter((one) => one !== start.elements[one.id]);
  const splitsImportedGroup = isImported && splitsGroup(start, target);
  return { splitsImportedGroup, edited, variant: id, design, files, target, plan };
}

/** The first change of this kind that the seed gives. Its target differs from the running system, and has no new error. */
export function drawChange(kind, setup, seed) {
  const pick = pickerOf(seed);
  for (let count = 0; count < MAX_ATTEMPTS; count += 1) {
    try {
      return attempt(kind, setup, pick);
    } catch (error) {
      if (!(error instanceof Unsuitable)) throw error;
    }
  }
  throw new Error(`No variant suits the edit "${kind}".`);
}

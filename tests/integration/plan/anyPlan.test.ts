// The plans for random changes, applied by their apply.sh with the real tools of Pacemaker and DRBD.
import * as fc from 'fast-check';
import { describe, test } from 'vitest';
import { engine } from '../../../src/engine/engine.ts';
import { describeDifference, findDifferences } from '../../../src/engine/findDifferences.ts';
import { PLAN_LAB_TOOLS } from '../../hosts/planLab.ts';
import { everyNth, isFull, sample } from '../../support/full.ts';
import { hasTools } from '../hasTools.ts';
import { CIB, configurationOf, deployedFiles, importDeployed, SECRET } from './deployedFiles.ts';
import { drawChange, KINDS, SETUPS } from './drawChange.ts';
import { withRunningHosts } from './runningHosts.ts';
import { generate } from '../../support/generate.ts';

/** The cases go through the kinds of edits and the setups, whose numbers have no common divisor. */
const RUNS = Number(process.env['QUORATE_RUNS'] ?? KINDS.length * (isFull ? SETUPS.length : 1));

const drawn = generate(fc.noBias(fc.nat()), RUNS).map((seed, at) => ({
  seed,
  kind: KINDS[at % KINDS.length],
  ...SETUPS[at % SETUPS.length],
}));

/** The default run has one case with pcs and one with crm. */
const cases = process.env['QUORATE_RUNS'] ? drawn : sample(drawn, everyNth(24));

const LEFT_TO_ADMINISTRATOR = /^(?:Move the data of|Check by hand whether a service uses|Change the exports of)/;

const byName = (first, second) => first.localeCompare(second);

const describeAll = (differences) => differences.map((one) => describeDifference(one, ['the hosts', 'the target']));

/** The resources that the scheduler has stopped, restarted, moved or demoted, by the number of the step. */
function interruptedByStep(log) {
  const interrupted = {};
  let step;
  for (const line of log.split('\n')) {
    step = /run\.sh \w+ (\d+)/.exec(line)?.[1] ?? step;
    const [, id] = /^action (?!Start|Promote|Fence \(on\))\S+ +([^\s:]+)/.exec(line) ?? [];
    if (id) interrupted[step] = [...new Set([...(interrupted[step] ?? []), id])].sort(byName);
  }
  return interrupted;
}

/** The files with the CIB reduced to the elements of its configuration, in their order. */
function comparable(files) {
  const tags = configurationOf(files[CIB])
    .replace(/<([\w-]+)([^<>]*)>\s*<\/\1>/g, '<$1$2/>')
    .match(/<[^>]*>/g);
  const sorted = (tag) => [tag.split(/[ >]/)[0], ...(tag.match(/[\w-]+="[^"]*"/g) ?? []).sort()].join(' ');
  return { ...files, [CIB]: tags.map(sorted) };
}

describe.skipIf(!hasTools(...PLAN_LAB_TOOLS))(
  'a plan reaches its target, restarts what it names, and can be undone',
  () => {
    test.concurrent.for(cases)(
      '$kind, imported: $imports, OS: $os, seed $seed',
      async ({ kind, seed, ...setup }, { expect }) => {
        const { variant, edited, design, files, target, plan, splitsImportedGroup } = drawChange(kind, setup, seed);
        const steps = plan.value?.steps ?? [];
        const outline = [
          variant,
          ...edited.map((one) => JSON.stringify({ ...one, imported: undefined })),
          ...steps.map((one, at) => `${at + 1}. ${one.title}. ${one.explanation ?? ''}`),
        ].join('\n');
        // No planner rearranges the groups of an import.
        if (splitsImportedGroup) return expect(plan.error?.problems[0].message, outline).toContain('imported group');
        expect(plan.error, outline).toBeUndefined();
        const manual = steps.flatMap(({ impact, title }, at) =>
          impact === 'manual' && !title.startsWith('Enter a secret') ? at + 1 : [],
        );
        // Only data, paths that an import does not show, and filers are left to the administrator.
        const isRightlyManual = steps.some(
          ({ title, impact }) => impact === 'manual' && LEFT_TO_ADMINISTRATOR.test(title),
        );
        expect(isRightlyManual || (manual.length === 0 && steps.length > 0), outline).toBe(true);
        await withRunningHosts(design, files, async (hosts) => {
          const before = hosts.files();
          hosts.load(plan.value);
          if (plan.value.warning || manual.length === steps.length) {
            const stopped = await hosts.apply(['--yes']);
            expect(stopped.output, outline).toContain('(manual)');
            if (plan.value.warning) expect(stopped.code, outline).not.toBe(0);
            expect(interruptedByStep(hosts.takeLog()), outline).toEqual({});
            return expect(comparable(hosts.files()), outline).toEqual(comparable(before));
          }
          const applied = await hosts.apply(['--yes', ...manual.flatMap((step) => ['--done', String(step)])]);
          expect(applied.code, `${outline}\n${applied.output}`).toBe(0);

          const imported = (texts) => ({
            design: importDeployed(texts, design, setup.os !== 'unknown'),
            isConfig: true,
          });
          const result = imported(hosts.files());
          // Files do not keep a preferred server that a constraint overrides, before or after.
          const lost =
            setup.imports === 'neither' && !target.imported
              ? describeAll(findDifferences(imported(files), { design, isConfig: false }))
              : [];
          const left = describeAll(findDifferences(result, { design: target, isConfig: false }));
          expect
            .soft(
              left.filter((one) => !lost.includes(one)),
              outline,
            )
            .toEqual([]);
          // The hosts keep the identifiers that the plan records in this file.
          const next = plan.value.files.find(({ path }) => path === 'design.quorate.json');
          const reached = next ? engine.load(next.content).value : target;
          // Two imports are also compared in the statements that no field holds.
          if (setup.imports === 'neither' && !target.imported)
            expect.soft(describeAll(findDifferences(result, imported(deployedFiles(reached)))), outline).toEqual([]);

          const interrupted = interruptedByStep(hosts.takeLog());
          // A step that lists both sides of a new colocation says so. Any other one lists exactly what is interrupted.
          const named = steps.flatMap(({ restarts, explanation = '' }, at) => {
            const isPossible = (id) =>
              !explanation.includes('Either side may move') || interrupted[at + 1]?.includes(id);
            return restarts.length > 0 ? [[at + 1, restarts.filter(isPossible).toSorted(byName)]] : [];
          });
          expect.soft(interrupted, outline).toEqual(Object.fromEntries(named));

          const undone = await hosts.apply(['--undo', '--yes']);
          expect(undone.code, `${outline}\n${undone.output}`).toBe(0);
          expect(comparable(hosts.files()), outline).toEqual(comparable(before));
          expect(applied.output + undone.output).not.toContain(SECRET);
        });
      },
    );
  },
);

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import type { Finding } from '../../src/core/rules/rule.ts';
import { engine } from '../../src/engine/engine.ts';
import { arbitraryDesign } from '../arbitraries/design.ts';
import { deepFreeze } from '../support/deepFreeze.ts';
import { everyNth, sample, sampleRuns } from '../support/full.ts';

const RUNS = { numRuns: sampleRuns(60) };
const SLOW = 60_000;

/** Errors that make it ambiguous which of two elements applies; other findings then depend on sibling order. */
const AMBIGUOUS = [
  'cluster/server-in-two-clusters',
  'common/filesystem-moves-apart',
  'common/mount-path-duplicate',
  'drbd/replicas-on-one-server',
  'gluster/brick-position-duplicate',
  'san/volume-group-duplicate',
  'san/volume-group-malformed',
];

function isAmbiguous({ ruleId, elementId, message }: Finding): boolean {
  // Two empty mount points are ambiguous too, but are not reported as duplicates.
  if (ruleId === 'common/mount-path-malformed') return message.includes('has no');
  // The constraint that closes a cycle is left out, and sibling order decides which one that is.
  if (ruleId === 'common/placement-not-met') return message.includes('circular');
  return AMBIGUOUS.includes(ruleId) || (ruleId === 'common/storage-used-twice' && elementId.startsWith('lun-'));
}

const clearDesign = arbitraryDesign.map((design) => {
  const { findings } = engine.analyze(design);
  return engine.remove(
    design,
    findings.filter(isAmbiguous).map(({ elementId }) => elementId),
  );
});

/** The findings, ignoring their order and their fixes, which are functions. */
function formatFindings(design: Design, rename: (id: string) => string = (id) => id): string[] {
  const say = ({ ruleId, severity, elementId, message, related, waived }: Finding): string =>
    JSON.stringify([ruleId, severity, rename(elementId), message, related.map(rename).sort(), waived]);
  return engine.analyze(design).findings.map(say).sort();
}

/** Ten items spread over the list, or all in the full run. Each fix costs a check of the whole design. */
function someOf<T>(list: readonly T[]): readonly T[] {
  return sample(list, everyNth(Math.ceil(list.length / 10)));
}

/** Two elements with the same name can produce identical findings. */
function countLike(design: Design, like: Pick<Finding, 'ruleId' | 'elementId' | 'message'>): number {
  const isLike = ({ ruleId, elementId, message }: Finding): boolean =>
    ruleId === like.ruleId && elementId === like.elementId && message === like.message;
  return engine.analyze(design).findings.filter(isLike).length;
}

test(
  'the designs are valid, and most rules find something in some of them',
  async () => {
    const found = new Set<string>();
    await fc.assert(
      fc.property(arbitraryDesign, (design) => {
        expect(engine.load(printDesign(design))).toMatchObject({ ok: true });
        for (const { ruleId } of engine.analyze(design).findings) found.add(ruleId);
      }),
      { numRuns: 60, seed: 1 },
    );
    expect(found.size).toBeGreaterThan(engine.rules.length * 0.6);
  },
  SLOW,
);

test(
  'no rule throws or modifies its input',
  async () => {
    await fc.assert(
      fc.property(arbitraryDesign, (design) => {
        const before = JSON.stringify(design);
        for (const { message, remedy } of engine.analyze(deepFreeze(design)).findings) {
          expect(message.endsWith('.') && remedy.endsWith('.')).toBe(true);
        }
        expect(JSON.stringify(design)).toBe(before);
      }),
      RUNS,
    );
  },
  SLOW,
);

test(
  'every fix gives a valid design, is idempotent, and resolves its finding',
  async () => {
    await fc.assert(
      fc.property(arbitraryDesign, (design) => {
        const mendable = engine.analyze(deepFreeze(design)).findings.filter(({ fix }) => fix !== undefined);
        for (const { ruleId, elementId, message, fix } of someOf(mendable)) {
          if (!fix) continue;
          let count = 0;
          const newId = (type: string): string => `${type}-new-${(count += 1)}`;
          const fixed = fix.edit(design, newId);
          expect(engine.load(printDesign(fixed))).toMatchObject({ ok: true });
          expect(fix.edit(fixed, newId)).toEqual(fixed);
          const like = { ruleId, elementId, message };
          expect(countLike(fixed, like)).toBeLessThan(countLike(design, like));
        }
      }),
      { numRuns: sampleRuns(25) },
    );
  },
  SLOW,
);

test(
  'what is found depends neither on sibling order nor on the order in the file',
  async () => {
    // Namesakes that differ in nothing else are numbered in the order of the outline.
    const withoutNumbers = (design) =>
      formatFindings(design)
        .map((one) => one.replace(/\(no\. \d+\)/g, '(no.)'))
        .sort();
    const shuffled = clearDesign.chain((design) =>
      fc
        .shuffledSubarray(Object.keys(design.elements), { minLength: Object.keys(design.elements).length })
        .map((ids): [Design, Design] => {
          const elements = ids.flatMap((id, order) => {
            const element = design.elements[id];
            return element ? [[id, { ...element, order }] as const] : [];
          });
          return [design, { ...design, elements: Object.fromEntries(elements) }];
        }),
    );
    await fc.assert(
      fc.property(shuffled, ([design, other]) => {
        expect(withoutNumbers(other)).toEqual(withoutNumbers(design));
      }),
      RUNS,
    );
  },
  SLOW,
);

test(
  'renaming ids changes nothing but ids',
  async () => {
    await fc.assert(
      fc.property(arbitraryDesign, fc.nat(), (design, salt) => {
        const ids = Object.keys(design.elements);
        const renamed = new Map(ids.map((id, at) => [id, `x${(at * 7919 + salt) % 100_003}-${at}`]));
        const other = JSON.parse(
          JSON.stringify(design).replace(/"([a-z-]+-\d+)"/g, (whole, id: string) => {
            const next = renamed.get(id);
            return next === undefined ? whole : `"${next}"`;
          }),
        ) as Design;
        const waivers = Object.values(other.waivers).map(
          (entry) => [`${entry.ruleId} ${entry.elementId}`, entry] as const,
        );
        expect(formatFindings({ ...other, waivers: Object.fromEntries(waivers) })).toEqual(
          formatFindings(design, (id) => renamed.get(id) ?? id),
        );
      }),
      RUNS,
    );
  },
  SLOW,
);

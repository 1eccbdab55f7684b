import { describe, expect, test } from 'vitest';
import { contentOf, LINKED_DESIGN, releases, releasesWith } from '../../e2e/support/releases.ts';
import type { Design } from '../../src/core/model/design.ts';
import { printDesign } from '../../src/core/model/printDesign.ts';
import { isBlocking } from '../../src/core/rules/runRules.ts';
import { engine } from '../../src/engine/engine.ts';
import { readDesignLink } from '../../src/formats/link/designLink.ts';

/** The errors that the release itself reported for a design, and those for which docs/guide/upgrading.md has a step. */
const ERRORS: Readonly<Record<string, readonly string[]>> = {
  'imported-iscsi.quorate.json': ['common/iscsi-initiators-missing'],
  'imported-with-unknowns.quorate.json': ['drbd/no-fencing-no-quorum'],
  'imported-with-faults.quorate.json': ['cluster/member-without-fence-device', 'cluster/member-without-fence-device'],
};

function load(text: string): Design {
  const loaded = engine.load(text);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.error));
  return loaded.value;
}

test('there is a release with designs', () => {
  expect(releases.flatMap(({ designs }) => designs)).toContain(LINKED_DESIGN);
});

describe.each(releases)('release $name', ({ designs, read }) => {
  test.each(designs)('%s opens whole, has no new errors, and its waivers still apply', (path) => {
    const design = load(read(path));
    expect(contentOf(printDesign(design))).toEqual(contentOf(read(path)));
    const { findings } = engine.analyze(design);
    expect(findings.filter(isBlocking).map(({ ruleId }) => ruleId)).toEqual(ERRORS[path] ?? []);
    const waived = findings.flatMap(({ ruleId, elementId, waived: reason }) =>
      reason === undefined ? [] : `${ruleId} ${elementId}`,
    );
    expect(new Set(waived)).toEqual(new Set(Object.keys(design.waivers)));
  });

  test('all its rule ids exist', () => {
    const known = new Set(engine.rules.map(({ id }) => id));
    const released = read('rule-ids.txt').trim().split('\n');
    expect(released.filter((id) => !known.has(id))).toEqual([]);
  });
});

describe.each(releasesWith('permalink-fragment.txt'))('the links of release $name', ({ read }) => {
  test.each(['permalink-fragment.txt', 'view-only-link.txt'])('%s opens whole', (path) => {
    const link = readDesignLink(new URL(read(path).trim(), 'http://localhost/').hash);
    if (!link.ok) throw new Error(JSON.stringify(link.error));
    expect(contentOf(printDesign(load(link.value)))).toEqual(contentOf(read(LINKED_DESIGN)));
  });
});

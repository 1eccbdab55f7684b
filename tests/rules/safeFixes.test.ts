import { describe, expect, test } from 'vitest';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import type { Design } from '../../src/core/model/design.ts';
import { addedProblems } from '../../src/core/rules/diffFindings.ts';
import { completeFix } from '../../src/core/rules/fixDesign.ts';
import { engine } from '../../src/engine/engine.ts';
import { spreadTemplates } from '../laws/spreadTemplates.ts';
import { caseDesign } from '../support/caseDesigns.ts';
import { change } from './designs.ts';

const runChecks = (design: Design) => engine.analyze(design).findings;
const findingOf = (design: Design, id: string) => runChecks(design).find(({ ruleId }) => ruleId === id);
const newIdFor = (design: Design) => sequentialIds(design.elements);

test('the fix for a mounted pair that became dual-primary is complete in one step', () => {
  const design = change('drbd-single-primary', {
    ...Object.fromEntries(['ldap', 'database', 'imap', 'smtp', 'web'].map((role) => [`service-${role}`, null])),
    'cluster-kolab': null,
    'drbd-kolab': { mode: 'dual-primary' },
    'drbd-kolab-bob': { role: 'primary' },
  })();
  const finding = findingOf(design, 'drbd/dual-primary-with-local-filesystem');
  const fixed = completeFix(design, finding, { runChecks, newId: newIdFor(design) }).design;
  const all = Object.values(fixed.elements);
  expect(all.filter(({ type }) => type === 'cluster')).toMatchObject([{ noQuorumPolicy: 'freeze' }]);
  expect(all.filter(({ type }) => type === 'mount')).toMatchObject([{ standbyIds: [] }, { standbyIds: [] }]);
  expect(addedProblems(runChecks(design), runChecks(fixed)).map(({ message }) => message)).toEqual([]);
  const { done } = engine.applySafeFixes(design, { newId: newIdFor(design), wants: (one) => one === finding });
  expect(done).toContain(finding);
});

test('a fix that makes the loss of a site fatal is withheld, with the reason', () => {
  const design = new Map(spreadTemplates).get('web-application at 2 sites')();
  const { done, withheld } = engine.applySafeFixes(design, { newId: newIdFor(design) });
  const RULE = 'cluster/two-members-without-quorum-device';
  expect(done.map(({ ruleId }) => ruleId)).not.toContain(RULE);
  expect(withheld.find(({ finding }) => finding.ruleId === RULE).harm).toContainEqual(
    expect.stringMatching(/^The loss of Site 2 stops/),
  );
});

describe('server quorum at two sites', () => {
  test('is a decision, and its preview names the site that becomes fatal', () => {
    const design = caseDesign('agreement/safe-fix-makes-second-site-fatal');
    const { fix, alternatives, remedy } = findingOf(design, 'gluster/server-quorum-off');
    expect(fix).toBeUndefined();
    expect(remedy).toMatch(/first add a peer at a third site/);
    expect(engine.addedOutages(design, alternatives[0].edit(design))).toContainEqual(expect.stringMatching(/: DCB\.$/));
  });
});

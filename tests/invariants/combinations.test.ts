import { expect, test } from 'vitest';
import { collectConfigs } from '#bundle/files/collectConfigs.ts';
import { ConfigProblem } from '#bundle/files/configProblem.ts';
import { patchElement, putElement } from '#core/edits/edit.ts';
import { buildEdit } from '#core/edits/editBuilder.ts';
import { sequentialIds } from '#core/edits/sequentialIds.ts';
import type { Design } from '#core/model/design.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { isBlocking } from '#core/rules/runRules.ts';
import { hostNames } from '#engine/designFiles.ts';
import { engine } from '#engine/engine.ts';
import { assignAddress, Network, Server } from '#kinds/common/index.ts';
import { generators } from '#kinds/generators.ts';
import { everyNth, isInSlice, sample } from '../support/full.ts';
import { copiedValues, crossedReferences } from './crossEdits.ts';
import { readDoubleClaims } from './readDoubleClaims.ts';
import { templatePairs } from './templatePairs.ts';

/** What is wrong with the generated files. A refusal counts too, because `check` has to announce it. */
function faultsInFiles(design: Design): string[] {
  const { view, index } = engine.analyze(design);
  try {
    const files = collectConfigs(
      generators.flatMap((kind) => kind.configs(view)),
      hostNames(index),
    );
    return readDoubleClaims(new Map(files.map(({ path, lines }) => [path, lines.map(({ text }) => text).join('\n')])));
  } catch (problem) {
    if (problem instanceof ConfigProblem) return [problem.message];
    throw problem;
  }
}

const errorsOf = (design: Design) => engine.analyze(design).findings.filter(isBlocking);

/** Another error must not stand in for these, because the user would correct it and get the bundle. */
const ON_MANAGERS = /two-cluster-managers|server-in-two-clusters|-duplicate/;

/** Gives each server an address in each network, so that no missing address hides the effect of a reference. */
function onAllNetworks(design: Design): Design {
  const { index } = engine.analyze(design);
  return buildEdit(engine.catalog, (builder) => {
    for (const server of index.all(Server))
      for (const { id } of index.all(Network)) assignAddress(builder, server.id, id);
  })(design, sequentialIds(design.elements));
}

const SAMPLE = ['drbd-cross-link and san', 'glusterfs and ha-nfs', 'nas and drbd-iscsi'];
const pairs = templatePairs.map((pair, turn) => ({ ...pair, turn }));

test.each(sample(pairs, ({ title }) => SAMPLE.includes(title)).filter(isInSlice))(
  'without an error, the files have no double claim: $title',
  ({ join, turn }) => {
    const { design, isFirst } = join();
    const connected = onAllNetworks(design);
    expect([...errorsOf(design), ...errorsOf(connected), ...faultsInFiles(design)]).toEqual([]);
    const alike = groupBy(
      [...copiedValues(design, isFirst), ...crossedReferences(design, isFirst)],
      ({ title }) => title,
    );
    const faulty = sample([...alike.values()], everyNth(2, turn)).flatMap((edits) => {
      // Each pair takes another of the alike edits.
      const { title, changed, isReference } = edits[(turn * 31) % edits.length]!;
      const edited = putElement(isReference ? connected : design, changed());
      const [fault] = faultsInFiles(edited);
      return fault === undefined
        ? []
        : {
            fault: `${title}: ${fault}`,
            isReported: errorsOf(edited).some(({ ruleId }) => !fault.startsWith('manager') || ON_MANAGERS.test(ruleId)),
          };
    });
    expect(faulty.length).toBeGreaterThan(0);
    expect(faulty.flatMap(({ fault, isReported }) => (isReported ? [] : fault))).toEqual([]);
  },
);

test.each([
  ['fence-bob', { ip: '10.3.1.31' }, /address 10.3.1.31: BMC of alice and BMC of bob/],
  ['drbd-imap', { port: 7788 }, /alice: port 7788/],
  ['disk-alice-imap', { device: '/dev/vg0/ldap' }, /alice: device/],
  ['drbd-imap-volume-0', { minor: 0 }, /alice: device \/dev\/drbd0/],
  ['san-controller-a', { port: '10.10.1.31' }, /address 10.10.1.31/],
  ['drbd-imap-volume-0', { volumeGroup: 'vg0' }, /alice: volume group vg0/],
  ['member-kolab2', { clusterId: 'cluster-kolab' }, /manager of volume group/],
])('the reader finds a planted conflict: %s %o', (id, fields, fault) => {
  const { design } = pairs.find(({ title }) => title === SAMPLE[0])!.join();
  expect(faultsInFiles(patchElement(onAllNetworks(design), id, fields)).join('\n')).toMatch(fault);
});

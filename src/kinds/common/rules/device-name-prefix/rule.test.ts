import { expect, test } from 'vitest';
import { putElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import type { Finding } from '#core/rules/rule.ts';
import { engine } from '#engine/engine.ts';
import { sanFabrics } from '#templates/production/sanFabrics.ts';
import { change, onTarget, template, type MakeDesign } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { twoVolumesOnDrbd } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

const minors = (ldap: number, imap: number): MakeDesign =>
  change('drbd-cross-link', { 'drbd-ldap-volume-0': { minor: ldap }, 'drbd-imap-volume-0': { minor: imap } });

/** Two logical volumes in one resource group, in the order in which they start. */
const volumes = (first: string, second: string): MakeDesign =>
  change(twoVolumesOnDrbd, {
    'filesystem-drbd-kolab-volume-0': { logicalVolume: first },
    'filesystem-projects': { logicalVolume: second },
  });

const aliases = change(() => engine.startFrom(sanFabrics), {
  'lun-mail': { alias: 'data1', volumeGroup: '' },
  'lun-database': { alias: 'data10', volumeGroup: '' },
});

const ldap = { reports: ['mount-alice-srv-ldap'], message: /drbd1\).*drbd10\)/, fixable: true };
const projects = { reports: ['mount-alice-srv-projects'], message: /mapper\/vg_shares-data\)/, fixable: false };

ruleCases(rule, {
  bad: {
    'minors 1 and 10': { design: minors(1, 10), ...ldap },
    'the same on Debian 13': { design: onTarget('debian-13', minors(1, 10)), ...ldap },
    'the same on SLES': { design: onTarget('sles-15', minors(1, 10)), ...ldap },
    'data starts after data2': { design: volumes('data2', 'data'), ...projects },
    'data and data-old with whole-word matching': {
      design: onTarget('ubuntu-26.04', volumes('data-old', 'data')),
      ...projects,
    },
    'multipath aliases': { design: aliases, reports: ['mount-mail1-srv-mail'], fixable: true },
  },
  good: {
    'minors 0 and 1': template('drbd-cross-link'),
    'minors 2 and 12': minors(2, 12),
    'data2 stops before data in one group': volumes('data', 'data2'),
    'an agent without the search': onTarget('ubuntu-22.04', minors(1, 10)),
    'an agent that matches whole words': onTarget('ubuntu-26.04', minors(1, 10)),
    'no cluster': change(minors(1, 10), { 'cluster-kolab': null }),
  },
});

test('renaming the logical volume resolves the finding', () => {
  const findingsOf = (design: Design): readonly Finding[] =>
    engine.analyze(design).findings.filter(({ ruleId }) => ruleId === rule.id);
  const design = volumes('data2', 'data')();
  const rename = findingsOf(design)[0]?.alternatives?.[0];
  expect(rename?.label).toBe('Rename the logical volume to data_fs');
  expect(findingsOf(rename?.edit(design, (type) => type) ?? design)).toEqual([]);
});

test('no other minor number is offered if none is free of these clashes', () => {
  const design = minors(1, 10)();
  const volume = design.elements['drbd-imap-volume-0'];
  const others = Array.from({ length: 100 }, (_, minor) => ({
    ...volume,
    id: `volume-${minor}`,
    number: minor + 1,
    minor,
  }));
  const crowded = putElements(
    design,
    others.filter(({ minor }) => minor !== 1 && minor !== 10),
  );
  const found = engine.analyze(crowded).findings.filter(({ ruleId }) => ruleId === rule.id);
  expect(found.map(({ fix }) => fix)).toEqual([undefined]);
});

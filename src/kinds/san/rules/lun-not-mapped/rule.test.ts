import { expect, test } from 'vitest';
import { change, extend, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { Lun } from '../../model/elements.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'not mapped to the standby server': {
      design: change('san', { 'lun-0': { initiatorIds: ['san-initiator-1'] } }),
      reports: ['lun-0'],
      message: /Kolab Server 2/,
      fixable: true,
    },
    'mapped to nobody': { design: change('san', { 'lun-0': { initiatorIds: [] } }), reports: ['lun-0', 'lun-0'] },
    'the server has no initiator': {
      design: change('san', { 'san-initiator-2': null }),
      reports: ['lun-0'],
      fixable: false,
    },
    'the server has no path': {
      design: change('san', {
        'lun-0': { initiatorIds: ['san-initiator-1'] },
        'san-path-2-1': null,
        'san-path-2-2': null,
      }),
      reports: ['lun-0'],
      fixable: false,
    },
  },
  good: {
    'mapped to both': template('san'),
    'nobody mounts it': extend('san', (build) => {
      build.add(Lun, 'lun-1', 'LUN 1', {
        arrayId: 'san-array',
        number: 1,
        size: 1024,
        wwid: '3600140500000000000000000000000a2',
        alias: 'archive',
        volumeGroup: 'vg_archive',
        initiatorIds: [],
      });
    }),
  },
});

test('mapping is a suggestion only if it needs new hardware', () => {
  const reached = change('san', { 'lun-0': { initiatorIds: ['san-initiator-1'] } })();
  const unreached = change('san', { 'san-initiator-2': null })();
  expect(findingOf(rule, reached).suggestions).toBeUndefined();
  expect(findingOf(rule, unreached).suggestions).toMatchObject([{ label: 'Map LUN 0 to Kolab Server 2' }]);
});

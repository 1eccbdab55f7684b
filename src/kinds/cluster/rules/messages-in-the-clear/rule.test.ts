import { expect, test } from 'vitest';
import { change, template } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    'extra options': {
      design: change('drbd-single-primary', {
        'cluster-kolab': {
          extraCorosyncOptions: ['crypto_cipher', 'crypto_hash'].map((name) => ({
            section: 'totem',
            name,
            value: 'none',
          })),
        },
      }),
      reports: ['cluster-kolab'],
      fixable: true,
    },
    'switched off': {
      design: change('drbd-single-primary', { 'cluster-kolab': { encryption: 'off' } }),
      reports: ['cluster-kolab'],
      fixable: true,
    },
  },
  good: {
    'not told, so that the file has it on': template('drbd-single-primary'),
    'switched on': change('drbd-single-primary', { 'cluster-kolab': { encryption: 'on' } }),
  },
});

test('the fix keeps the options that do not switch encryption off', () => {
  const kept = [
    { section: 'totem', name: 'crypto_model', value: 'openssl' },
    { section: 'totem', name: 'knet_compression_model', value: 'none' },
  ];
  const extraCorosyncOptions = [...kept, { section: 'totem', name: 'crypto_hash', value: 'none' }];
  const design = change('drbd-single-primary', { 'cluster-kolab': { extraCorosyncOptions } })();
  expect(findingOf(rule, design).fix!.edit(design, () => 'unused').elements['cluster-kolab']).toMatchObject({
    extraCorosyncOptions: kept,
  });
});

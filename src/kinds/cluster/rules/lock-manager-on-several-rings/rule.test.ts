import { expect, test } from 'vitest';
import { change, onTarget, type MakeDesign } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { guestsMovingTogether, guestsOnSan } from '#tests/variants/volumeVariants.ts';
import { rule } from './rule.ts';

const guests = onTarget('el-9', guestsOnSan);
const bonded = (...hosts: string[]): MakeDesign =>
  change(guests, Object.fromEntries(hosts.map((host) => [`address-${host}-ring`, { linkType: 'bond' }])));

ruleCases(rule, {
  bad: {
    'a shared volume group on RHEL 9': {
      design: guests,
      reports: ['cluster-guests'],
      message: /2 Corosync links/,
      fixable: false,
    },
    'GFS2 on RHEL 8': { design: onTarget('el-8', 'drbd-dual-primary'), reports: ['cluster-kolab'] },
    'a bond on every node': { design: bonded('kvm1', 'kvm2', 'kvm3'), reports: ['cluster-guests'], fixable: true },
    'a node without a bond': { design: bonded('kvm1', 'kvm2'), reports: ['cluster-guests'], fixable: false },
  },
  good: {
    'one link': change(guests, { 'cluster-guests': { ringNetworkIds: ['network-ring'] } }),
    'no lock manager': onTarget('el-9', guestsMovingTogether),
    'SLES 15': onTarget('sles-15', guestsOnSan),
    'RHEL 10, which has no lock manager': onTarget('el-10', guestsOnSan),
  },
});

test('the fix keeps the bonded link', () => {
  const design = bonded('kvm1', 'kvm2', 'kvm3')();
  expect(findingOf(rule, design).fix!.edit(design, () => 'unused').elements['cluster-guests']).toMatchObject({
    ringNetworkIds: ['network-ring'],
  });
});

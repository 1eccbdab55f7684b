import { expect, test } from 'vitest';
import { change, extend } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { FloatingAddress } from '#kinds/common/index.ts';
import { rule } from './rule.ts';

const ADDRESS = 'floating-address-10-20-1-10';
const reports = ['nfs-server'];

const second = extend(kernelNfsOnDrbd, (build) => {
  const fields = { clusterId: 'cluster-nfs', networkId: 'network-storage', ip: '10.20.1.11' };
  build.add(FloatingAddress, 'floating-address-2', '10.20.1.11', fields);
});

/** Both addresses are colocated with the mount. */
const both = change(second, { 'floating-address-2': { followsId: 'mount-alice-srv-nfs' } });

ruleCases(rule, {
  bad: {
    'one of two, and nobody tells which': {
      design: both,
      reports,
      message: /10\.20\.1\.10 and 10\.20\.1\.11 fail over with NFS, but the design does not specify/,
      fixable: false,
    },
    none: {
      design: change(kernelNfsOnDrbd, { [ADDRESS]: null }),
      reports,
      message: /No virtual IP address fails over with NFS/,
      fixable: false,
    },
    'one that follows nothing': {
      design: change(kernelNfsOnDrbd, { [ADDRESS]: { followsId: undefined } }),
      reports,
      fixable: false,
    },
    'another one is told': {
      design: change(second, { 'nfs-server': { addressId: 'floating-address-2' } }),
      reports,
      message: /mount from NFS through 10\.20\.1\.11/,
      fixable: true,
    },
  },
  good: {
    'the only one that moves with it': kernelNfsOnDrbd,
    'one of two, which is told': change(both, { 'nfs-server': { addressId: 'floating-address-2' } }),
    'it is told': change(kernelNfsOnDrbd, { 'nfs-server': { addressId: ADDRESS } }),
    'a mount that stays is blamed for that': change(kernelNfsOnDrbd, { 'mount-alice-srv-nfs': { standbyIds: [] } }),
  },
});

test('offers to drop an address on its mount', () => {
  const design = change(kernelNfsOnDrbd, { [ADDRESS]: null })();
  expect(findingOf(rule, design).gestures).toContainEqual({
    drop: { new: 'floating-address' },
    to: 'mount-alice-srv-nfs',
  });
});

test('the fix keeps a choice that was changed since', () => {
  const design = change(second, { 'nfs-server': { addressId: 'floating-address-2' } })();
  expect(findingOf(rule, design).fix!.edit(second(), () => 'unused')).toEqual(second());
});

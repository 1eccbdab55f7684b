import { expect, test } from 'vitest';
import { change } from '#tests/rules/designs.ts';
import { findingOf, ruleCases } from '#tests/rules/ruleCases.ts';
import { ganeshaOnDrbd, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

const reports = ['nfs-server'];
const told = (stateDir: string) => ({ 'nfs-server': { stateDir } });

ruleCases(rule, {
  bad: {
    'on each server': {
      design: change(kernelNfsOnDrbd, told('/var/lib/nfs')),
      reports,
      message: /in \/var\/lib\/nfs, which is not a subdirectory of \/srv\/nfs/,
      fixable: true,
    },
    'where Ganesha has it by itself': {
      design: change(ganeshaOnDrbd, told('/var/lib/nfs/ganesha')),
      reports,
      fixable: true,
    },
    'the mount itself': { design: change(kernelNfsOnDrbd, told('/srv/nfs')), reports, fixable: true },
  },
  good: {
    'not told': kernelNfsOnDrbd,
    'in the mount': change(ganeshaOnDrbd, told('/srv/nfs/state')),
  },
});

test('the fix keeps a directory that was changed since', () => {
  const design = change(kernelNfsOnDrbd, told('/var/lib/nfs'))();
  const later = change(kernelNfsOnDrbd, told('/srv/nfs/state'))();
  expect(findingOf(rule, design).fix!.edit(later, () => 'unused')).toEqual(later);
});

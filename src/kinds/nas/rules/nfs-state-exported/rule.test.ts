import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { crosswiseNfs, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

const reports = ['export-www'];

ruleCases(rule, {
  bad: {
    'the whole mount': {
      design: change(kernelNfsOnDrbd, { 'export-www': { path: '/srv/nfs' } }),
      reports,
      message: /contains \/srv\/nfs\/\.nfs/,
    },
    'it is told so': {
      design: change(kernelNfsOnDrbd, { 'nfs-server': { stateDir: '/srv/nfs/www/state' } }),
      reports,
    },
  },
  good: {
    'side by side': kernelNfsOnDrbd,
    'names that begin alike': change(kernelNfsOnDrbd, { 'nfs-server': { stateDir: '/srv/nfs/www-state' } }),
    'no path yet': change(kernelNfsOnDrbd, { 'export-www': { path: '' } }),
    'a cloned daemon keeps its state on each node': change(crosswiseNfs, { 'export-www': { path: '/srv/nfs' } }),
  },
});

import { change } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { crosswiseNfs, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

ruleCases(rule, {
  bad: {
    crosswise: {
      design: crosswiseNfs,
      reports: ['nfs-server', 'nfs-server-2'],
      message: /^(NFS shares .* with NFS 2|NFS 2 shares .* with NFS)\. .*lose their locks/,
    },
  },
  good: {
    'one NFS server': kernelNfsOnDrbd,
    'NFS-Ganesha is not cloned': change(crosswiseNfs, { 'nfs-server-2': { implementation: 'ganesha' } }),
  },
});

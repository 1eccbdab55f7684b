import { change, template } from '#tests/rules/designs.ts';
import { ruleCases } from '#tests/rules/ruleCases.ts';
import { ganeshaOnDrbd, kernelNfsOnDrbd } from '#tests/support/nfsDesigns.ts';
import { rule } from './rule.ts';

const ganesha = (version, targetOs) => () => ({ ...change(ganeshaOnDrbd, { 'export-www': { version } })(), targetOs });

ruleCases(rule, {
  bad: {
    'Debian 12': { design: ganesha('4.2', 'debian-12'), reports: ['export-www'], fixable: true },
    'Ubuntu 24.04': { design: ganesha('4.2', 'ubuntu-24.04'), reports: ['export-www'], fixable: true },
  },
  good: {
    'NFS 4.1': ganesha('4.1', 'debian-12'),
    'Debian 13': ganesha('4.2', 'debian-13'),
    'the kernel server': kernelNfsOnDrbd,
    'a filer': template('nas'),
  },
});
